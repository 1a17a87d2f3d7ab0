import { isDeepStrictEqual } from 'node:util'
import { PveError, type PveApi, type PveAuth } from '@steward/pve-client'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import { createUserAccess, type UserAccess } from '../../clusters/user-access.ts'
import type { EventStreamHub } from '../../clusters/live/hub.ts'
import { ageMs, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Sessions } from '../sessions/sessions.ts'
import { isOutdatedGuestDenyKey, hasPrivilegeAt, outdatedGuestDenyKey } from '../../pve/permissions/visibility.ts'
import type { GuestRow } from '@steward/contracts'
import type { PveResource } from '@steward/pve-format'

/**
 * The maximum age of a user's cached permissions when data is shown to them, so that a revoked permission takes effect
 * within a minute.
 */
const accessLifeMs = 55_000
/**
 * When one user's permissions are due, those of all others are read too if they are this old: they share one request.
 */
const togetherMs = 20_000
/** A user without any permissions has none to lose, so an open page only waits for new ones. */
const emptyLifeMs = 5 * 60_000
/** How long the data that is read for all users together is cached. */
const sharedLifeMs = 3_000
/** After a failed check the user sees no new objects, and PVE is not asked again for a while. */
const retryMs = 10_000
const answerMs = 8_000

export async function refreshUserAccess(
  cluster: Cluster,
  user: string,
  api: PveApi,
  clock: Clock,
): Promise<UserAccess> {
  const viewer = await readUserAccess(cluster, user, api, clock)
  await cluster.setUserAccess(viewer, true)
  return viewer
}

/**
 * A user's permissions, and the guests and storages that PVE leaves out of their own list although the permissions seem
 * to allow them (docs/dev/pve-behaviour.md §3.6: NoAccess paths are not listed). Stores nothing, so it also serves scripts'
 * tokens.
 */
export async function readUserAccess(cluster: Cluster, user: string, api: PveApi, clock: Clock): Promise<UserAccess> {
  return withOwnList({ cluster, user, api, clock, permissions: await readPermissions(api) })
}

type RequestOptions = {
  cluster: Cluster
  user: string
  api: PveApi
  clock: Clock
  permissions: UserAccess['permissions']
}

