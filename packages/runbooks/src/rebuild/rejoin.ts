import type { RunCheck, RunRequest, TranslatableMessage } from '@steward/contracts'
import { normalizeAddress, type NodeInterface } from '@steward/pve-format'
import { joinClusterChecks, joiningNodeChecks } from '../cluster/join-checks.ts'
import { joiningNodeTarget, type JoinInput } from '../cluster/join-input.ts'
import { readJoin, type JoinReadings } from '../cluster/join-readings.ts'
import { joinSteps } from '../cluster/join.ts'
import { block, listChecks } from '../define-runbook.ts'
import type { NodeLiveness, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { nodeBackReason, nodeOffCheck, seemsOff } from '../shared/node/node-off.ts'
import type { Step } from '../step.ts'
import type { OutputLookup } from '../text.ts'
import type { RebuildInput } from './input.ts'

export type Rejoin = {
  /** As if the node were new to the cluster. */
  join: JoinReadings
  /** Its addresses in corosync.conf; null if it has been removed. */
  links: Record<string, string> | null
  life: NodeLiveness
}

export const joinInputOf = (join: NonNullable<RebuildInput['join']>): JoinInput => ({
  ...join,
  bring: false,
  others: [],
})

export async function readRejoin(node: string, input: JoinInput, pve: PveReader): Promise<Rejoin> {
  const join = await readJoin(input, pve)
  return {
    join: { ...join, members: join.members.filter(({ name }) => name !== node), left: [] },
    links: join.members.find(({ name }) => name === node)?.links ?? null,
    life: await pve.node.liveness(node),
  }
}

/** The network is restored before the join, and may bring the address of a further link. */
export function withAddresses(rejoin: Rejoin, interfaces: readonly NodeInterface[]): Rejoin {
  const { joining } = rejoin.join
  if (!joining) return rejoin
  const added = interfaces.flatMap(({ name, settings }) =>
    [settings['cidr'], settings['cidr6']].flatMap((cidr) => {
      const [address, prefix] = cidr?.split('/') ?? []
      const isNew = address && !joining.addresses.some((known) => known.address === address)
      return isNew ? { address, prefix: Number(prefix), on: name, gateway: false, changes: false } : []
    }),
  )
  return { ...rejoin, join: { ...rejoin.join, joining: { ...joining, addresses: [...joining.addresses, ...added] } } }
}

/** `force` turns PVE's own checks of the joining node into warnings, so all of them are made here. */
export function rejoinChecks(node: string, input: JoinInput, { join, links, life }: Rejoin): RunCheck[] {
  const { joining } = join
  if (joining && joining.name !== node) return [block('name', say('rebuild.other-name', { node, name: joining.name }))]
  if (joining?.member === null && joining.guests.length > 0)
    return [
      block('guests', say('rebuild.has-guests', { node, names: listNames(joining.guests.map(({ name }) => name)) })),
    ]
  // Corosync refuses another address for a link that it knows.
  const lacking = Object.values(links ?? {}).filter(
    (link) =>
      /^[\d.]+$|:/.test(link) &&
      joining?.addresses.every(({ address }) => normalizeAddress(address) !== normalizeAddress(link)),
  )
  const survivor = join.members.find(({ online }) => online)?.name
  const lowerVotes: RunRequest | null =
    !join.quorate && survivor ? { runbook: 'cluster-expected', input: { node: survivor } } : null
  return listChecks(
    // The number of nodes stays the same, and so do the votes of a QDevice.
    joinClusterChecks({ ...join, qdevice: links ? null : join.qdevice }).map((check) => ({
      ...check,
      ...(lowerVotes && { instead: lowerVotes }),
    })),
    joiningNodeChecks(input, join).filter(({ id, level }) => id !== 'name' || level === 'block'),
    joining && !seemsOff(life) && nodeOffCheck(node, life),
    lacking.length > 0 && block('links', say('rebuild.other-address', { node, address: lacking.join(', ') })),
  ).filter(({ id, level }) => level !== 'ok' || id !== 'cluster')
}

async function findObstacle(node: string, input: JoinInput, pve: PveReader): Promise<TranslatableMessage | null> {
  if (!(await pve.cluster.quorate())) return say('check.quorum-lost')
  const back = await nodeBackReason(pve, [node])
  if (back) return back
  const there = await pve.at({ stranger: joiningNodeTarget(input) })
  const cluster = await there.cluster.membership()
  if (cluster) return say('cluster.member', { node, cluster: cluster.name })
  const guests = (await there.get('/cluster/resources', { type: 'vm' })).map(({ name, vmid }) => name ?? String(vmid))
  return guests.length > 0 ? say('rebuild.has-guests', { node, names: listNames(guests) }) : null
}

/** With `force`, the node keeps its ID and its votes, and all that refers to it stays. */
export const rejoinSteps = (node: string, input: JoinInput, { join, links }: Rejoin, known: OutputLookup): Step[] =>
  joinSteps(input, join, known, links).map((step) =>
    step.act && links ? { ...step, guard: (pve) => findObstacle(node, input, pve) } : step,
  )
