import { runbooks } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { outageRunbookIds } from '../outages/changes.ts'
import { areas } from './areas/index.ts'
import { exemptRunbooks } from './exempt-runbooks.ts'
import { offeredRunbookIds } from './offers.ts'

const tried = new Set([
  ...offeredRunbookIds,
  ...outageRunbookIds,
  ...Object.values(areas).flatMap(({ inputs }) => Object.keys(inputs)),
  // See rebuild.slow.test.ts.
  'node-rebuild',
])
const exempt: string[] = Object.values(exemptRunbooks).flat()

test('every runbook is in a property test, or in exempt-runbooks.ts with a reason', () => {
  expect(runbooks.map(({ id }) => id).filter((id) => !tried.has(id) && !exempt.includes(id))).toEqual([])
})

test('no exemption is left over', () => {
  expect(exempt.filter((id, at) => tried.has(id) || exempt.indexOf(id) !== at)).toEqual([])
})
