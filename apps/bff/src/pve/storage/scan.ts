import type { StorageScan } from '@steward/contracts'
import type { HandlerArgs } from '@steward/contracts/schemas'
import type { PveApi } from '@steward/pve-client'
import { AppError } from '../../runtime/app-error.ts'

type Scan = HandlerArgs<'scanStorage'>['body']

/** Lets a node list what a file server or Backup Server offers. */
export async function scanServer(api: PveApi, node: string, scan: Scan): Promise<StorageScan> {
  const found = await entriesOf(api, node, scan)
  return { node, found: found.toSorted((a, b) => a.name.localeCompare(b.name)) }
}

async function entriesOf(api: PveApi, node: string, scan: Scan): Promise<StorageScan['found']> {
  const { type, server, username, password, domain, fingerprint, port } = scan
  if (type === 'nfs') {
    const { data } = await api.call('scanNfs', { node, server })
    return data.map(({ path, options = '' }) => ({ name: path, note: options }))
  }
  if (type === 'cifs') {
    const { data } = await api.call('scanCifs', { node, server, username, password, domain })
    return data.map(({ share, description = '' }) => ({ name: share, note: description }))
  }
  if (username === undefined || password === undefined)
    throw new AppError('bad-input', 'A Backup Server only lists its datastores with a user name and a password.', {
      fields: { [username === undefined ? 'username' : 'password']: 'required' },
    })
  const { data } = await api.call('scanPbs', { node, server, username, password, fingerprint, port })
  return data.map(({ store, comment = '' }) => ({ name: store, note: comment }))
}
