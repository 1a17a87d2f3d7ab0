import type { PveAuth } from '@steward/pve-client'
import { type Permission, type RunActor, type RunRecord, serverTraitsOf } from '@steward/runbooks'
import { locksOf } from '../../data/store/tables/run-locks.ts'
import type { RunScope, StoredRun } from '../../data/store/tables/stored-run.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterView } from '../../clusters/views.ts'
import {
  coversAllBelow,
  fullAccess,
  hasPrivilegeAt,
  type AccessFilter,
  type PermissionMap,
} from '../../pve/permissions/visibility.ts'
import { withVnetZone } from '../../pve/permissions/vnet-permissions.ts'

/** A user or token that reads a cluster. */
export type Viewer = { user: string; cluster: Cluster; clusterView: ClusterView }

/** A user or token that can change a cluster, with the credentials for it. For a token, `user` is the token's id. */
export type Actor = Viewer &
  RunActor & {
    /** The IP address of the request. */
    address: string
    auth: PveAuth
    /** For a token that has more permissions than its `owner`: those of the owner. */
    ownerPermissions?: PermissionMap
    /** The same user in another connected cluster. Throws if they are not signed in there, and for every token. */
    elsewhere: (cluster: string) => Actor
  }

/** The fields of an actor that are stored with runs and schedules. */
export function toRunActor(actor: RunActor): RunActor {
  if (actor.kind === 'user') return { kind: 'user' }
  const { scope, owner, sshNodes } = actor
  return { kind: 'token', scope, ...(owner !== undefined && { owner }), ...(sshNodes && { sshNodes }) }
}

/** The user or script that a run belongs to, which differs from its `user` if a token acts on their behalf. */
export const ownerOf = ({ user, actor }: Pick<RunRecord, 'user' | 'actor'>): string =>
  (actor.kind === 'token' ? actor.owner : undefined) ?? user

/** What the owner of a schedule's token may see, as far as that is known. */
export function ownerAccessOf(actor: Actor): AccessFilter | undefined {
  if (actor.kind !== 'token' || actor.scope !== 'all' || actor.owner === undefined) return undefined
  return actor.owner === 'root@pam' ? fullAccess : actor.cluster.userAccess.get(actor.owner)?.access
}

type TokenAccess = Viewer & Omit<Extract<RunActor, { kind: 'token' }>, 'kind'> & { address: string; token: string }

export const tokenActor = ({ token, ...access }: TokenAccess): Actor => ({
  ...access,
  kind: 'token',
  auth: { kind: 'token', token },
  elsewhere() {
    throw new AppError('forbidden', 'An API token is valid in one cluster, and this change needs two.', {
      reason: { key: 'token-one-cluster' },
    })
  },
})

/** The cluster and user whose permissions are checked. */
export type PermissionHolder = {
  user: string
  cluster: Pick<Cluster, 'userAccess'>
  clusterView: { poller: Pick<ClusterView['poller'], 'clusterState' | 'gathered'> }
}

const rightsOf = ({ cluster, user }: Pick<PermissionHolder, 'cluster' | 'user'>) =>
  cluster.userAccess.get(user)?.permissions ?? {}

/** Whether the user may change Steward's settings for this cluster. That does not let them see any guest. */
export const isAdmin = (viewer: Viewer): boolean => hasPrivilegeAt(rightsOf(viewer), '/', 'Sys.Modify')

type UserInCluster = { user: string; cluster: Pick<Cluster, 'userAccess'> & Partial<Pick<Cluster, 'sharedPoller'>> }

/** Whether PVE hides no guest from this user. Data that cannot be filtered by guest needs this. */
export function seesAllGuests({ cluster, user }: UserInCluster): boolean {
  const { permissions = {}, denied = [] } = cluster.userAccess.get(user) ?? {}
  const guests = cluster.sharedPoller?.()?.clusterState().guests
  // A guest that had just been removed was missing from the user's own list too.
  const isHiddenGuest = (key: string) => key.startsWith('guest/') && (guests?.has(key.slice('guest/'.length)) ?? true)
  return coversAllBelow(permissions, '/vms', 'VM.Audit') && (user === 'root@pam' || !denied.some(isHiddenGuest))
}

/** Whether the user may see all runs and schedules of other users, and the saved settings. */
export const isAdminOfAllGuests = (viewer: UserInCluster): boolean =>
  hasPrivilegeAt(rightsOf(viewer), '/', 'Sys.Modify') && seesAllGuests(viewer)

