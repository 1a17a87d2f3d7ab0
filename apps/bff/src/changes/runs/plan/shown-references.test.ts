import { expect, test } from 'vitest'
import { createShownReferences } from './shown-references.ts'

test.each([
  ['a confirmation that follows at once', {}, 1],
  ['another plan', { isConfirmation: false }, 2],
  ['a late confirmation', { at: 20_000 }, 2],
  ['another user', { owner: 'mia' }, 2],
  ['another VMID', { vmid: 102 }, 2],
])('with %s %j, the references are read %i times', async (_, given, expected) => {
  const { owner, vmid, at, isConfirmation } = { owner: 'lena', vmid: 101, at: 19_000, isConfirmation: true, ...given }
  let [now, reads] = [0, 0]
  const cacheOf = createShownReferences({ monotonic: () => now })
  const read = async () => ((reads += 1), { found: [], isComplete: true })
  await cacheOf('lena', false)([101], read)
  now = at
  await cacheOf(owner, isConfirmation)([vmid], read)
  expect(reads).toBe(expected)
})
