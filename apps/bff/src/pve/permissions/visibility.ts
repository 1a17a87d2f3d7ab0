import { findRule } from '@steward/diagnostics'
import { createHash } from 'node:crypto'
import type {
  ClusterStatus,
  FindingRow,
  CollectionName,
  Collections,
  GuestRow,
  NodeRow,
  StorageRow,
  TaskRow,
} from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { withoutForbiddenEvidence } from './log-evidence.ts'
import { hasHiddenCause, withoutPastReportCause, withoutReportCause } from './report-causes.ts'

/** `/access/permissions`: path → privilege → propagate (0 or 1). The key's presence is the grant. */
export type PermissionMap = Record<string, Record<string, number>>

/**
 * The filter for a user's view of a cluster. Users with equal access share a view and its messages. Rows are dropped or
 * shortened exactly as PVE does it (pve-manager: PVE/API2/Cluster.pm resources).
 */
export type AccessFilter = {
  /** Equal for users with the same access. */
  key: string
  /** No guest, storage, node or task is hidden. Data from guest agents and journals may still be. */
  seesAll: boolean
  row: { [N in CollectionName]: (row: Collections[N]) => Collections[N] | null }
  cluster(clusterStatus: ClusterStatus): ClusterStatus
}

const outdated = 'outdated '
/**
 * A deny key that only matches a guest while it has this name and pool. A user's permissions may be newer than
 * Steward's list, in which the VMID still belongs to a removed guest.
 */
export const outdatedGuestDenyKey = ({ id, name, pool }: GuestRow): string => `${outdated}${id} ${name} ${pool}`
export const isOutdatedGuestDenyKey = (key: string): boolean => key.startsWith(outdated)

/** Shows everything: for the command line, and for readings made with the user's own ticket. */
export const fullAccess: AccessFilter = {
  key: 'all',
  seesAll: true,
  row: {
    guests: (row) => row,
    nodes: (row) => row,
    storages: (row) => row,
    tasks: (row) => row,
    findings: (row) => row,
  },
  cluster: (clusterStatus) => clusterStatus,
}

/**
 * The filter for a user's own permissions. `denied` are guests and storages that PVE left out of the user's own
 * `/cluster/resources`: `/access/permissions` leaves out paths without any permission, so a NoAccess below a wide grant
 * shows only there.
 */
export function accessFilterOf(user: string, permissions: PermissionMap, denied: ReadonlySet<string>): AccessFilter {
  const audit = hasPrivilegeAt(permissions, '/', 'Sys.Audit')
  const everything = audit && auditPrivileges.every(([root, privilege]) => coversAllBelow(permissions, root, privilege))
  const key = createHash('sha256')
    .update(JSON.stringify([audit ? '' : user, canonical(permissions), [...denied].toSorted()]))
    .digest('hex')
    .slice(0, 16)
  // Auditors share a view, in which no task is one's own.
  const viewer = {
    user: audit ? null : user,
    may: (path: string, privilege: string) => hasPrivilegeAt(permissions, path, privilege),
  }
  const withoutSecrets = (row: FindingRow) =>
    withoutForbiddenEvidence(withoutPackages(permissions, withoutReportCause(row)), viewer)
  if (everything && [...denied].every(isOutdatedGuestDenyKey)) {
    // Before PVE 9, the role PVEAuditor does not include the agent.
    const seesAgents = guestAgentPrivileges.some((privilege) => coversAllBelow(permissions, '/vms', privilege))
    if (seesAgents && coversAllBelow(permissions, '/nodes', 'Sys.Syslog')) return fullAccess
    return {
      ...fullAccess,
      key,
      row: {
        ...fullAccess.row,
        ...(!seesAgents && { guests: (row: GuestRow) => withoutAgent(permissions, row) }),
        findings: withoutSecrets,
      },
    }
  }
  return {
    key,
    seesAll: false,
    row: {
      guests: (row) => (seesGuest(permissions, denied, row) ? withoutAgent(permissions, row) : null),
      nodes: (row) => (hasPrivilegeAt(permissions, `/nodes/${row.name}`, 'Sys.Audit') ? row : bareNode(row, audit)),
      storages: (row) => (seesStorage(permissions, denied, row) ? row : null),
      tasks: (row) => (audit || ownsTask(user, row) ? row : null),
      // The names of tiles and devices are only for users who see all guests, as the boards are.
      findings: (row) =>
        !hasHiddenCause(row) && seesSubject(permissions, denied, row) ? withoutSecrets(withoutGuestNames(row)) : null,
    },
    cluster: (whole) => {
      const clusterStatus = withoutErrorMessages(whole)
      return audit
        ? clusterStatus
        : {
            ...clusterStatus,
            quorum: {
              ...clusterStatus.quorum,
              // Everybody sees whether there is quorum, because all work depends on it. Votes are visible only with
              // permissions on the cluster.
              unknown: 'no-right',
              votes: [],
              views: [],
              expected: null,
              needed: null,
              present: null,
              mayFail: null,
              qdevice: null,
              ifFails: [],
              ifReturns: [],
              unheard: [],
              qdeviceAdvice: null,
            },
          }
    },
  }
}

