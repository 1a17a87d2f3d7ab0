import { describe, expect, it } from 'vitest'
import { callTable, params as described } from '../../pve-simulator/src/generated/call-table.ts'
import { pveCalls } from '@steward/pve-format/api'
import { pathParams } from './form.ts'

const jsonTypes: Record<string, readonly string[]> = {
  string: ['string'],
  secret: ['string'],
  list: ['string'],
  urlencoded: ['string'],
  integer: ['integer'],
  number: ['number', 'integer'],
  boolean: ['boolean'],
  array: ['array'],
}

/** The simulator's table of calls is made from PVE's schema. */
describe("PVE's own description of its API", () => {
  it.each(Object.entries(pveCalls))('%s exists with its parameters', (_, { method, path, params }) => {
    const row = callTable[`${method} ${path}`]
    expect(row, `${method} ${path}`).toBeDefined()
    const properties = Object.entries(row?.params ?? {}).map(
      ([name, at]) => [name, typeof at === 'number' ? described[at] : at] as const,
    )
    const names = properties.map(([name]) => name)
    expect(names).toEqual(expect.arrayContaining(pathParams(path)))
    for (const [name, kind] of Object.entries(params)) {
      const property = new Map(properties).get(name)
      expect(property, name).toBeDefined()
      const choices: unknown = typeof kind === 'string' ? null : 'maybe' in kind ? kind.maybe : kind
      if (choices !== null) expect(property?.enum ?? [], name).toEqual(expect.arrayContaining(choices as string[]))
      if (typeof kind === 'string') expect(jsonTypes[kind.replace('?', '')], name).toContain(property?.type)
    }
    const demanded = properties.flatMap(([name, property]) =>
      property?.optional === true || pathParams(path).includes(name) ? [] : [name],
    )
    const required = Object.entries(params).flatMap(([name, kind]) => {
      const isOptional = typeof kind === 'string' ? kind.endsWith('?') : 'maybe' in kind
      return isOptional ? [] : [name]
    })
    expect(required).toEqual(expect.arrayContaining(demanded))
  })
})
