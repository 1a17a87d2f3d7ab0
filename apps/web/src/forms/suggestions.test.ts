import type { NodeRow, StorageRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import * as z from 'zod'
import { node, storage } from '../../../../packages/runbooks/src/form/fields.ts'
import { formOf } from '../../../../packages/runbooks/src/form/form.ts'
import type { FormClusterData } from './form-context.ts'
import { computeFieldSuggestions } from './use-run-form.ts'

const form = formOf({
  id: 'toy' as never,
  form: { title: 'config.title' },
  input: z.object({
    node: node({ suggest: ({ nodes }) => nodes[0]?.name ?? null }),
    storage: storage({ suggest: ({ typed }) => (typed['node'] === 'pve2' ? 'fast-2' : 'fast-1') }),
    spare: storage({ suggest: ({ typed }) => (typed['storage'] === 'fast-2' ? 'slow-2' : 'slow-1') }),
  }),
})

// Suggestions read only these fields of the rows.
const nodes = [{ name: 'pve2', state: 'online', maintenance: false }] as NodeRow[]
const storages = ['fast-1', 'fast-2', 'slow-1', 'slow-2'].map((name) => ({
  storage: name,
  state: 'available',
})) as StorageRow[]
const known = { nodes, storages, guests: [], config: null, inside: null } as unknown as FormClusterData

const suggested = (typed: Record<string, string>, ...written: string[]) => {
  if (!form) throw new Error('the toy has no form')
  const all = computeFieldSuggestions({ form, typed, known, written: new Set(written), before: new Map() })
  return Object.fromEntries([...all].map(([name, { value }]) => [name, value]))
}

test('suggestions that depend on each other arrive together', () => {
  const empty = { spare: '', node: '', storage: '' }
  expect(suggested(empty)).toEqual({ node: 'pve2', storage: 'fast-2', spare: 'slow-2' })
})

test('suggestions follow what the user has chosen, and never replace it', () => {
  expect(suggested({ spare: '', node: 'pve1', storage: '' }, 'node')).toEqual({ storage: 'fast-1', spare: 'slow-1' })
})
