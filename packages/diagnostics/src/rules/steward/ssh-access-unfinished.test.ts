import { expect, test } from 'vitest'
import { subjectsOf, testReading } from '../../testing/inputs.ts'
import { sshAccessUnfinished } from './ssh-access-unfinished.ts'

test('reports the nodes that have missed an installation or a removal', () => {
  const subjects = (install: string[], remove: string[]) =>
    subjectsOf(sshAccessUnfinished, {
      unfinishedSetup: testReading({ updateTasks: [], sshNodes: { install, remove, outdated: ['alder'] } }),
    })
  expect(subjects([], [])).toEqual([])
  expect(subjects(['birch', 'cedar'], [])).toEqual(['steward/ssh-access/install'])
  expect(subjects([], ['cedar'])).toEqual(['steward/ssh-access/remove'])
})
