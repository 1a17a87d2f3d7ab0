import { expect, test } from 'vitest'
import { archive, backup, gib } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarning, testWarnings } from '../testing/step-tables.ts'
import { planIn, testChecks } from '../testing/tables.ts'

const server: Situation = { nas: { kind: 'pbs', content: ['backup'] } }
const refused: Situation = { 'backup.refusesPruning': true, 'backup.toPrune': null }
const messagesIn = async (...[id, situation]: Parameters<typeof planIn>) =>
  (await planIn(id, situation)).plan.checks.map(({ says }) => says.key)

testChecks('backup-delete', { ...server, input: { node: 'alder', volid: archive } }, [
  ['the account may not prune', refused, 'prune.refused'],
])

const prune: Situation = {
  input: { node: 'alder', storage: 'nas', 'keep-last': 1 },
  files: [backup(19), backup(18)],
  'backup.toPrune': [backup(18).volid],
}

testChecks('backup-prune', { ...server, ...prune }, [['the account may not prune', refused, 'prune.refused']])

test('a prune only names a size where deleting frees it', async () => {
  expect(await messagesIn('backup-prune', prune)).toContain('prune.sum')
  const onServer = await messagesIn('backup-prune', { ...server, ...prune })
  expect(onServer).toEqual(expect.arrayContaining(['prune.count', 'space.note-pbs']))
  expect(onServer).not.toContain('prune.sum')
})

const keepOne: Situation = { 'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=1' } }
const backUp: Situation = { input: { vmid: 101, storage: 'nas', prune: true } }
const vzdump = 'POST /nodes/alder/vzdump vmid=101 storage=nas mode=snapshot compress=zstd'
const mayNotOverrideRules: Situation = { may: (_, privilege) => privilege !== 'Datastore.Allocate' }

testCalls('guest-backup', combine(server, backUp, keepOne), [
  ['the account may prune', {}, [vzdump]],
  ['it may not', refused, [`${vzdump} remove=0 prune-backups=keep-all=1`]],
  ['the user may not override the rules either', { ...refused, ...mayNotOverrideRules }, [vzdump]],
])

testWarnings('guest-backup', combine(server, backUp, keepOne, mayNotOverrideRules), [
  ['the task will fail at pruning', refused, 'backup.pruning-fails'],
])

testWarning('backup.deletes')('guest-backup', combine(server, backUp, keepOne), [
  ['the account may prune', {}, true],
  ['it may not', refused, false],
])

const job = (options: object): Situation => ({
  input: { id: 'nightly' },
  jobs: { nightly: { storage: 'nas', mode: 'snapshot', schedule: '02:30', vmid: '101', ...options } },
})
const withRules = job({ 'prune-backups': 'keep-last=1' })

testWarning('job.pruning-refused')('backup-job-run', combine(server, refused, withRules), [
  ['the job has rules', {}, true],
  ['only the storage has rules', { ...job({}), 'backup.defaults': { 'prune-backups': 'keep-last=1' } }, true],
  ['only another guest has a backup there', { files: [backup(19, { vmid: 102 })] }, true],
  ['the job keeps all', job({ 'prune-backups': 'keep-all=1' }), false],
  ['the job ignores its rules', job({ 'prune-backups': 'keep-last=1', remove: '0' }), false],
  ['the account may prune', { 'backup.refusesPruning': false }, false],
])

const large: Situation = { files: [backup(19, { bytes: 900 * gib })] }

for (const [id, situation] of [
  ['guest-backup', backUp],
  ['backup-job-run', job({})],
] as const)
  testWarning('backup.tight')(id, combine(situation, large), [
    ['the last archive was larger than the free space', {}, true],
    ['that is only the size of the disks', server, false],
  ])

const unopenable: Situation = { 'backup.whyUnopenable': 'no encryption key file found!' }

testChecks('guest-restore', { ...server, input: { vmid: 101, archive, from: 'alder', over: true } }, [
  ['the backup is listed, but cannot be opened', unopenable, 'restore.cannot-open'],
  ['such a backup would only be restored as a copy', { ...unopenable, input: { over: false } }, null],
])

const account: Situation = {
  input: { storage: 'nas', 'keep-last': 3 },
  storageConfigs: [{ id: 'nas', key: null, settings: { type: 'pbs', content: 'backup', username: 'old@pbs' } }],
}

testWarnings('storage-edit', account, [
  ['the account changes', { input: { username: 'new@pbs' } }, 'backup.other-owner'],
])
