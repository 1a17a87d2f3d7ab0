import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { expect } from 'vitest'
import type { RunMessageKey } from '../say.ts'

/** Asserts that exactly one of the messages has the key, or with null that there are none. */
export function expectReason(messages: readonly TranslatableMessage[], key: RunMessageKey | null): void {
  const keys = messages.map((message) => message.key)
  if (key === null) return expect(keys).toEqual([])
  const matches = messages.filter((message) => message.key === key)
  // With two matches, either check could be deleted unnoticed.
  expect(matches.length, `${key} in [${keys.join(', ')}]`).toBe(1)
  // Records the source of the message for tools/testing/check-coverage.ts.
  for (const message of matches) Reflect.get(message, Symbol.for('steward.asserted'))?.()
}

/** Asserts that a check blocks with this message, or with null that none blocks. */
export function expectBlock(checks: readonly RunCheck[], key: RunMessageKey | null): void {
  const reasons = checks.flatMap(({ level, says }) => (level === 'block' ? [says] : []))
  expectReason(reasons, key)
}