/** Strips incidents and PVE's error messages, which may name objects that this user may not see. */
function withoutErrorMessages(clusterStatus: ClusterStatus): ClusterStatus {
  const stripped = {
    ...clusterStatus,
    judgement: {
      ...clusterStatus.judgement,
      unchecked: clusterStatus.judgement.unchecked.map((section) => ({ ...section, message: '' })),
    },
    parts: clusterStatus.parts.map((section) => ({
      ...section,
      error: section.error && { ...section.error, message: '' },
    })),
  }
  delete stripped.incidents
  return stripped
}

const auditPrivileges = [
  ['/vms', 'VM.Audit'],
  ['/storage', 'Datastore.Audit'],
  ['/nodes', 'Sys.Audit'],
] as const

/** Whether a privilege propagates from a path, and no narrower role on a path below replaces it. */
export const coversAllBelow = (permissions: PermissionMap, root: string, privilege: string): boolean =>
  granted(permissions, root, privilege) &&
  Object.keys(permissions).every((path) => !path.startsWith(`${root}/`) || hasPrivilegeAt(permissions, path, privilege))

const canonical = (permissions: PermissionMap) =>
  Object.entries(permissions)
    .map(([path, privileges]) => [path, Object.entries(privileges).toSorted(([a], [b]) => (a < b ? -1 : 1))] as const)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))

/**
 * PVE's rule: the nearest listed path decides, and only propagating permissions are inherited (pve-access-control:
 * src/PVE/AccessControl.pm).
 */
export function hasPrivilegeAt(permissions: PermissionMap, path: string, privilege: string): boolean {
  // The permission to run commands in a guest includes the lesser agent permissions (qemu-server:
  // src/PVE/API2/Qemu/Agent.pm).
  const isAgents = privilege.startsWith('VM.GuestAgent.') && privilege !== 'VM.GuestAgent.Unrestricted'
  return grants(permissions, path, privilege) || (isAgents && grants(permissions, path, 'VM.GuestAgent.Unrestricted'))
}

function grants(permissions: PermissionMap, path: string, privilege: string): boolean {
  const exact = permissions[path]
  if (exact) return privilege in exact
  for (let at = parentOf(path); at !== null; at = parentOf(at)) {
    const listed = permissions[at]
    if (listed) return listed[privilege] === 1
  }
  return false
}

const granted = (permissions: PermissionMap, path: string, privilege: string) =>
  permissions[path]?.[privilege] === 1 ||
  (permissions[path] === undefined && hasPrivilegeAt(permissions, path, privilege))

function parentOf(path: string): string | null {
  if (path === '/') return null
  const cut = path.lastIndexOf('/')
  return cut <= 0 ? '/' : path.slice(0, cut)
}

function seesGuest(permissions: PermissionMap, denied: ReadonlySet<string>, row: GuestRow): boolean {
  if (denied.has(`guest/${row.id}`) || (denied.size > 0 && denied.has(outdatedGuestDenyKey(row)))) return false
  if (hasPrivilegeAt(permissions, `/vms/${row.id}`, 'VM.Audit')) return true
  return row.pool !== null && hasPrivilegeAt(permissions, `/pool/${row.pool}`, 'VM.Audit')
}

/** PVE has a separate permission for data from the agent; before 9 it was VM.Monitor. */
export const guestAgentPrivileges = ['VM.GuestAgent.Audit', 'VM.Monitor']

