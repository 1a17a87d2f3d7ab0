import { expect, test } from 'vitest'
import { createLog } from './log.ts'

test('credentials are left out of the log, also in nested objects and errors', () => {
  let line = ''
  const fields = Object.fromEntries(['password', 'ticket', 'token', 'secret', 'otp'].map((name) => [name, 'hunter2']))
  const secrets = { ...fields, headers: { authorization: 'hunter2', cookie: 'hunter2' } }
  const err = Object.assign(new Error('refused'), { body: 'hunter2' })
  createLog('info', { write: (text) => void (line = text) }).info({ ...secrets, request: secrets, err })
  expect(line).toContain('refused')
  expect(line).not.toContain('hunter2')
})
