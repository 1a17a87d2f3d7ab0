import { expect, test } from 'vitest'
import { classifyAbsence } from '../../engine/absence.ts'
import { keyedTestReadings, config, findingsOf, guest, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { storageFilling } from './storage-filling.ts'

const facts = (...rows: ReturnType<typeof storage>[]) => ({ storages: testReading(rows) })
const at = (used: number, more = {}) => storage('alder', 'tank', { used, max: 100, ...more })

test('accepts usage below 85 %', () => {
  expect(subjectsOf(storageFilling, facts(at(84)))).toEqual([])
})

test('is a warning from 85 %, and critical from 95 %', () => {
  expect(findingsOf(storageFilling, facts(at(85)))).toMatchObject([{ severity: 'warning', params: { percent: 85 } }])
  expect(findingsOf(storageFilling, facts(at(95)))).toMatchObject([{ severity: 'critical' }])
})

test('reports a shared storage once', () => {
  const shared = ['birch', 'alder'].map((name) => storage(name, 'nas', { shared: true, used: 90, max: 100 }))
  expect(subjectsOf(storageFilling, facts(...shared))).toEqual(['storage/nas'])
  expect(subjectsOf(storageFilling, facts(...shared.map((row) => ({ ...row, shared: false }))))).toHaveLength(2)
})

test('reports nothing for unknown, zero and negative values', () => {
  expect(subjectsOf(storageFilling, facts(at(99, { state: 'unknown' })))).toEqual([])
  expect(subjectsOf(storageFilling, facts(at(99, { max: 0 }), at(-1), at(99, { max: null })))).toEqual([])
})

test('explains the guests that it has paused, if it is full and their disks are known to be on it', () => {
  const guests = testReading([
    guest(100, { state: 'io-error' }),
    guest(101),
    guest(102, { state: 'io-error', node: 'birch' }),
  ])
  const on = (disk: string) => config({ scsi0: `${disk}:vm-1-disk-0,size=8G` })
  const guestConfigs = keyedTestReadings({ 100: on('tank'), 101: on('tank'), 102: on('tank') })
  const explained = (row: ReturnType<typeof storage>, configs = guestConfigs) =>
    findingsOf(storageFilling, { storages: testReading([row]), guests, guestConfigs: configs })[0]?.explains
  expect(explained(at(100))).toEqual([{ kind: 'guest', id: '100' }])
  expect(explained(at(96))).toEqual([])
  expect(explained(at(100), keyedTestReadings({ 100: on('other') }))).toEqual([])
  expect(explained(at(100, { shared: true }))).toHaveLength(2)
})

test('also works without guests and configurations', () => {
  expect(findingsOf(storageFilling, facts(at(100)))).toMatchObject([{ explains: [] }])
})

test.each([
  [97.6, 98],
  [99.8, 99],
  [100, 100],
])('a usage of %d is reported as %d, as on its meter', (used, percent) => {
  expect(findingsOf(storageFilling, facts(at(used)))).toMatchObject([{ params: { percent } }])
})

test.each([
  [84, 'gone'],
  [76, 'repaired'],
])('after a drop from 86 to %d the problem is %s', (used, absence) => {
  const [finding] = findingsOf(storageFilling, facts(at(86)))
  expect(classifyAbsence(storageFilling, finding!, facts(at(used)) as never)).toBe(absence)
})
