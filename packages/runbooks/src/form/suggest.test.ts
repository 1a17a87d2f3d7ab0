import type { NodeRow, StorageRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import * as z from 'zod'
import type { FormContext, FieldValue } from './field-types.ts'
import { node, storage } from './fields.ts'
import { formOf, updateSuggestions, type Suggestion } from './form.ts'
import { bestNode, bestStorage, fieldValueOf } from './suggest.ts'

const gib = 1024 ** 3

// The form only uses these fields of the rows.
const nodeRow = (name: string, free: number) =>
  ({ name, state: 'online', maintenance: false, memory: 64 * gib - free, memoryMax: 64 * gib }) as NodeRow
const storageRow = (name: string, on: string, free: number) =>
  ({
    storage: name,
    node: on,
    state: 'available',
    shared: false,
    content: ['images'],
    used: 100 * gib - free,
    max: 100 * gib,
  }) as StorageRow

const about = (rows: Partial<FormContext>): FormContext => ({
  typed: {},
  guests: [],
  nodes: [],
  storages: [],
  guest: null,
  config: null,
  inside: null,
  ...rows,
})

test('of two storages with the same free space, the first by name is suggested, whatever their order in the list', () => {
  const nodes = [nodeRow('pve2', 8 * gib), nodeRow('pve1', 8 * gib)]
  const storages = [storageRow('tank', 'pve1', 50 * gib), storageRow('data', 'pve1', 50 * gib)]
  for (const turned of [false, true]) {
    const known = about(turned ? { nodes: nodes.toReversed(), storages: storages.toReversed() } : { nodes, storages })
    expect([bestNode(known), bestStorage(known, 'pve1', 'images')]).toEqual(['pve1', 'data'])
  }
})

test('a suggestion is kept while free space changes, and follows the choices before it', () => {
  const form = formOf({
    id: 'toy' as never,
    form: { title: 'config.title' },
    input: z.object({
      node: node({ suggest: bestNode }),
      storage: storage({ suggest: (now) => bestStorage(now, fieldValueOf(now, 'node'), 'images') }),
    }),
  })
  if (!form) throw new Error('the toy has no form')
  let typed: Record<string, FieldValue> = {}
  let before: ReadonlyMap<string, Suggestion> = new Map()
  const written = new Set<string>()
  const shows = (rows: Partial<FormContext>) => {
    // As on the page: later fields depend on earlier suggestions.
    for (let round = 0; round < 2; round += 1) {
      before = updateSuggestions(form, about({ ...rows, typed }), { written, before })
      typed = { ...typed, ...Object.fromEntries([...before].map(([name, { value }]) => [name, value])) }
    }
    return typed
  }
  const rows = (first: number, second: number) => ({
    nodes: [nodeRow('pve1', first * gib), nodeRow('pve2', second * gib)],
    storages: ['pve1', 'pve2'].flatMap((on) => [
      storageRow('data', on, first * gib),
      storageRow('tank', on, second * gib),
    ]),
  })
  expect(shows(rows(9, 8))).toEqual({ node: 'pve1', storage: 'data' })
  expect(shows(rows(8, 9))).toEqual({ node: 'pve1', storage: 'data' })
  written.add('node')
  typed = { ...typed, node: 'pve2' }
  expect(shows(rows(8, 9))).toEqual({ node: 'pve2', storage: 'tank' })
  // A storage that no longer exists is not suggested.
  const { nodes, storages } = rows(8, 9)
  expect(shows({ nodes, storages: storages.filter((row) => row.storage !== 'tank') })).toMatchObject({
    storage: 'data',
  })
})

test('a storage that hangs and a node that is shutting down are not suggested, although PVE lists them as fine', () => {
  const fault = { reason: 'hangs', since: 1, error: null } as const
  const context = about({
    nodes: [{ ...nodeRow('ash', 60 * gib), shutdownAt: 1 }, nodeRow('beech', gib)],
    storages: [{ ...storageRow('large', 'ash', 90 * gib), fault }, storageRow('small', 'ash', gib)],
  })
  expect([bestNode(context), bestStorage(context, 'ash', 'images')]).toEqual(['beech', 'small'])
})

test('a storage that has ISO images is suggested before a larger empty one', () => {
  const storages = ['large', 'small'].map((id, index) => ({
    ...storageRow(id, 'ash', (9 - index) * gib),
    id,
    content: ['iso'],
  }))
  const input = z.object({ source: storage({ suggest: (now) => bestStorage(now, 'ash', 'iso') }) })
  const form = formOf({ id: 'toy' as never, form: { title: 'config.title' }, input })
  if (!form) throw new Error('the toy has no form')
  const suggest = (withFiles: string[], before = new Map<string, Suggestion>()) =>
    updateSuggestions(form, about({ storages, withFiles }), { written: new Set(), before })
  const whileLoading = suggest([])
  expect(whileLoading.get('source')?.value).toBe('large')
  expect(suggest(['small'], whileLoading).get('source')?.value).toBe('small')
})
