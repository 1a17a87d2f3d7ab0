import { expect, test } from 'vitest'
import { guestFixRunFor } from './fixes.ts'

const offered = new Set(['guest-rescue'] as const)

test('a guide leads to the run that does it', () => {
  expect(guestFixRunFor('end-waiting-shutdown', 101, offered)).toMatchObject({
    act: 'rescue',
    runbook: 'guest-rescue',
    input: { vmid: 101, after: 'off' },
  })
  expect(guestFixRunFor('restore-quorum', 101, offered)).toBeNull()
  expect(guestFixRunFor('end-waiting-shutdown', 101, new Set())).toBeNull()
})