async function withOwnList({ cluster, user, api, clock, permissions }: RequestOptions): Promise<UserAccess> {
  const poller = cluster.sharedPoller()
  const denied: string[] = []
  if (poller) {
    const own = new Map((await api.call('clusterResources', {}, { answerMs })).data.map((row) => [row.id, row]))
    const known = poller.clusterState()
    for (const guest of known.guests.values()) {
      const listed = own.get(`${guest.kind}/${guest.vmid}`)
      if (!listed) denied.push(`guest/${guest.id}`)
      else if (mayBeAnother(guest, listed)) denied.push(outdatedGuestDenyKey(guest))
    }
    for (const storage of known.storages.values())
      if (!own.has(`storage/${storage.id}`)) denied.push(`storage/${storage.id}`)
  } else if (user !== 'root@pam' && hasPrivilegeAt(permissions, '/vms', 'VM.Audit')) {
    // The user's own readings need no filter, but stored data does. A pool stands for its guests.
    const paths = new Set((await api.call('acl', {}, { answerMs })).data.map(({ path }) => path))
    for (const path of paths)
      if (/^\/(?:vms|pool)\//.test(path) && !(path in permissions)) denied.push(`guest/${path.split('/')[2]}`)
  }
  return createUserAccess(user, permissions, onlyUnexpected(denied, permissions), clock.now())
}

/** PVE leaves out the name of a guest on a node that is off, and a pool that the user may not see. */
const mayBeAnother = (known: GuestRow, { name, pool }: Pick<PveResource, 'name' | 'pool'>) =>
  (name !== undefined && name !== known.name) || (pool !== undefined && pool !== known.pool)

const readPermissions = async (api: PveApi) => withRoots((await api.call('accessPermissions', {}, { answerMs })).data)

/**
 * PVE always checks these paths and lists them unless the user has no permission there at all (pve-access-control:
 * RPCEnvironment.pm, get_effective_permissions). So a missing path cancels the permissions inherited from above it.
 */
const withRoots = (permissions: UserAccess['permissions']): UserAccess['permissions'] => ({
  '/nodes': {},
  '/storage': {},
  '/vms': {},
  ...permissions,
})

/** Objects that the permissions deny anyway are left out, so that users with equal permissions share a view. */
function onlyUnexpected(denied: readonly string[], permissions: UserAccess['permissions']): string[] {
  return denied.filter((id) => {
    if (isOutdatedGuestDenyKey(id)) return true
    const [kind, ...rest] = id.split('/')
    return kind === 'guest'
      ? hasPrivilegeAt(permissions, `/vms/${rest[0]}`, 'VM.Audit')
      : hasPrivilegeAt(permissions, `/storage/${rest[1]}`, 'Datastore.Audit')
  })
}

/**
 * Keeps users' permissions in sync with PVE: about one small call a minute for each user with a page open and one for
 * all of them together, none for others.
 */
export type PermissionRefresher = {
  /** Refreshes the user's permissions if they are stale. Called before each response to this user. */
  freshen(cluster: Cluster, user: string): Promise<void>
  /** Called every second or so for users with a page open, whose view may change without a request. */
  round(): Promise<void>
  /** Call when Steward has changed permissions in this cluster. */
  invalidate(cluster: Cluster): void
}

type Deps = {
  clock: Clock
  log: Log
  registry: ClusterRegistry
  hub: Pick<EventStreamHub, 'users'>
  sessions: Pick<Sessions, 'ticketOf' | 'dropTicket'>
}
type Judged = {
  /** The value of `newObjects.count` when the user's permissions were read. */
  count: number
  /** The paths with rules of their own when the user's list was last read; null if it has to be read again. */
  paths: string | null
  isInvalid: boolean
  failedAtMs: number
  busy: Promise<void> | null
}

export function createPermissionRefresher({ clock, log, registry, hub, sessions }: Deps): PermissionRefresher {
  const known = new WeakMap<Cluster, Map<string, Judged>>()
  const shared = new WeakMap<Cluster, { atMs: number; paths: Promise<string | null> }>()

  function judgedOf(cluster: Cluster, user: string): Judged {
    const users = known.getOrInsertComputed(cluster, () => new Map<string, Judged>())
    return users.getOrInsertComputed(user, () => ({
      count: 0,
      paths: null,
      isInvalid: false,
      failedAtMs: -retryMs,
      busy: null,
    }))
  }

  /**
   * The paths that have ACL entries. PVE checks the same paths for everybody and omits those without any permission
   * (pve-access-control: src/PVE/RPCEnvironment.pm, get_effective_permissions). The token has a permission on
   * everything it shows, so a user's NoAccess entry is among the token's paths.
   */
  function pathsOf(cluster: Cluster): Promise<string | null> {
    const held = shared.get(cluster)
    if (held && clock.monotonic() - held.atMs < sharedLifeMs) return held.paths
    const pending = cluster.reader()?.call('accessPermissions', {}, { answerMs })
    const paths = pending?.then(
      ({ data }) => Object.keys(data).toSorted().join('\n'),
      () => null,
    )
    const next = { atMs: clock.monotonic(), paths: paths ?? Promise.resolve(null) }
    shared.set(cluster, next)
    return next.paths
  }

  function isDue(cluster: Cluster, user: string, lifeMs: number): boolean {
    const judged = judgedOf(cluster, user)
    const viewer = cluster.userAccess.get(user)
    // Without PVE nothing new can appear, so the last known permissions stay with the last known state.
    const poller = cluster.sharedPoller() ?? cluster.clusterView(user)?.poller
    if (poller?.status().connection.state !== 'connected') return false
    if (clock.monotonic() - judged.failedAtMs < retryMs) return false
    // Root may do everything, whatever the access list contains.
    if (viewer && user === 'root@pam') return false
    if (!viewer || judged.isInvalid) return true
    return judged.count !== cluster.newObjects.count || ageMs(clock, viewer.readAtMs) >= lifeMs
  }

  /** The user's own list is long, and cannot change while neither their permissions nor the paths have changed. */
  async function refreshWithTicket(cluster: Cluster, user: string, judged: Judged, auth: PveAuth) {
    const { count } = cluster.newObjects
    // Read the paths first, so that any change from now on is noticed next time.
    const paths = await pathsOf(cluster)
    const api = cluster.api(auth)
    const permissions = await readPermissions(api)
    const viewer = cluster.userAccess.get(user)
    const isSame = paths !== null && paths === judged.paths && count === judged.count
    const next =
      viewer && isSame && isDeepStrictEqual(permissions, viewer.permissions)
        ? { ...viewer, readAtMs: clock.now() }
        : await withOwnList({ cluster, user, api, clock, permissions })
    await cluster.setUserAccess(next, true)
    judged.paths = paths
  }

  async function refreshAccess(cluster: Cluster, user: string, judged: Judged) {
    const { count } = cluster.newObjects
    judged.isInvalid = false
    const auth = sessions.ticketOf(cluster.record.id, user)
    try {
      if (auth) await refreshWithTicket(cluster, user, judged, auth)
      else await refreshWithToken(cluster, user, judged)
    } catch (error) {
      judged.failedAtMs = clock.monotonic()
      const kind = error instanceof PveError ? error.kind : null
      log.info({ cluster: cluster.record.id, kind }, 'the permissions of a user could not be read')
      if (auth && kind === 'unauthorized') {
        // PVE no longer accepts this ticket: from now on the token reads the user's permissions.
        sessions.dropTicket(cluster.record.id, auth)
        judged.failedAtMs = -retryMs
      }
      await hideNewObjects(cluster, user, judged)
    }
    judged.count = count
  }

  /** For a user without a ticket, the reading token asks for their permissions but cannot read as that user. */
  async function refreshWithToken(cluster: Cluster, user: string, judged: Judged) {
    const { data } = (await cluster.reader()?.call('accessPermissions', { userid: user }, { answerMs })) ?? {}
    if (data) await hideNewObjects(cluster, user, judged, withRoots(data))
  }

  async function hideNewObjects(
    cluster: Cluster,
    user: string,
    judged: Judged,
    permissions?: UserAccess['permissions'],
  ) {
    judged.paths = null
    const viewer = cluster.userAccess.get(user)
    const denied = new Set([...(viewer?.denied ?? []), ...cluster.newObjects.since(judged.count)])
    const held = permissions ?? viewer?.permissions ?? {}
    // Without the user's own list, a guest that they have just been given may be the successor of the known one.
    for (const guest of viewer && permissions ? (cluster.sharedPoller()?.clusterState().guests.values() ?? []) : [])
      if (`/vms/${guest.id}` in held && !viewer?.access.row.guests(guest)) denied.add(outdatedGuestDenyKey(guest))
    const readAtMs = permissions ? clock.now() : (viewer?.readAtMs ?? 0)
    await cluster.setUserAccess(createUserAccess(user, held, onlyUnexpected([...denied], held), readAtMs), false)
  }

  async function freshen(cluster: Cluster, user: string, lifeMs = accessLifeMs) {
    const judged = judgedOf(cluster, user)
    if (!judged.busy && !isDue(cluster, user, lifeMs)) return
    judged.busy ??= refreshAccess(cluster, user, judged).finally(() => {
      judged.busy = null
    })
    await judged.busy
  }

  /** How old the permissions of a user with an open page may be. `isTurn`: the permissions of another user are due. */
  function lifeOf(cluster: Cluster, user: string, isTurn: boolean): number {
    const permissions = cluster.userAccess.get(user)?.permissions
    const isEmpty =
      permissions && Object.values(permissions).every((permission) => Object.keys(permission).length === 0)
    // Refresh a little early, together with other users, to avoid a separate request later.
    if (isEmpty) return isTurn ? emptyLifeMs - accessLifeMs - retryMs : emptyLifeMs
    return isTurn ? togetherMs : accessLifeMs
  }

  return {
    freshen: (cluster, user) => freshen(cluster, user),
    invalidate(cluster) {
      shared.delete(cluster)
      for (const judged of known.get(cluster)?.values() ?? []) {
        judged.isInvalid = true
        judged.paths = null
      }
    },
    async round() {
      const users = hub.users()
      await Promise.all(
        registry.all().map(async (cluster) => {
          const { count } = cluster.newObjects
          const here = users.filter((owner) => owner.cluster === cluster.record.id)
          const isTurn = here.some(({ user }) => isDue(cluster, user, lifeOf(cluster, user, false)))
          await Promise.all(here.map(({ user }) => freshen(cluster, user, lifeOf(cluster, user, isTurn))))
          cluster.showNewObjects(count)
        }),
      )
    },
  }
}
