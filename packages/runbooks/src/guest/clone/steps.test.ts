import { expect, test } from 'vitest'
import type { Situation } from '../../testing/situation.ts'
import { testCalls, testFailureHandling, testLocks, testUndo, testVerify } from '../../testing/step-tables.ts'
import { plannedStep } from '../../testing/tables.ts'

const clone: Situation = { input: { vmid: 101, newid: 102, name: 'copy', full: { storage: null } } }
const copy = 'POST /nodes/alder/qemu/101/clone newid=102 name=copy full=1'

testCalls('guest-clone', clone, [
  ['no start is mentioned', {}, [copy]],
  ['a start is requested', { input: { start: true } }, [copy, 'POST /nodes/alder/qemu/102/status/start']],
  [
    'the source is protected',
    { config: { protection: '1' } },
    [copy, 'POST /nodes/alder/qemu/102/config delete=protection'],
  ],
  ['the disk is enlarged', { input: { gib: 16 } }, [copy, 'PUT /nodes/alder/qemu/102/resize disk=scsi0 size=16G']],
])

testFailureHandling('guest-clone', clone, [
  ['the clone is started', { input: { start: true } }, { copy: 'undo untilDone' }],
])

testLocks('guest-clone', clone, [['the source is guest 101', {}, ['guest 101 shared']]])

testVerify('guest-clone', 'copy', clone, [
  ['the clone exists', { other: { name: 'copy' } }, 'succeeds'],
  ['it is incomplete', { other: { name: 'copy', lock: 'clone' } }, 'fails'],
  ['another guest has the VMID', { other: {} }, 'fails'],
])

testUndo('guest-clone', 'copy', clone, [
  ['the clone exists', { other: { name: 'copy' } }, 'is undone'],
  ['another guest has the VMID', { other: {} }, 'is left alone'],
])

test('the undo of a clone deletes the clone, not its source', async () => {
  const { undo } = await plannedStep('guest-clone', 'copy', clone)
  expect(typeof undo === 'object' && 'act' in undo && undo.act(null)).toMatchObject({
    method: 'DELETE',
    path: '/nodes/alder/qemu/102',
  })
})
