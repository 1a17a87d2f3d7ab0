import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { serverError } from '../../protocol/errors.ts'
import { acceptsPassword, hasOnlyNfs4, isReachable, nfsExports, smbShares } from '../../world/file-servers.ts'

/** pve-storage: src/PVE/Storage.pm, scan_nfs */
function scanNfs(call: ApiCall) {
  const server = call.needed('server')
  if (!isReachable(server) || hasOnlyNfs4(server))
    throw serverError(`command '/sbin/showmount --no-headers --exports ${server}' failed: exit code 1`)
  return nfsExports.map(({ path, oneClient }) => ({ path, options: oneClient ? '192.168.1.11' : '192.168.1.0/24' }))
}

function scanCifs(call: ApiCall) {
  if (!isReachable(call.needed('server'))) throw serverError('unexpected status: NT_STATUS_HOST_UNREACHABLE')
  // Samba lists its shares even with a wrong password, so a scan does not prove the account.
  return smbShares.map(({ share, description }) => ({ share, description }))
}

/** pve-storage: src/PVE/Storage/PBSPlugin.pm, scan_datastores */
export function datastoreError(call: ApiCall, server: string): string | null {
  const port = call.number('port') ?? 8007
  if (!isReachable(server))
    return `error fetching datastores - 500 Can't connect to ${server}:${port} (No route to host)`
  return acceptsPassword(call.text('password')) ? null : 'error fetching datastores - 401 Unauthorized'
}

export const scanHandlers: Handlers = {
  'GET /nodes/{node}/scan/nfs': scanNfs,
  'GET /nodes/{node}/scan/cifs': scanCifs,
}
