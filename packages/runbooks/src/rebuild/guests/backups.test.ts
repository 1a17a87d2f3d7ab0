import { expect, test } from 'vitest'
import { ReadRefused } from '../../reader/errors.ts'
import { archive, backup, password, vmConfig } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { planIn, plannedCalls, plannedStep } from '../../testing/tables.ts'
import { formerly, localStorages, singleNode, summaryIn } from '../testing/situations.ts'

const [right, wrong] = ['aa:aa:aa:aa:aa:aa:aa:aa', 'bb:bb:bb:bb:bb:bb:bb:bb']
const withKey = (key?: string): Situation => ({
  'GET /storage': [...localStorages, { storage: 'nas', type: 'pbs', content: 'backup', 'encryption-key': key }],
})
const entering = (fingerprint: string): Situation => ({
  input: { passwords: { nas: password }, keys: { nas: JSON.stringify({ data: 'key', fingerprint }) } },
})
const reinstalled = combine(singleNode, formerly({ answers: withKey(right) }))
const encrypted = backup(19, { fault: 'other-key', missingKey: right })
const addedWrongly = combine(withKey(wrong), { files: [encrypted], 'storage.backupConfig': null })
const withOlder = combine(withKey(right), { files: [encrypted, backup(18)] })
const refuse = () => {
  throw new ReadRefused('timeout')
}

test.each<[string, Situation[], survival: string, warning?: string]>([
  ['the right key is entered', [entering(right)], 'backup'],
  ['another key is entered', [entering(wrong)], 'waiting rebuild.waits-backup', 'rebuild.key-wrong'],
  [
    'the entered key is cut off',
    [entering(right), { input: { keys: { nas: '{"data": "k' } } }],
    'waiting rebuild.waits-backup',
    'storage-add.key-unusable',
  ],
  ['the storage has another key', [addedWrongly], 'waiting rebuild.waits-key', 'rebuild.key-missing'],
  ['that key is entered again', [addedWrongly, entering(wrong)], 'waiting rebuild.waits-key', 'rebuild.key-wrong'],
  ['that key is replaced', [addedWrongly, entering(right)], 'backup', 'storage-remove.key'],
  ['a storage without a key gets it', [addedWrongly, withKey(), entering(right)], 'backup'],
  ['only an older backup needs no key', [withOlder], 'waiting rebuild.waits-key'],
  ['that one is chosen', [withOlder, { input: { archives: [backup(18).volid] } }], 'backup'],
  ['only an older backup needs another key', [withKey(right), { files: [backup(20), encrypted] }], 'backup'],
  ['no backup can be opened', [withKey(right), { 'storage.backupConfig': null }], 'waiting rebuild.unopened'],
  [
    'only an older one can be opened',
    [
      withKey(right),
      { files: [backup(19), backup(18)], 'storage.backupConfig': ({ volid }) => (volid === archive ? null : vmConfig) },
    ],
    'backup rebuild.unopened',
  ],
  ['the backups cannot be listed', [withKey(right), { 'backup.files': refuse }], 'waiting rebuild.waits-listing'],
  ['the only backup is unfinished', [withKey(right), { files: [backup(19, { fault: 'unfinished' })] }], 'lost'],
])('the survival of a guest if %s', async (...[, changes, survival, warning]) => {
  const [guest] = (await summaryIn(reinstalled, ...changes)).guests
  expect([guest?.way, ...(guest?.notes ?? []).map(({ key }) => key)].join(' ')).toBe(survival)
  const { checks } = (await planIn('node-rebuild', combine(reinstalled, ...changes))).plan
  expect(checks.find(({ id }) => id === 'key-nas')?.says.key).toBe(warning)
})

test.each([
  [wrong, right, ['PUT /storage/nas encryption-key=<secret>']],
  [wrong, wrong, []],
  [right, wrong, []],
])('a storage with the key %s, for which %s is entered, gets the calls %j', async (present, entered, expected) => {
  const calls = await plannedCalls('node-rebuild', combine(reinstalled, withKey(present), entering(entered)))
  expect(calls.filter((call) => call.includes('encryption-key'))).toEqual(expected)
})

test('the run names the key, or PVE’s reason, if the planned backup cannot be opened', async () => {
  const planned = combine(reinstalled, addedWrongly, entering(right))
  const verify = async (id: string, change: Situation) =>
    (await plannedStep('node-rebuild', id, planned)).verify(readerFor(combine(planned, change)), null)
  expect(await verify('storages-key-nas', {})).toMatchObject({ key: 'rebuild.key-missing' })
  expect(await verify('storages-key-nas', withKey(right))).toBeNull()
  expect(await verify('backups-choose-101', {})).toMatchObject({ params: { key: right } })
  expect(await verify('backups-choose-101', { files: [backup(19)] })).toMatchObject({
    params: { words: 'connection reset' },
  })
})
