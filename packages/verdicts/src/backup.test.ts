import { expect, test } from 'vitest'
import { backupVerdict } from './backup.ts'

test.each([
  [{}, 'unverified', null, true],
  [{ verified: 'ok' }, 'verified', null, true],
  [{ verified: 'failed' }, 'damaged', 'verification', false],
  [{ verification: { state: 'failed' } }, 'damaged', 'verification', false],
  [{ verified: 'ok', failedRestoreTest: true }, 'damaged', 'restore-test', false],
  [{ verified: 'ok', isOfFormerGuest: true }, 'verified', null, false],
  [{ isUnfinished: true }, 'unfinished', null, false],
  [{ verified: 'ok', missingKey: 'aa:bb' }, 'other-key', null, false],
  [{ verified: 'failed', missingKey: 'aa:bb' }, 'damaged', 'verification', false],
] as const)('a backup with %j is %s', (backup, state, reason, isGood) => {
  expect(backupVerdict(backup)).toMatchObject({ state, reason, isGood })
})
