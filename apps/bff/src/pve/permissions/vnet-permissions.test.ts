import { expect, test } from 'vitest'
import { createReadingStore, recordReading, clusterWideKey } from '../readers/reading-store.ts'
import { withVnetZone } from './vnet-permissions.ts'

const polled = createReadingStore()
const read = <Value>(value: Value) => ({ value, readAt: 0, call: '' })
recordReading(polled.vnets, clusterWideKey, read([{ vnet: 'dmz', zone: 'office' }]))
recordReading(polled.nodeNetwork, 'pve', read({ interfaces: [{ iface: 'lan', type: 'bridge' }], changes: null }))

test.each([
  ['/sdn/zones/localnetwork/dmz', '/sdn/zones/office/dmz'],
  ['/sdn/zones/localnetwork/dmz/20', '/sdn/zones/office/dmz/20'],
  ['/sdn/zones/localnetwork/vmbr7', '/sdn/zones/localnetwork/vmbr7'],
  ['/sdn/zones/localnetwork/lan', '/sdn/zones/localnetwork/lan'],
  ['/sdn/zones/localnetwork/hidden', undefined],
  ['/vms/100', '/vms/100'],
])('the permission on %s is checked on %s', (path, checked) => {
  expect(withVnetZone({ path, privilege: 'SDN.Use' }, polled)?.path).toBe(checked)
})
