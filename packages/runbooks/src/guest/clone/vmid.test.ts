import { expect, test } from 'vitest'
import { permissionsAtVmid, vmidChecks, type VmidReadings } from './vmid.ts'

const free: VmidReadings = { owner: null, range: null }
const said = (readings: VmidReadings) => vmidChecks(500, readings).map(({ level, says }) => `${level} ${says.key}`)

test('a chosen VMID is checked, and problems are named', () => {
  expect(said(free)).toEqual(['ok vmid.free'])
  expect(vmidChecks(500, { ...free, owner: { name: 'mail' } })).toMatchObject([
    { level: 'block', says: { key: 'rule.vmid-taken', params: { vmid: 500, name: 'mail' } } },
  ])
  expect(said({ ...free, owner: { name: null } })).toEqual(['block vmid.taken-hidden'])
  expect(said({ ...free, range: { lower: 100, upper: 500 } })).toEqual(['warning vmid.outside'])
  expect(said({ ...free, range: { lower: 500, upper: 501 } })).toEqual(['ok vmid.free'])
  expect(said({ ...free, refusal: 'guest ID 500 was used before' })).toEqual(['block vmid.forbidden'])
  expect(vmidChecks(undefined, null)).toEqual([])
})

const backup = { vmid: 500, kind: 'backup', name: 'nas', type: 'qemu', takenAt: 1, isProtected: false } as const

test.each([
  [backup, 'vmid.prunes'],
  [{ ...backup, isProtected: true }, 'vmid.backups-stay'],
  [{ ...backup, type: 'lxc' }, 'vmid.backups-stay'],
  [{ vmid: 500, kind: 'volume', name: 'fast' }, 'vmid.volume'],
  [{ vmid: 500, kind: 'job', name: 'nightly' }, 'vmid.job'],
  [{ vmid: 500, kind: 'permission', name: 'tom@pve' }, 'vmid.permission'],
  [{ vmid: 500, kind: 'hidden' }, 'vmid.hidden'],
] as const)('a chosen VMID with the reference %j gets the warning %s', (reference, key) => {
  expect(said({ ...free, references: { found: [reference], isComplete: true } })).toEqual([`warning ${key}`])
})

test('a chosen VMID is not called free while a backup storage is unknown', () => {
  expect(said({ ...free, references: { found: [], isComplete: false } })).toEqual(['warning vmid.unchecked'])
})

test('permissions for one VMID are enough for a guest with that VMID', () => {
  const needs = [
    { path: '/vms', privilege: 'VM.Allocate' },
    { path: '/storage/nas', privilege: 'Datastore.AllocateSpace' },
  ]
  expect(permissionsAtVmid(500, needs).map(({ path }) => path)).toEqual(['/vms/500', '/storage/nas'])
  expect(permissionsAtVmid(undefined, needs)).toEqual(needs)
})
