import { expect, test } from 'vitest'
import type { TileReport } from '../../helpers/tile-reports.ts'
import { inputsOf, paramsOf, subjectsOf, testReading } from '../../testing/inputs.ts'
import { boardTileReported } from './board-tile-reported.ts'

const report: TileReport = {
  id: 'a',
  at: 1,
  tileName: 'Films',
  deviceName: 'Kitchen',
  complaint: 'slow',
  vmid: '100',
  diagnosis: 'complete',
  cause: null,
  end: null,
}
const facts = (more: Partial<TileReport> = {}) => ({ tileReports: testReading([{ ...report, ...more }]) })

test('a report is a problem once it is diagnosed', () => {
  expect(subjectsOf(boardTileReported, facts({ diagnosis: 'running' }))).toEqual([])
  expect(subjectsOf(boardTileReported, facts())).toEqual(['guest/100/a'])
  expect(subjectsOf(boardTileReported, facts({ vmid: null }))).toEqual(['steward/boards/a'])
})

test.each([
  ['complete', 'no cause was found'],
  ['incomplete', 'the cause could not be checked'],
] as const)('without a cause, a diagnosis that is %s says: %s', (diagnosis, because) => {
  expect(paramsOf(boardTileReported, facts({ diagnosis }))).toMatchObject({ because })
})

test.each([
  [true, 'repaired'],
  [false, 'obsolete'],
])('a report that ends with isFixed %s is %s', (isFixed, absence) => {
  const given = facts({ end: { at: 2, isFixed } })
  expect(subjectsOf(boardTileReported, given)).toEqual([])
  expect(boardTileReported.whenAbsent?.({ subject: { kind: 'guest', id: '100/a' }, inputs: inputsOf(given) })).toBe(
    absence,
  )
})
