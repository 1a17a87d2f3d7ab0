import type { FeatureCheck, FeatureId, PermissionCheck } from '@steward/contracts'
import { grantCommands, privilegesAtPath, type RolePrivileges } from './grants.ts'
import { hasPrivilegeAt, type PermissionMap } from './visibility.ts'

type Need = { path: string; privilege: string }

/**
 * The privileges that each feature of Steward needs. PVEAuditor on `/` grants all but the last two (pve-access-control:
 * src/PVE/AccessControl.pm).
 */
const needs: Readonly<Record<FeatureId, readonly Need[]>> = {
  guests: [{ path: '/vms', privilege: 'VM.Audit' }],
  nodes: [{ path: '/nodes', privilege: 'Sys.Audit' }],
  storages: [{ path: '/storage', privilege: 'Datastore.Audit' }],
  cluster: [{ path: '/', privilege: 'Sys.Audit' }],
  tasks: [{ path: '/', privilege: 'Sys.Audit' }],
  pools: [{ path: '/pool', privilege: 'Pool.Audit' }],
  network: [{ path: '/sdn', privilege: 'SDN.Audit' }],
  agent: [{ path: '/vms', privilege: 'VM.GuestAgent.Audit' }],
  updates: [{ path: '/nodes', privilege: 'Sys.Modify' }],
  journal: [{ path: '/nodes', privilege: 'Sys.Syslog' }],
}

const featureIds = Object.keys(needs).filter((id): id is FeatureId => id in needs)

/** Input of the check. `major` is PVE's major version: 8 has VM.Monitor where 9 has VM.GuestAgent.Audit. */
export type FeatureCheckInput = {
  identity: string
  permissions: PermissionMap
  /** The permissions of the token's user; null if the token may not read them. */
  owner: PermissionMap | null
  roles: RolePrivileges
  major: number | null
}

export function checkFeaturePermissions(input: FeatureCheckInput & { now: number }): PermissionCheck {
  const isToken = input.identity.includes('!')
  return {
    identity: input.identity,
    checkedAt: input.now,
    separatedWithoutAcl: isToken && Object.keys(input.permissions).length === 0,
    features: featureIds.map((feature) => checkFeature(feature, input)),
  }
}

function checkFeature(feature: FeatureId, judged: FeatureCheckInput): FeatureCheck {
  const { permissions, major } = judged
  const requested = needs[feature].map((need) =>
    need.privilege === 'VM.GuestAgent.Audit' && major !== null && major < 9
      ? { ...need, privilege: 'VM.Monitor' }
      : need,
  )
  const checked = requested.map((need) => ({
    ...need,
    granted: hasPrivilegeAt(permissions, need.path, need.privilege),
  }))
  const missing = checked.filter((need) => !need.granted)
  const partly = missing.some((need) =>
    Object.keys(permissions).some(
      (path) =>
        path.startsWith(`${need.path === '/' ? '' : need.path}/`) && hasPrivilegeAt(permissions, path, need.privilege),
    ),
  )
  return {
    feature,
    state: missing.length === 0 ? 'on' : partly ? 'partly' : 'off',
    needs: checked,
    // A token and its user may need the same role, which can be added only once.
    commands: [
      ...new Set(missing.flatMap((need) => [...ownersLines(judged, need), ...linesFor(judged, permissions, need)])),
    ],
  }
}

/** Permissions of PVEAuditor are granted on `/`, for everything at once, unless a deeper entry would hide them. */
function linesFor(
  { identity, roles }: Pick<FeatureCheckInput, 'identity' | 'roles'>,
  permissions: PermissionMap,
  need: Need,
): string[] {
  const { privilege } = need
  const nothingNearer = [...privilegesAtPath(permissions, need.path)].every((name) =>
    hasPrivilegeAt(permissions, '/', name),
  )
  const path = roles.get('PVEAuditor')?.has(privilege) && nothingNearer ? '/' : need.path
  return grantCommands({ identity, path, privilege, held: privilegesAtPath(permissions, path), roles })
}

/**
 * A privilege-separated token may do only what both it and its user may. If the user's permissions cannot be read, only
 * a line for `/` is safe: a deeper one might replace permissions that are not known.
 */
function ownersLines({ identity, owner, roles }: FeatureCheckInput, need: Need): string[] {
  const [user = identity] = identity.split('!')
  if (user === identity || user === 'root@pam') return []
  if (owner)
    return hasPrivilegeAt(owner, need.path, need.privilege) ? [] : linesFor({ identity: user, roles }, owner, need)
  return roles.get('PVEAuditor')?.has(need.privilege) ? linesFor({ identity: user, roles }, {}, need) : []
}
