import type { JsonSchema } from '@steward/contracts/openapi'
import { expect, test } from 'vitest'
import { outlineOf, typeLabel, type NamedSchemas } from './schema-outline.ts'

const ref = (name: string): JsonSchema => ({ $ref: `#/components/schemas/${name}` })
const tagged = (kind: string): JsonSchema => ({ type: 'object', properties: { kind: { const: kind } } })
const named: NamedSchemas = {
  Kind: { type: 'string', enum: ['qemu', 'lxc'] },
  Guest: { type: 'object', properties: { vmid: { type: 'integer' }, name: { type: 'string' } }, required: ['vmid'] },
  Act: { oneOf: [tagged('pve'), tagged('shell')] },
}

test.each<[JsonSchema, string]>([
  [{ anyOf: [ref('Guest'), { type: 'null' }] }, 'Guest | null'],
  [{ type: 'array', items: ref('Kind') }, '("qemu" | "lxc")[]'],
  [{ type: 'object', additionalProperties: { type: ['string', 'number'] } }, 'Record<string, string | number>'],
  [{}, 'any'],
])('%j is labelled %s', (schema, label) => expect(typeLabel(schema, named)).toBe(label))

test('a nullable list of objects expands to the fields of one object', () => {
  const { fields } = outlineOf({ anyOf: [{ type: 'array', items: ref('Guest') }, { type: 'null' }] }, named)
  expect(fields.map(({ name, isRequired }) => [name, isRequired])).toEqual([
    ['vmid', true],
    ['name', false],
  ])
})

test('a union with common fields lists both, and labels each variant by its tag', () => {
  const { fields, variants } = outlineOf({ allOf: [ref('Act'), ref('Guest')] }, named)
  expect(fields).toHaveLength(2)
  expect(variants.map(({ label }) => label)).toEqual(['kind: "pve"', 'kind: "shell"'])
})
