import { expect, test } from 'vitest'
import { gib } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testFailureHandling, testSteps } from '../testing/step-tables.ts'
import { plannedStep } from '../testing/tables.ts'

const existing: Situation = {
  input: { to: 'existing', vmid: 101, storage: 'fast', bus: 'scsi', file: 'local:import/disk.qcow2' },
  'storage.volume': { bytes: gib, format: 'qcow2', path: '/var/lib/vz/import/disk.qcow2' },
}

test.each<[Situation, string[]]>([
  [{}, ['digest', 'scsi1']],
  [{ input: { boot: false } }, ['digest', 'scsi1']],
  [{ input: { boot: true } }, ['boot', 'digest', 'scsi1']],
  [{ pending: { scsi1: 'fast:vm-101-disk-1' } }, ['digest', 'scsi2']],
])('an import with %j sends only %j', async (change, keys) => {
  const { act } = await plannedStep('disk-import', 'attach', combine(existing, change))
  expect(act?.kind === 'pve' && Object.keys(act.parameters).toSorted()).toEqual(keys)
})

test('the undo of an import deletes only the new disk, and checks for later edits', async () => {
  const { undo } = await plannedStep('disk-import', 'attach', existing)
  expect(undo).toHaveProperty('overwrites')
  expect(typeof undo === 'object' && 'act' in undo && undo.act({}, 'd2')).toMatchObject({
    parameters: { delete: 'scsi1', digest: 'd2' },
  })
})

testFailureHandling('disk-import', existing, [['the guest may use the disk', {}, { attach: 'undo untilDone' }]])

const fresh = combine(existing, { input: { to: 'new', vmid: undefined, node: 'alder', name: 'new', bridge: 'vmbr0' } })
testSteps('disk-import', fresh, [
  ['no start is mentioned', {}, 'allocate create'],
  ['a start is requested', { input: { start: true } }, 'allocate create start'],
])
