import { expect, test } from 'vitest'
import { printed, snapshot } from '../../testing/samples.ts'
import { testChildRuns, testSteps } from '../../testing/step-tables.ts'
import { planIn, testChecks } from '../../testing/tables.ts'
import { testWrite } from '../../testing/writes.ts'
import { withDatasets } from '../../testing/zfs.ts'

const having = (...snapshots: string[]) => withDatasets({ snapshots: ['monthly', 'before', ...snapshots] })
const situation = {
  input: { vmid: 101, newerThan: 'before', names: ['one', 'two'] },
  'guest.snapshots': [snapshot('before')],
  ...having('one', '__replicate_101-0_1__', 'two'),
}

testChecks('guest-zfs-snapshots-delete', situation, [
  ['there is no SSH access', { 'node.runCommand': null }, 'zfs-snapshots.unlisted'],
  ['none is newer', having(), 'zfs-snapshots.none'],
  ['the tool has taken one that the user has not seen', having('one', 'two', 'three'), 'zfs-snapshots.unseen'],
  ['one has a hold', having('one!', 'two'), 'safety.zfs-held'],
])
test('the plan names each snapshot', async () => {
  const { plan } = await planIn('guest-zfs-snapshots-delete', situation)
  expect(plan.checks.map(({ says }) => says.params?.['names'])).toContain('one, two')
})
testWrite('guest-zfs-snapshots-delete', 'delete-1', situation, {
  sends: 'alder: zfs destroy tank/vm-101-disk-0@one,two',
  done: having(),
  notDone: {
    'one is left': having('two'),
    'they cannot be listed': { 'node.runCommand': { ...printed(''), status: 1 } },
  },
})
const many = Array.from({ length: 81 }, (_, at) => `autosnap_${at}`)
testSteps('guest-zfs-snapshots-delete', situation, [
  ['one line would be too long', { ...having(...many), input: { names: many } }, 'delete-1 delete-2'],
])

const rollback = { runbook: 'guest-rollback', input: { vmid: 101, name: 'before' } }
const main = 'guest-rollback vmid=101 name=before'
testChildRuns('prepared-change', { ...situation, input: { first: 'delete-all-snapshots', ...rollback } }, [
  [
    'another tool has newer snapshots',
    {},
    ['guest-zfs-snapshots-delete vmid=101 newerThan=before names=one,two', `${main} after 0`],
  ],
])
testChecks('prepared-change', { ...situation, input: { first: 'delete-all-snapshots', ...rollback } }, [
  ['it was asked to delete only PVE’s snapshots', { input: { first: 'delete-snapshots' } }, 'prepared.needless'],
])