/** The addresses of a container need no more than VM.Audit. */
function withoutAgent(permissions: PermissionMap, row: GuestRow): GuestRow {
  if (row.kind === 'lxc' || row.addresses.every(({ toldAt }) => toldAt === null)) return row
  if (guestAgentPrivileges.some((privilege) => hasPrivilegeAt(permissions, `/vms/${row.id}`, privilege))) return row
  const addresses = row.addresses.filter(({ toldAt }) => toldAt === null)
  // A suggested web page link may be derived from the address, and would reveal it.
  const isRevealing = row.addresses.some(({ text, toldAt }) => toldAt !== null && row.proposedWebPage?.includes(text))
  return { ...row, addresses, address: addresses[0] ?? null, proposedWebPage: isRevealing ? null : row.proposedWebPage }
}

/** Outdated packages show how a guest can be attacked, so they need one of these besides VM.Audit. */
export const packagePrivileges: readonly string[] = [
  ...guestAgentPrivileges,
  'VM.GuestAgent.Unrestricted',
  'VM.Console',
]

/** A user who may see a node or the quorum need not be allowed to see all guests that depend on it. */
function withoutGuestNames(row: FindingRow): FindingRow {
  if (findRule(row.rule)?.reveals === 'guest-names')
    return { ...row, params: { ...row.params, names: '…', movable: '…' } }
  if (!('busiest' in row.params)) return row
  const { busiest: _id, busiestName: _name, context: _context, ...params } = row.params
  const repairs = (row.repairs ?? []).filter((repair) => repair.kind !== 'page' || !repair.path.startsWith('guests/'))
  return { ...row, params, repairs }
}

const hiddenPackages = { packages: '…' }

function withoutPackages(permissions: PermissionMap, row: FindingRow): FindingRow {
  if (row.subject.kind !== 'guest' || !('packages' in row.params)) return row
  if (packagePrivileges.some((privilege) => hasPrivilegeAt(permissions, `/vms/${row.subject.id}`, privilege)))
    return row
  return { ...row, params: { ...row.params, ...hiddenPackages }, evidence: [] }
}

function seesStorage(permissions: PermissionMap, denied: ReadonlySet<string>, row: StorageRow): boolean {
  if (denied.has(`storage/${row.id}`)) return false
  const path = `/storage/${row.storage}`
  return (
    hasPrivilegeAt(permissions, path, 'Datastore.Audit') || hasPrivilegeAt(permissions, path, 'Datastore.AllocateSpace')
  )
}

/** Node names and states are shown to everybody; metrics need Sys.Audit on the node. */
function bareNode(row: NodeRow, audit: boolean): NodeRow {
  const metrics = {
    startedAt: null,
    cpu: null,
    cpuMax: null,
    memory: null,
    memoryMax: null,
    rootUsed: null,
    rootMax: null,
    load: null,
    ioWait: null,
    swapUsed: null,
    swapMax: null,
    version: null,
    kernel: null,
    cpuModel: null,
    hvm: null,
    stalledSince: null,
  }
  return {
    ...row,
    ...metrics,
    unknown: row.state === 'unknown' || !reachOf(row).answers ? row.unknown : 'no-right',
    ...(audit ? {} : { address: null, votes: null, nodeId: null }),
  }
}

/** A finding is visible to users who may see its subject. */
function seesSubject(
  permissions: PermissionMap,
  denied: ReadonlySet<string>,
  { subject: { kind, id }, params }: FindingRow,
): boolean {
  const [first = ''] = id.split('/')
  if (kind === 'guest') return !denied.has(`guest/${first}`) && hasPrivilegeAt(permissions, `/vms/${first}`, 'VM.Audit')
  if (kind === 'node') return hasPrivilegeAt(permissions, `/nodes/${first}`, 'Sys.Audit')
  if (kind === 'storage')
    return (
      !denied.has(`storage/${id}`) && hasPrivilegeAt(permissions, `/storage/${params['storage']}`, 'Datastore.Audit')
    )
  return hasPrivilegeAt(permissions, '/', 'Sys.Audit')
}

const ownsTask = (user: string, task: TaskRow) => task.user === user

/** Past problems keep their parameters, but no longer say whose permissions apply. */
export const withoutPastSecrets = <Problem extends Pick<FindingRow, 'params'>>(
  access: AccessFilter,
  problems: Problem[],
): Problem[] =>
  access === fullAccess
    ? problems
    : problems.map((problem) =>
        'packages' in problem.params
          ? { ...problem, params: { ...problem.params, ...hiddenPackages } }
          : withoutPastReportCause(problem),
      )
