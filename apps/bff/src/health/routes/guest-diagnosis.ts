import { queryNodeAttachments } from '@steward/runbooks'
import { findAttachmentOptions, type AttachmentLookupDeps } from '../../changes/lookups/attachments.ts'
import { shellReads } from '../../changes/runs/reader/shell-reads.ts'
import { queryLockHolders } from '../../channel/lock-holders.ts'
import { inspectGuest } from '../../channel/inspect-guest.ts'
import { hasPrivilegeAt, packagePrivileges } from '../../pve/permissions/visibility.ts'
import { diagnosisRequestOf } from '../symptoms/cluster-request.ts'
import { ignoreFailure, type DiagnosisRequest } from '../symptoms/context.ts'
import { startDiagnosis, type RunningDiagnosis } from '../symptoms/diagnose-guest.ts'
import type { VersionQueries } from '../../history/versions/queries.ts'
import type { PageMonitor } from '../web-checks/monitor.ts'
import { AppError } from '../../runtime/app-error.ts'
import { mayUseSsh, type Actor } from '../../users/access/actor.ts'
import { actorOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Deps = AttachmentLookupDeps & {
  requestAuth: RequestAuth
  pages: PageMonitor
  versionReads: VersionQueries
}

const keptMs = 10 * 60_000
/** Each holds its charts in memory. */
const maxKept = 30

const permissionsOf = ({ cluster, user }: Actor) => cluster.userAccess.get(user)?.permissions ?? {}

/** A diagnosis holds what its user could see when it was made, so it ends with a change of their permissions. */
const ownerOf = (actor: Actor, vmid: string): string =>
  JSON.stringify([
    actor.cluster.record.id,
    actor.user,
    vmid,
    actor.clusterView.view.access.key,
    ...packagePrivileges.map((name) => hasPrivilegeAt(permissionsOf(actor), `/vms/${vmid}`, name)),
  ])

export function guestDiagnosisHandlers({
  requestAuth,
  clock,
  channel,
  webClient,
  pages,
  versionReads,
}: Deps): Pick<Handlers, 'readGuestDiagnosis' | 'startGuestDiagnosis' | 'findAttachmentOptions'> {
  const kept = new Map<string, { owner: string; diagnosis: RunningDiagnosis }>()

  async function start(actor: Actor, vmid: string, more: Partial<DiagnosisRequest>): Promise<RunningDiagnosis> {
    const { cluster, user, auth } = actor
    const shell = shellReads({ channel, cluster: cluster.record.id, user, actor })
    const diagnosis = await startDiagnosis({
      ...diagnosisRequestOf({ ...actor, pages, clock }, vmid),
      api: cluster.api(auth),
      permissions: permissionsOf(actor),
      async versions() {
        const viewer = { ...actor, seesAccess: false, may: () => false, logReader: null }
        return (await versionReads.read(viewer, { kind: 'guest', id: vmid }).catch(ignoreFailure))?.versions ?? []
      },
      ...(mayUseSsh(user) && { lockHolders: (guest) => queryLockHolders(channel, cluster.record.id, guest) }),
      queryNode: (node, queries) => queryNodeAttachments(queries, (command) => shell(command, node)),
      ...more,
    })
    const { id } = diagnosis
    kept.set(id, { owner: ownerOf(actor, vmid), diagnosis })
    for (const oldest of [...kept.keys()].slice(0, -maxKept)) kept.delete(oldest)
    setTimeout(() => kept.delete(id), keptMs).unref()
    return diagnosis
  }

  return {
    async readGuestDiagnosis({ params, query }, { request }) {
      const actor = await actorOf(requestAuth, request, params.cluster)
      if (query.id === undefined) {
        const diagnosis = await start(actor, params.vmid, { at: query.at })
        await diagnosis.finished
        return diagnosis.read(query)
      }
      const found = kept.get(query.id)
      if (found?.owner !== ownerOf(actor, params.vmid))
        throw new AppError('not-found', 'This diagnosis has expired. Start a new one.')
      return found.diagnosis.read(query)
    },
    async findAttachmentOptions({ params, body }, { request }) {
      const actor = await actorOf(requestAuth, request, params.cluster)
      return findAttachmentOptions(actor, params.vmid, body, { clock, webClient, channel })
    },
    async startGuestDiagnosis({ params, body: { internetTarget } }, { request }) {
      const actor = await actorOf(requestAuth, request, params.cluster)
      const asUser = { api: actor.cluster.api(actor.auth), user: actor.user, permissions: permissionsOf(actor) }
      const diagnosis = await start(actor, params.vmid, {
        inspect: (guest) => inspectGuest({ ...asUser, channel, clock, guest, internetTarget, cluster: params.cluster }),
      })
      return diagnosis.read()
    },
  }
}
