import { expect, test } from 'vitest'
import { now, subjectsOf } from '../../testing/inputs.ts'
import { journalEvent, journalInputs } from '../../testing/journal.ts'
import { nfsServerSilent } from './nfs-server-silent.ts'

test('is reported for half an hour after the last message', () => {
  const after = (seconds: number) =>
    subjectsOf(
      nfsServerSilent,
      journalInputs([journalEvent('nfs: server nas not responding, timed out', { at: now - seconds })]),
    )
  expect(after(60)).toEqual(['node/alder/nfs'])
  expect(after(1800)).toEqual([])
})
