import type { NodeDisks } from '@steward/contracts'
import { surveyDisks, type ExternalClient } from '@steward/runbooks'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { recordReading } from '../../pve/readers/reading-store.ts'
import { readDisks } from '../../pve/readers/sources/disks.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import { throwReadError } from '../runs/execute/errors.ts'
import { wayOf } from '../runs/plan/plan-reader.ts'
import { createPveReader } from '../runs/reader/pve-reader.ts'

type Deps = { clock: Clock; webClient: ExternalClient }

/** PVE would try to resolve an unknown node's name. */
function assertNodeExists({ clusterView }: Actor, node: string): void {
  if (!clusterView.poller.clusterState().nodes.has(node)) throw new AppError('not-found', 'Node not found.')
}

function assertAuditor({ cluster, user }: Actor, path: string): void {
  if (!hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, path, 'Sys.Audit'))
    throw new AppError('forbidden', `This needs Sys.Audit on ${path}.`)
}

export async function readNodeDisks(actor: Actor, node: string, deps: Deps): Promise<NodeDisks> {
  assertNodeExists(actor, node)
  assertAuditor(actor, `/nodes/${node}`)
  const { poller } = actor.clusterView
  await poller.readNow([
    // Backups can only be listed while a user is signed in, which may be for the first time.
    { round: 'newestBackups', withinMs: 12 * 3600_000 },
    // This round leaves out nodes whose disks may be asleep.
    { round: 'nodeDisks', target: node, withinMs: 10 * 60_000 },
  ])
  const pve = createPveReader({ ...wayOf(actor), clock: deps.clock, outside: deps.webClient })
  const survey = await surveyDisks(pve, node).catch(throwReadError)
  // The problems must not lag behind the page, as when a scrub has just ended.
  if (survey.pools.length > 0) void poller.readNow([{ round: 'nodeZfs', target: node, withinMs: 30_000 }])
  forgetUnplugged(actor, node, survey)
  return survey
}

/** Otherwise the problems of a disk that was replaced would stay for up to a day. */
function forgetUnplugged({ clusterView: { poller } }: Actor, node: string, { disks }: NodeDisks): void {
  const { nodeDisks } = poller.gathered().inputs
  const last = nodeDisks.read.get(node)
  const value = last?.value.filter(({ serial, devpath }) => disks.some(({ id }) => id === serial || id === devpath))
  if (last && value && value.length < last.value.length) recordReading(nodeDisks, node, { ...last, value })
}

/** Wakes sleeping disks. The rules get the values too. */
export async function refreshDiskHealth(actor: Actor, node: string, clock: Clock): Promise<void> {
  const { cluster, clusterView, auth } = actor
  assertNodeExists(actor, node)
  // With less, PVE answers only a part, which would replace the complete values.
  assertAuditor(actor, '/')
  const value = await readDisks(node, { api: cluster.api(auth), signal: AbortSignal.timeout(10 * 60_000) })
  const { poller } = clusterView
  recordReading(poller.gathered().inputs.nodeDisks, node, {
    value,
    readAt: unixSeconds(clock),
    call: `GET /nodes/${node}/disks/list`,
  })
  poller.showNow()
}
