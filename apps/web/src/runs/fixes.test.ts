import { expect, test } from 'vitest'
import { fixFor } from './fixes.ts'

const offered = new Set(['guest-rescue'] as const)

test('a guide leads to the run that does it', () => {
  expect(fixFor('end-waiting-shutdown', 101, offered)).toMatchObject({
    act: 'rescue',
    runbook: 'guest-rescue',
    input: { vmid: 101, after: 'off' },
  })
  expect(fixFor('restore-quorum', 101, offered)).toBeNull()
  expect(fixFor('end-waiting-shutdown', 101, new Set())).toBeNull()
})
