import * as z from 'zod'
import { expect, test } from 'vitest'
import { fieldOf, secret, TypedSecret } from './fields.ts'

const Input = z.object({ password: secret({ min: 5 }) })

test('a typed secret does not appear in any output or stored text', () => {
  const input = Input.parse({ password: 'correct horse' })
  expect(JSON.stringify([input, Object.entries(input.password)])).not.toContain('horse')
  expect(input.password instanceof TypedSecret && input.password.text()).toBe('correct horse')
})

test('a saved secret is accepted as it is, and a wrong one is refused without being shown', () => {
  const kept = { secret: 'password', id: 'a'.repeat(22) }
  expect(Input.parse({ password: kept })).toEqual({ password: kept })
  const refused = Input.safeParse({ password: 'hors' })
  expect(refused.success).toBe(false)
  expect(JSON.stringify(refused.error)).not.toContain('hors')
})

test('a form detects that it is one', () => {
  expect(fieldOf(Input.shape.password.optional())).toMatchObject({ kind: 'secret' })
})
