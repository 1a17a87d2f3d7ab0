import { expect, test } from 'vitest'
import { createReadOnlyAccessCode, createSetupGate } from './setup-gate.ts'

test('the code and key of a finished setup are refused, also when setup opens again', () => {
  let isDone = false
  const gate = createSetupGate(
    () => isDone,
    () => {},
  )
  const code = gate.code() ?? ''
  const key = gate.unlock(code)
  expect([key, 'other', undefined].map((given) => gate.isOpenFor(given))).toEqual([true, false, false])
  isDone = true
  expect(gate.isOpenFor(key)).toBe(false)
  expect(() => gate.unlock(code)).toThrow('already set up')
  isDone = false
  gate.reopen()
  expect(gate.isOpenFor(key)).toBe(false)
  expect(() => gate.unlock(code)).toThrow('not the code')
})

test('a read-only access code works once', () => {
  const access = createReadOnlyAccessCode(() => {})
  const code = access.current()
  access.use(code)
  expect(() => access.use(code)).toThrow('not the code')
})
