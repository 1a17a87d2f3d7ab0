import { expect, test } from 'vitest'
import { backupLimit, backupsToPrune, localBackupTime, parseBackupName, parseRetentionRules } from './backups.ts'

test('a backup’s name contains its guest, on every type of storage', () => {
  const madeAt = Date.UTC(2026, 11, 20, 14, 5, 9) / 1000
  expect(parseBackupName('nas:backup/vzdump-qemu-101-2026_12_20-14_05_09.vma.zst')).toEqual({
    vmid: 101,
    kind: 'qemu',
    madeAt,
  })
  expect(parseBackupName('local:backup/vzdump-lxc-205-2026_12_20-14_05_09.tar.zst')).toMatchObject({ kind: 'lxc' })
  expect(parseBackupName('pbs:backup/ct/205/2026-12-20T14:05:09Z')).toEqual({ vmid: 205, kind: 'lxc', madeAt })
  expect(parseBackupName('nas:backup/vzdump-qemu-101-before-update.vma.zst')).toMatchObject({ vmid: 101, madeAt: 0 })
  expect(parseBackupName('local:iso/debian.iso')).toBeNull()
})

test.each([
  ['keep-last=3', 3],
  ['keep-daily=7,keep-weekly=4,keep-last=0', 11],
  ['keep-all=1', 0],
  [{ 'keep-last': '2' }, 2],
  [undefined, 0],
])('reads rules in PVE’s format: %j', (rules, limit) => {
  expect(backupLimit(parseRetentionRules(rules))).toBe(limit)
})

const madeOn = (day: number, hour = 2) => ({
  volid: `nas:backup/vzdump-qemu-101-2026_12_${String(day).padStart(2, '0')}-${String(hour).padStart(2, '0')}_00_00.vma.zst`,
  takenAt: Date.UTC(2026, 11, day, hour) / 1000,
  protected: false,
})
const noon = Date.UTC(2026, 11, 23, 12) / 1000
const daysOf = (volids: readonly string[]) => volids.map((volid) => Number(/2026_12_(\d\d)/.exec(volid)?.[1]))

test('the newest backups are kept, including the one that is about to be made', () => {
  const three = [madeOn(22), madeOn(21), madeOn(20)]
  expect(daysOf(backupsToPrune(parseRetentionRules('keep-last=3'), three, noon))).toEqual([20])
  expect(backupsToPrune(parseRetentionRules('keep-last=4'), three, noon)).toEqual([])
  expect(backupsToPrune(parseRetentionRules('keep-all=1'), three, noon)).toEqual([])
})

test('protected and renamed backups are neither deleted nor counted', () => {
  const renamed = { ...madeOn(1), volid: 'nas:backup/vzdump-qemu-101-golden.vma.zst' }
  const suffixed = { ...madeOn(2), volid: madeOn(2).volid.replace('.vma', '-keep.vma') }
  const backups = [madeOn(22), { ...madeOn(21), protected: true }, renamed, suffixed, madeOn(20)]
  expect(daysOf(backupsToPrune(parseRetentionRules('keep-last=2'), backups, noon))).toEqual([20])
})

test('a rule for days keeps the last backup of each day, and one for weeks those of weeks without a kept day', () => {
  const twice = [madeOn(23, 10), madeOn(23, 2), madeOn(22), madeOn(21)]
  // There will be a newer backup today, so both of this morning's are deleted.
  expect(backupsToPrune(parseRetentionRules('keep-daily=2'), twice, noon)).toEqual([
    madeOn(23, 10).volid,
    madeOn(23, 2).volid,
    madeOn(21).volid,
  ])
  // 20 December is a Sunday, so it belongs to the week before.
  const weeks = [madeOn(22), madeOn(21), madeOn(20), madeOn(14), madeOn(13)]
  expect(daysOf(backupsToPrune(parseRetentionRules('keep-daily=1,keep-weekly=1'), weeks, noon))).toEqual([
    22, 21, 14, 13,
  ])
})

const onServer = (time: string) => ({
  volid: `pbs:backup/vm/101/${time}:00Z`,
  takenAt: Date.parse(`${time}Z`) / 1000,
  protected: false,
})

test.each([
  ['Etc/UTC', ['2026-12-22T15:00']],
  ['Asia/Shanghai', ['2026-12-22T17:00']],
  ['America/Los_Angeles', ['2026-12-22T15:00']],
  ['No/Where', ['2026-12-22T15:00']],
])('a Backup Server in %s counts its own days', (timeZone, times) => {
  const backups = ['2026-12-22T17:00', '2026-12-22T15:00'].map(onServer)
  expect(backupsToPrune({ 'keep-daily': 7 }, backups, noon, timeZone)).toEqual(
    times.map((time) => onServer(time).volid),
  )
})

test('two backups with the same local time, as summer time ends, are both among the last', () => {
  const backups = ['2026-10-25T01:30', '2026-10-25T00:30'].map(onServer)
  expect(backupsToPrune({ 'keep-last': 3 }, backups, noon, 'Europe/Berlin')).toEqual([])
})

test('only the names of a Backup Server are converted to local time', () => {
  expect(localBackupTime(onServer('2026-12-23T15:30').volid, 'America/St_Johns')).toBe(noon)
  expect(localBackupTime(madeOn(23, 12).volid, 'America/St_Johns')).toBe(noon)
})
