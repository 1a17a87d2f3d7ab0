import { toWireRequest, type Act } from '@steward/runbooks'
import type { PermissionMap } from '../pve/permissions/visibility.ts'
import { privilegesOfRole } from '../tokens/kinds.ts'
import { accountTokenId, planToken, type PlannedToken } from '../tokens/own-tokens.ts'

const role = 'StewardBoard'
const privileges = privilegesOfRole(role) ?? []

export const isBoardToken = (identity: string): boolean => identity.startsWith(accountTokenId('board', ''))

/** A token that may only start and shut down these guests. */
export const planBoardToken = (name: string, guests: readonly string[]): PlannedToken =>
  planToken({
    kind: 'board',
    token: accountTokenId('board', name),
    grants: guests.map((guest) => ({ path: `/vms/${guest}`, role, propagate: true })),
  })

/** The permissions that the token lacks on these guests, and those it has beyond them. */
export function compareBoardTokenPermissions(
  permissions: PermissionMap,
  guests: readonly string[],
): { missing: string[]; excess: string[] } {
  const required = new Set(guests.map((guest) => `/vms/${guest}`))
  const missing = guests.filter((guest) => !privileges.every((name) => name in (permissions[`/vms/${guest}`] ?? {})))
  const excess = Object.entries(permissions).flatMap(([path, held]) =>
    Object.keys(held).some((name) => !required.has(path) || !privileges.includes(name)) ? [path] : [],
  )
  return { missing, excess }
}

/**
 * PVE's permission to start and shut down includes stop and reset, so Steward decides here which calls a board's token
 * sends.
 */
export function mayBoardSend(act: Act): boolean {
  if (act.kind !== 'pve' || act.method !== 'POST') return false
  const { path, parameters } = toWireRequest(act, () => '')
  // Shutdown with `forceStop` ends in a stop.
  return (
    /^\/nodes\/[^/]+\/(qemu|lxc)\/\d+\/status\/(start|shutdown|reboot)$/.test(path) &&
    Object.keys(parameters).length === 0
  )
}
