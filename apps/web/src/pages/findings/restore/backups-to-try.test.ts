import { expect, test } from 'vitest'
import { backupsToTry } from './backups-to-try.ts'

test('after a failed restore the other backups are offered first, the newest before all', () => {
  const all = [1, 3, 2].map((ctime) => ({ volid: `nas:${ctime}`, ctime }))
  expect(backupsToTry(all, 'nas:3').map(({ volid, hasFailed }) => [volid, hasFailed])).toEqual([
    ['nas:2', false],
    ['nas:1', false],
    ['nas:3', true],
  ])
})
