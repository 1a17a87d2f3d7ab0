import type { RunImpact } from '@steward/contracts'
import { expect, test } from 'vitest'
import { loadRunStrings, loadStartupStrings } from '../../messages/load-strings.ts'
import { impactLines } from './impact-lines.ts'

const t = await loadStartupStrings('en')
await loadRunStrings('en')
const web = { how: 'off', name: 'web', vmid: 101 } as const

test.for<[Partial<RunImpact>, string[]]>([
  [{ data: 'unsaved-work', affected: [web] }, ['Unsaved data in web is lost', 'web is off afterwards']],
  [{ data: 'unsaved-work', affected: [{ how: 'node-down', name: 'alder' }] }, ['Node alder goes offline']],
  [{ data: 'lost', affected: [{ ...web, how: 'removed' }] }, ['web is deleted permanently']],
  [{ data: 'lost' }, ['Data is lost permanently']],
  [{ data: 'settings', downtime: 'maybe' }, []],
])('the impact %o', ([impact, lines]) => {
  expect(impactLines(t, { downtime: 'none', data: 'none', says: null, ...impact })).toEqual(lines)
})
