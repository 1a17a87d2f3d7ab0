import { expect, test } from 'vitest'
import { createReadingStore, noteRead, whole } from '../../../pve/readers/reading-store.ts'
import { inItsZone } from './vnet-needs.ts'

const polled = createReadingStore()
const read = <Value>(value: Value) => ({ value, readAt: 0, call: '' })
noteRead(polled.vnets, whole, read([{ vnet: 'dmz', zone: 'office' }]))
noteRead(polled.nodeNetwork, 'pve', read({ interfaces: [{ iface: 'lan', type: 'bridge' }], changes: null }))

test.each([
  ['/sdn/zones/localnetwork/dmz', '/sdn/zones/office/dmz'],
  ['/sdn/zones/localnetwork/dmz/20', '/sdn/zones/office/dmz/20'],
  ['/sdn/zones/localnetwork/vmbr7', '/sdn/zones/localnetwork/vmbr7'],
  ['/sdn/zones/localnetwork/lan', '/sdn/zones/localnetwork/lan'],
  ['/sdn/zones/localnetwork/hidden', undefined],
  ['/vms/100', '/vms/100'],
])('the permission on %s is checked on %s', (path, checked) => {
  expect(inItsZone({ path, privilege: 'SDN.Use' }, polled)?.path).toBe(checked)
})
