import { testWrite } from '../../testing/writes.ts'
import { planIn, plannedStep } from '../../testing/tables.ts'
import {
  testCalls,
  testFailureHandling,
  testLocks,
  testSteps,
  testUndo,
  testVerify,
  testWarnings,
} from '../../testing/step-tables.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { password, stopped, vmConfig } from '../../testing/samples.ts'
import { expect, test } from 'vitest'
import { cloneName, nextCloneNumber } from './clone-name.ts'

const clone: Situation = { input: { vmid: 101, newid: 102, name: 'copy', copy: 'full', storage: null } }
const copy = 'POST /nodes/alder/qemu/101/clone newid=102 name=copy full=1'

testCalls('guest-clone', clone, [
  ['no start is mentioned', {}, [copy]],
  ['a start is requested', { input: { start: true } }, [copy, 'POST /nodes/alder/qemu/102/status/start']],
  [
    'the source is protected',
    { config: { protection: '1' } },
    [copy, 'PUT /nodes/alder/qemu/102/config delete=protection'],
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

const configOfClone = (values: Record<string, string>): Situation => ({
  'guest.config': ({ vmid }) => ({ digest: '', pending: {}, values: { ...vmConfig, ...(vmid === 102 && values) } }),
})
testWrite('guest-clone', 'configure', combine(clone, { input: { lines: { sshkeys: 'new' }, password } }), {
  sends: 'POST /nodes/alder/qemu/102/config sshkeys=new cipassword=<secret>',
  done: configOfClone({ sshkeys: 'new', cipassword: '**********' }),
  notDone: {
    'the clone has the keys of its source': configOfClone({ sshkeys: 'old', cipassword: '**********' }),
    'it has no password': configOfClone({ sshkeys: 'new' }),
  },
})
testSteps('guest-clone', clone, [
  ['only the password is new', { input: { password, start: true } }, 'copy configure start'],
])

const clones: Situation = { input: { vmid: 101, name: 'copy', count: 2 }, 'cluster.freeVmids': [102, 103] }
testLocks('guest-clones', clones, [['there are two clones', {}, ['guest 101 shared', 'guest 102', 'guest 103']]])
testWarnings('guest-clones', { ...clones, guest: { ...stopped, template: true } }, [
  ['the clones get the host keys of a guest', { guest: { template: false } }, 'clone.identity'],
])
test('full clones of a template do not depend on it', async () => {
  const { book, input, plan } = await planIn(
    'guest-clones',
    combine(clones, {
      input: { copy: 'full' },
      guest: { ...stopped, template: true },
      config: { scsi0: 'fast:base-101-disk-0,size=8G' },
    }),
  )
  expect(book.batch?.(input, plan.readings).runs[0]?.input).toHaveProperty('copy', 'full')
})

test.each([
  ['web-#', 1, 'web-4'],
  ['web', 2, 'web-4'],
  ['web', 1, 'web'],
  ['db##.lan', 1, 'db10.lan'],
  ['mail-#', 1, 'mail-1'],
])('the name %s for %i clones goes on with %s', (name, count, first) => {
  const guests = ['web-1', 'WEB-3', 'web-7-old', 'db09.lan', null].map((taken) => ({ name: taken }))
  expect(cloneName({ name, count, firstNumber: nextCloneNumber({ name, count }, guests) }, 0)).toBe(first)
})
