import { expect, test, vi } from 'vitest'
import { archive, backup } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { planIn, plannedCalls, testChecks, testGuard } from '../testing/tables.ts'

testChecks('backup-delete', { input: { node: 'alder', volid: archive } }, [
  ['only another backup exists', { files: [backup(18)] }, 'backup-file.not-found'],
  ['the backup is protected', { files: [backup(19, { protected: true })] }, 'backup-file.protected'],
])

testGuard('backup-note', 'update', { input: { node: 'alder', volid: archive, notes: 'new' }, 'backup.notes': 'old' }, [
  ['the notes are edited', { 'backup.notes': 'other' }, 'put-back.changed'],
])

const damaged = (day: number) => backup(day, { fault: 'damaged' })

const oldest = backup(17)

const prune: Situation = {
  input: { node: 'alder', storage: 'nas', 'keep-last': 2 },
  files: [backup(19), backup(18), oldest],
  'backup.toPrune': [oldest.volid],
}
const ofOtherGuest = backup(19, { vmid: 102 })

testChecks('backup-prune', prune, [
  ['the storage is inactive', { nas: { active: false } }, 'backup.inactive'],
  ['the storage takes no backups', { nas: { content: ['images'] } }, 'backup.inactive'],
  ['the rules keep everything', { 'backup.toPrune': [] }, 'prune.nothing'],
  ['the expired backup is protected', { files: [backup(19), { ...oldest, protected: true }] }, 'prune.nothing'],
  [
    'the expired backup is of a former guest',
    { files: [backup(19), { ...oldest, former: 'same-type' }] },
    'prune.nothing',
  ],
  ['only another guest is chosen', { input: { vmids: [102] } }, 'prune.nothing'],
  ['only damaged backups would stay', { files: [damaged(19), damaged(18), oldest] }, 'prune.only-damaged'],
  ['only another guest keeps an intact one', { files: [ofOtherGuest, damaged(19), oldest] }, 'prune.only-damaged'],
  [
    'one of the deleted backups is the last intact one',
    { files: [damaged(19), damaged(18), oldest], 'backup.toPrune': [backup(18).volid, oldest.volid] },
    'prune.only-damaged',
  ],
  [
    'only an unfinished backup would stay',
    { files: [backup(19, { fault: 'unfinished' }), oldest] },
    'prune.only-damaged',
  ],
  [
    'only one with another key would stay',
    { files: [backup(19, { fault: 'other-key' }), oldest] },
    'prune.only-damaged',
  ],
  [
    'the only intact one needs another key',
    { files: [damaged(19), backup(17, { fault: 'other-key' })] },
    'prune.only-damaged',
  ],
  ['one intact backup stays', { files: [damaged(19), backup(18), oldest] }, null],
  ['the deleted backup is damaged too', { files: [damaged(19), damaged(17)] }, null],
])

testGuard('backup-prune', 'delete-101-1', prune, [
  ['one of the backups to keep is deleted', { files: [backup(19), oldest] }, 'prune.kept-gone'],
  ['all backups to keep fail verification', { files: [damaged(19), damaged(18), oldest] }, 'prune.only-damaged'],
  ['one of them fails verification', { files: [damaged(19), backup(18), oldest] }, null],
  ['the backup to delete fails too', { files: [damaged(19), damaged(18), damaged(17)] }, null],
])

const former = backup(17, { former: 'same-type' })

testChecks('backup-protect-former', { input: { vmid: 101 }, files: [backup(19), former] }, [
  ['all backups are the guest’s own', { files: [backup(19)] }, 'former.none'],
  ['the former guest’s backup is protected', { files: [{ ...former, protected: true }] }, 'former.none'],
])

test('PVE is asked with every rule, and only the backups that it names are deleted', async () => {
  const toPrune = vi.fn((_place: unknown, _rules: string) => [oldest.volid])
  const input = {
    ...prune.input,
    'keep-last': 1,
    'keep-hourly': 2,
    'keep-daily': 3,
    'keep-weekly': 4,
    'keep-monthly': 5,
    'keep-yearly': 6,
  }
  expect(await plannedCalls('backup-prune', { ...prune, input, 'backup.toPrune': toPrune })).toEqual([
    `DELETE /nodes/alder/storage/nas/content/${oldest.volid}`,
  ])
  expect(toPrune.mock.lastCall?.[1].split(',').toSorted()).toEqual([
    'keep-daily=3',
    'keep-hourly=2',
    'keep-last=1',
    'keep-monthly=5',
    'keep-weekly=4',
    'keep-yearly=6',
  ])
})

test.each([
  [{ 'keep-last': 0 }, 'keep-last'],
  [{ which: 'some' }, 'vmids'],
])('pruning with %j is refused at the field %s', async (input, field) => {
  await expect(planIn('backup-prune', { ...prune, input: { ...prune.input, ...input } })).rejects.toMatchObject({
    issues: [{ path: [field] }],
  })
})

test('the plan of a prune names each backup that it deletes', async () => {
  expect(JSON.stringify((await planIn('backup-prune', prune)).plan.checks)).toContain('2026-12-17')
})
