import type { StorageScan } from '@steward/contracts'
import type { HandlerArgs } from '@steward/contracts/schemas'
import type { PveApi } from '@steward/pve-client'

type Scan = HandlerArgs<'scanStorage'>['body']

/** Lets a node list what a file server offers. */
export async function scanServer(api: PveApi, node: string, scan: Scan): Promise<StorageScan> {
  const found = await entriesOf(api, node, scan)
  return { node, found: found.toSorted((a, b) => a.name.localeCompare(b.name)) }
}

/** PVE writes the parameters of a scan to the node's access log, so it never gets an account. */
async function entriesOf(api: PveApi, node: string, { type, server }: Scan): Promise<StorageScan['found']> {
  if (type === 'nfs') {
    const { data } = await api.call('scanNfs', { node, server })
    return data.map(({ path, options = '' }) => ({ name: path, note: options }))
  }
  const { data } = await api.call('scanCifs', { node, server })
  return data.map(({ share, description = '' }) => ({ name: share, note: description }))
}
