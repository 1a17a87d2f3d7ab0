import { expect, test } from 'vitest'
import { permissionsAtVmid, vmidChecks, type VmidReadings } from './vmid.ts'

const free: VmidReadings = { owner: null, range: null, backup: null }
const said = (readings: VmidReadings) => vmidChecks(500, readings).map(({ level, says }) => `${level} ${says.key}`)

test('a chosen VMID is checked, and problems are named', () => {
  expect(said(free)).toEqual(['ok vmid.free'])
  expect(vmidChecks(500, { ...free, owner: { name: 'mail' } })).toMatchObject([
    { level: 'block', says: { key: 'rule.vmid-taken', params: { vmid: 500, name: 'mail' } } },
  ])
  expect(said({ ...free, owner: { name: null } })).toEqual(['block vmid.taken-hidden'])
  expect(said({ ...free, range: { lower: 100, upper: 500 } })).toEqual(['warning vmid.outside'])
  expect(said({ ...free, range: { lower: 500, upper: 501 } })).toEqual(['ok vmid.free'])
  const backup = { storage: 'nas', volid: 'nas:backup/x', takenAt: 0 }
  expect(said({ ...free, backup })).toEqual(['ok vmid.free', 'warning vmid.backups'])
  expect(vmidChecks(undefined, null)).toEqual([])
})

test('permissions for one VMID are enough for a guest with that VMID', () => {
  const needs = [
    { path: '/vms', privilege: 'VM.Allocate' },
    { path: '/storage/nas', privilege: 'Datastore.AllocateSpace' },
  ]
  expect(permissionsAtVmid(500, needs).map(({ path }) => path)).toEqual(['/vms/500', '/storage/nas'])
  expect(permissionsAtVmid(undefined, needs)).toEqual(needs)
})
