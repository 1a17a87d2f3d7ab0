import { expect, test } from 'vitest'
import { archive, backup } from '../testing/samples.ts'
import { testSkipping, testVerify, testWarning } from '../testing/step-tables.ts'
import { planIn, plannedCalls } from '../testing/tables.ts'
import { BackupPlace } from './backup-file.ts'

const deletion = { input: { node: 'alder', volid: archive } }
const beside = (other: Parameters<typeof backup>[1]) => ({ files: [backup(19), backup(18, other)] })

testWarning('backup-file.last')('backup-delete', deletion, [
  ['it is the only one', {}, true],
  ['another one stays', beside({}), false],
  ['the other one is damaged', beside({ fault: 'damaged' }), true],
  ['the other one is of a former guest', beside({ former: 'same-type' }), true],
  ['the other one is of another guest', beside({ vmid: 102 }), true],
])
testVerify('backup-delete', 'delete', deletion, [
  ['it is still there', {}, 'fails'],
  ['only another one is', { files: [backup(18)] }, 'succeeds'],
])
testSkipping('backup-delete', 'delete', deletion, [['it is still there', {}, 'runs']])

test.each(['nas:backup/notes.txt', 'nas:101/vm-101-disk-0.raw', archive.replace('backup/', 'backup/../')])(
  '%s is not accepted as a backup',
  (volid) => {
    expect(BackupPlace.safeParse({ node: 'alder', volid }).success).toBe(false)
  },
)

test('a long prune deletes the oldest 200, oldest first, and says that more are left', async () => {
  const files = Array.from({ length: 202 }, (_, age) => backup(19, { volid: archive.replace('2026', `${2300 - age}`) }))
  const volids = files.map(({ volid }) => volid)
  const prune = { input: { node: 'alder', storage: 'nas', 'keep-last': 1 }, files, 'backup.toPrune': volids.slice(1) }
  expect(await plannedCalls('backup-prune', prune)).toEqual(
    volids
      .slice(2)
      .toReversed()
      .map((volid) => `DELETE /nodes/alder/storage/nas/content/${volid}`),
  )
  expect((await planIn('backup-prune', prune)).plan.checks.map(({ says }) => says)).toContainEqual({
    key: 'prune.left',
    params: { count: 1 },
  })
})
