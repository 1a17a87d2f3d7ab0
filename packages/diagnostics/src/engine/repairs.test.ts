import { editHardware } from '@steward/causes/repairs'
import { assert, expect, test } from 'vitest'
import { rules } from '../rules/index.ts'
import { repairsOf } from './repairs.ts'

function firstRepair(id: string, params: Record<string, string | number>, more = {}) {
  const rule = rules.find((candidate) => candidate.id === id)
  assert(rule)
  return repairsOf(rule, { subject: { kind: rule.area === 'backup' ? 'job' : 'guest', id: '100' }, params, ...more })[0]
}

test.each([
  ['vcpus-over-node', { threads: 8 }, { input: { vmid: 100, cores: 8, sockets: 1 } }],
  ['memory-over-node', { total: 15_900 }, { input: { memory: 8064 } }],
  ['container-memory-full', { limitMib: 512 }, { input: { memory: 768 } }],
  ['container-memory-full', {}, { path: 'guests/100/hardware' }],
  ['bridge-missing-on-node', { nic: 'net1' }, { given: { vmid: '100', nic: 'net1' } }],
  ['backup-storage-missing', { storage: 'nas', state: 'disabled' }, { input: { storage: 'nas', enabled: true } }],
  ['backup-storage-missing', { storage: 'nas', state: 'missing' }, { path: 'backups?edit=100' }],
])('%s with %j first offers %j', (id, params, repair) => {
  expect(firstRepair(id, params)).toMatchObject(repair)
})

test('a plan of the rule comes before a page that the cause also offers', () => {
  const explanation = { repairs: [editHardware({ vmid: 100, values: {} })] }
  expect(firstRepair('guest-out-of-memory', { limitMib: 64 }, { explanation })).toMatchObject({
    input: { memory: 128 },
  })
})
