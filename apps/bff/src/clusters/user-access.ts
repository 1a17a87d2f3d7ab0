import type { TicketAuth } from '@steward/pve-client'
import type { StoredUserAccess } from '../data/store/tables/clusters.ts'
import { accessFilterOf, type AccessFilter, type PermissionMap } from '../pve/permissions/visibility.ts'

/**
 * The session's user in one cluster. Without `auth` only the name is known: the ticket has expired or was lost in a
 * restart.
 */
export type ClusterSignIn = {
  cluster: string
  user: string
  auth: TicketAuth | null
  ticketAtMs: number
  /** When the user last proved to know the password, by PVE's clock. Unlike a ticket's time, no renewal changes it. */
  signedInAt?: number | undefined
}

/** One user's permissions in a cluster, as PVE reported them at `readAtMs`. */
export type UserAccess = {
  user: string
  permissions: PermissionMap
  denied: readonly string[]
  access: AccessFilter
  readAtMs: number
}

export const createUserAccess = (
  user: string,
  permissions: PermissionMap,
  denied: readonly string[],
  readAtMs: number,
): UserAccess => ({
  user,
  permissions,
  denied,
  access: accessFilterOf(user, permissions, new Set(denied)),
  readAtMs,
})

export const toStoredUserAccess = (cluster: string, viewer: UserAccess): StoredUserAccess => ({
  cluster,
  user: viewer.user,
  rights: viewer.permissions,
  denied: [...viewer.denied],
  readAt: Math.floor(viewer.readAtMs / 1000),
})
