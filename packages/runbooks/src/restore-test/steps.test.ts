import { testPool, testVmids } from '../shared/guest/test-copy.ts'
import { testPermissions, testWrite } from '../testing/writes.ts'
import { plannedStep, testChecks } from '../testing/tables.ts'
import { testLocks, testSkipping, testVerify } from '../testing/step-tables.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { archive, backup, stopped, vmConfig } from '../testing/samples.ts'
import { expect, test } from 'vitest'
import { unsafeSettings } from './copy.ts'
import { outcomeOfTest } from './outcome.ts'

const vmid = testVmids.first
const request: Situation = {
  input: { vmid: 101, storage: 'fast' },
  outputs: { vmid, mark: '101-abc' },
  'restoreTest.backupActivity': { isRunning: false, nextAt: null },
}
const copy: Situation = {
  other: { vmid, name: 'restore-test-101' },
  'guest.pool': (id) => (id === vmid ? testPool : null),
  'guest.config': (guest) => ({
    digest: '',
    pending: {},
    values: guest.vmid === vmid ? { description: '101-abc' } : vmConfig,
  }),
}

// The test's token makes the calls, so PVE does not check these for the user.
testPermissions('restore-test', request, [
  'VM.Backup /vms/101',
  'Datastore.AllocateSpace /storage/nas',
  'Datastore.AllocateSpace /storage/fast',
])
testChecks('restore-test', combine(request, { input: { volume: archive } }), [
  ['the backup is of a former guest with the VMID', { files: [backup(19, { former: 'same-type' })] }, 'restore.gone'],
])

test('a test takes no VMID that a permission or a volume refers to', async () => {
  const { outputs } = await plannedStep('restore-test', 'allocate', request)
  const pve = readerFor({ 'cluster.vmidReferences': { found: [{ vmid, kind: 'hidden' }], isComplete: true } })
  expect(await outputs?.vmid?.(pve, null)).toBe(vmid + 1)
})
test('a card that only the backup has is disconnected', async () => {
  const { act } = await plannedStep('restore-test', 'restore', { ...request, config: { net0: null } })
  expect(act).toHaveProperty('parameters.net0', 'virtio,link_down=1')
})
test('a setting whose name only contains a harmless one is unsafe', () => {
  expect(unsafeSettings(vmid, { 'lxc.uts.name': 'a', 'name-of-a-device': 'a', serial0: 'socket' })).toEqual([
    'lxc.uts.name',
    'name-of-a-device',
  ])
})

testWrite(
  'restore-test',
  'start',
  { ...request, 'restoreTest.recentTasks': [] },
  {
    sends: 'POST /nodes/alder/qemu/<vmid>/status/start',
    done: copy,
    notDone: { 'the copy is off': { other: stopped } },
  },
)
for (const step of ['stop', 'remove'])
  testSkipping('restore-test', step, { ...request, ...copy }, [
    ['a backup has stopped the copy', { other: { ...stopped, lock: 'backup' } }, 'runs'],
    ['another guest has the VMID', { 'guest.pool': null }, 'is skipped'],
  ])
testVerify('restore-test', 'watch', { ...request, ...copy, 'storage.backupConfig': { ...vmConfig, agent: '1' } }, [
  ['the copy’s agent answers', { 'guest.agentRuns': (guest) => guest.vmid === vmid || null }, 'succeeds'],
  ['only the original’s answers', { 'guest.agentRuns': (guest) => guest.vmid === 101 || null }, 'fails'],
])

test.each([
  ['agent', 'proven'],
  ['services:nginx', 'proven'],
  ['screenshot', 'started'],
  ['no-console', 'started'],
  ['no-services', 'started'],
])('with the evidence %s, a backup counts as %s', async (evidence, result) => {
  for (const agent of ['0', '1']) {
    const step = await plannedStep('restore-test', 'result', {
      ...request,
      outputs: { evidence },
      'storage.backupConfig': { ...vmConfig, agent },
    })
    const steps = [{ id: 'result', problem: await step.remark?.(readerFor({}), null) }]
    expect(outcomeOfTest({ facts: { guest: { vmid: 101 }, backup: backup(19) }, steps } as never)?.result).toBe(result)
  }
})

testLocks('restore-test', request, [['it protects the backup', {}, [`bulk protection:${archive}`]]])
testLocks('backup-protect', { input: { node: 'alder', volid: archive } }, [
  ['a test could undo it', {}, [`bulk protection:${archive}`]],
])

const backingUp = (id: string): Situation => ({
  tasks: [{ upid: '', type: 'vzdump', id, user: 'root@pam', startedAt: 1 }],
})

testSkipping('restore-test', 'wait-for-job', { ...request, ...copy }, [
  ['several guests are being backed up', backingUp(''), 'runs'],
  ['only the original is', backingUp('101'), 'is skipped'],
  ['there is no copy', { ...backingUp(''), other: null }, 'is skipped'],
])
testVerify('restore-test', 'wait-for-job', { ...request, ...copy }, [
  ['the job still runs', backingUp(''), 'fails'],
  ['it has ended', {}, 'succeeds'],
])
