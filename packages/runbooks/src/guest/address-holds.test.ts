import { expect, test } from 'vitest'
import { findRunbook } from '../registry.ts'
import type { Json } from '../text.ts'

test('an address that a run assigns is reserved until the run has ended', () => {
  const ip = '10.0.0.5/24'
  const changed = { wanted: { ipconfig0: `ip=${ip}` }, before: { ipconfig0: 'ip=10.0.0.4/24' } }
  const calls: [string, Json, Json][] = [
    ['guest-clones', { vmid: 900, count: 1, ip }, { vmids: [101] }],
    ['guest-cloudinit-settings', { vmid: 101, ip }, null],
    ['guest-config', { vmid: 101 }, changed],
    ['template-test', { vmid: 900, address: '10.0.0.5' }, null],
    ['container-create', { node: 'pve1', network: 'fixed', address: ip }, null],
  ]
  for (const [id, input, readings] of calls) {
    const addresses = findRunbook(id)
      ?.locks?.(input, readings)
      .filter(({ kind }) => kind === 'address')
    expect(addresses, id).toEqual([{ kind: 'address', id: '10.0.0.5' }])
  }
})
