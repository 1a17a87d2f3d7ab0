import { expect, test } from 'vitest'
import { z } from 'zod'
import { nearestName } from './nearest-name.ts'
import { unknownFieldError } from './unknown-fields.ts'

test('unknown fields are found in lists, records, unions and optional objects', () => {
  const item = z.object({ a: z.number() })
  const schema = z.object({
    list: z.array(item).readonly().default([]),
    record: z.record(z.string(), item),
    union: z.union([z.string(), item]).nullable().optional(),
    kinds: z.discriminatedUnion('a', [z.object({ a: z.literal(0) }), z.object({ a: z.literal(1), c: z.number() })]),
    strict: z.strictObject(item.shape),
    loose: z.looseObject({}),
  })
  const sent = { a: 1, b: 2 }
  const value = { list: [sent], record: { x: sent }, union: sent, kinds: sent, strict: sent, loose: sent }
  expect(Object.keys(unknownFieldError(schema, value)?.fields ?? {})).toEqual([
    'list.0.b',
    'record.x.b',
    'union.b',
    'kinds.b',
    'strict.b',
  ])
})

test('a misspelt name that no option of a union has is compared with those of all', () => {
  const guests = z.union([z.object({ tag: z.string() }), z.object({ vmids: z.array(z.int()) })])
  expect(unknownFieldError(guests, { vmid: [101] })?.reason?.params).toEqual({ name: 'vmid', nearest: 'vmids' })
  expect(unknownFieldError(guests, { vmids: 'all' })).toBeNull()
})

test('the error names at most 20 fields, and no value', () => {
  const sent = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`x${index}`, 'secret']))
  const { reason, fields } = unknownFieldError(z.object({}), { constructor: 1, ...sent }) ?? expect.fail()
  expect(reason).toEqual({ key: 'field-unexpected', params: { name: 'constructor' } })
  expect(Object.keys(fields ?? {})).toHaveLength(20)
  expect(JSON.stringify(fields)).not.toContain('secret')
})

const validNames = ['vmids', 'node', 'keep-last', 'keep-daily', 'description', 'memory', 'key']

test.each([
  ['VM_IDs', 'vmids'],
  ['vmid', 'vmids'],
  ['guests', 'vmids'],
  ['daily', 'keep-daily'],
  ['keepLast', 'keep-last'],
  ['descripton', 'description'],
  ['vmstate', 'memory'],
  ['encryption-key', 'key'],
])('the nearest name to %s is %s', (name, nearest) => {
  expect(nearestName(name, validNames)).toBe(nearest)
})
