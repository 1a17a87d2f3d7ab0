import type { Permission } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'

/**
 * Whether the user may have PVE download files. PVE sends requests to other servers for users who may use its network
 * access, and for administrators of everything (pve-storage: src/PVE/API2/Storage/Status.pm, download_url; pve-manager:
 * PVE/API2/Cluster/Notifications.pm).
 */
export const mayDownloadAt = (pve: Pick<PveReader, 'may'>, path: string): boolean =>
  pve.may(path, 'Sys.AccessNetwork') || (pve.may('/', 'Sys.Audit') && pve.may('/', 'Sys.Modify'))

export const networkAccessPermissions = (path: string, mayFetch: boolean): Permission[] =>
  mayFetch ? [] : [{ path, privilege: 'Sys.AccessNetwork' }]