/** Whether the user has a permission as PVE checks it, including permissions from the guest's pool. */
export function hasPrivilege(viewer: PermissionHolder, need: Permission): boolean {
  const placed = withVnetZone(need, viewer.clusterView.poller.gathered().inputs)
  if (!placed) return true
  const { path, privilege, or, orOn } = placed
  if (or !== undefined && hasPrivilege(viewer, { path, privilege: or })) return true
  if ([orOn ?? []].flat().some((other) => hasPrivilege(viewer, { path: other, privilege }))) return true
  if (hasPrivilegeAt(rightsOf(viewer), path, privilege)) return true
  const guest = /^\/vms\/(\d+)$/.exec(path)?.[1]
  const pool = guest === undefined ? null : (viewer.clusterView.poller.clusterState().guests.get(guest)?.pool ?? null)
  return pool !== null && hasPrivilegeAt(rightsOf(viewer), `/pool/${pool}`, privilege)
}

/**
 * Whether a user may use SSH access. It runs commands as root, so only root@pam may; others run the command themselves.
 * This excludes root's API tokens too, whose ids are `root@pam!name`.
 */
export const mayUseSsh = (user: string): boolean => user === 'root@pam'

/** Whether a run may use SSH access on a node: root@pam's own, or one of a schedule that root@pam has confirmed for it. */
export const mayUseSshOn = ({ user, actor }: Pick<RunRecord, 'user' | 'actor'>, node: string): boolean =>
  actor.kind === 'user' ? mayUseSsh(user) : mayUseSsh(actor.owner ?? '') && (actor.sshNodes?.includes(node) ?? false)

const isOwnerOrAdmin = (viewer: Viewer, record: Pick<RunRecord, 'user' | 'actor'>): boolean =>
  record.user === viewer.user || ownerOf(record) === viewer.user || isAdminOfAllGuests(viewer)

/** A plan's checks name whatever the user who made it could see, such as other guests, schedules and boards. */
export const canSeeChecks = (viewer: Viewer, record: RunRecord): boolean =>
  isOwnerOrAdmin(viewer, record) || (hasPrivilegeAt(rightsOf(viewer), '/', 'Sys.Audit') && seesAllGuests(viewer))

export function scopeOf({ record: { id, runbook, user, actor }, plan }: StoredRun): RunScope {
  const guests = locksOf(plan).filter((lock) => lock.kind === 'guest')
  const isHere = guests.every(({ cluster }) => cluster === undefined)
  return { id, runbook, user, actor, subject: plan.subject, guests: isHere ? guests.map((guest) => guest.id) : null }
}

export const canSeeRun = (viewer: Viewer, run: StoredRun): boolean => canSeeScope(viewer, scopeOf(run))

/** Runs are visible to the user who started them, to administrators who see all guests, and to users who may see their subject. */
export function canSeeScope(viewer: Viewer, run: RunScope): boolean {
  if (isOwnerOrAdmin(viewer, run)) return true
  if (serverTraitsOf(run.runbook).isPrivate) return false
  const { kind, id } = run.subject
  const isShared = viewer.clusterView.poller === viewer.cluster.sharedPoller()
  const seesAll = isShared && viewer.clusterView.view.access.seesAll
  // The run may be about a former guest with the same VMID.
  const seesItsGuest = (vmid: string) =>
    canSeeGuest(viewer, vmid) && (seesAll || run.id > viewer.clusterView.originOf(vmid).lastRun)
  if (!run.guests?.every(seesItsGuest)) return false
  if (kind === 'guest') return true
  // The forecast of a node's run names the guests on it, and a user's own readings lack the hidden ones.
  if (!isShared && !seesAllGuests(viewer)) return false
  const all = [...viewer.clusterView.poller.clusterState().guests.keys()]
  return kind === 'node' && hasPrivilegeAt(rightsOf(viewer), `/nodes/${id}`, 'Sys.Audit') && all.every(seesItsGuest)
}

export function canSeeGuest({ clusterView }: Viewer, id: string): boolean {
  const guest = clusterView.poller.clusterState().guests.get(id)
  return guest !== undefined && clusterView.view.access.row.guests(guest) !== null
}

/** Whether a guest exists but is hidden from this user. */
export const isGuestHidden = (viewer: Viewer, id: string): boolean =>
  viewer.clusterView.poller.clusterState().guests.has(id) && !canSeeGuest(viewer, id)
