import { expect, test } from 'vitest'
import { subjectsOf, testReading } from '../../testing/inputs.ts'
import { stewardUpdateUnfinished } from './steward-update-unfinished.ts'

test('all that an update has left is one problem', () => {
  const subjects = (updateTasks: string[]) =>
    subjectsOf(stewardUpdateUnfinished, {
      unfinishedSetup: testReading({ updateTasks, sshNodes: { install: ['cedar'], remove: [], outdated: [] } }),
    })
  expect(subjects([])).toEqual([])
  expect(subjects(['ssh-script', 'schedules'])).toEqual(['steward/update'])
})
