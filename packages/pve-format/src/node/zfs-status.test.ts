import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseZfsScan, parseZfsVdevs } from './zfs-status.ts'

const time = 'Sun Dec  6 02:35:10 2026'
const scans = [
  [`scrub repaired 0B in 02:11:09 with 0 errors on ${time}`, { kind: 'scrub', state: 'finished', errors: 0 }],
  [`resilvered 1.2T in 1 days 02:00:00 with 3 errors on ${time}`, { kind: 'resilver', state: 'finished', errors: 3 }],
  [`resilver in progress since ${time} 1G resilvered, 7.95% done, 01:00:00 to go`, { state: 'running', percent: 7 }],
  [`scrub in progress since ${time} 0B repaired, 104.20% done`, { state: 'running', percent: 100 }],
  [`scrub paused since ${time} scrub started on Sat Dec  5 00:24:01 2026`, { state: 'paused' }],
  [`scrub canceled on ${time}`, { state: 'canceled' }],
] as const

test.each(scans)('reads “%s”', (text, expected) => {
  expect(parseZfsScan(text, 3600)).toMatchObject({ ...expected, at: Date.UTC(2026, 11, 6, 1, 35, 10) / 1000 })
})

test('tells a pool without a scrub from a text that is not understood', () => {
  expect([undefined, 'none requested', 'something new'].map((text) => parseZfsScan(text))).toEqual([
    'never',
    'never',
    null,
  ])
})

test('a missing disk keeps its GUID and its former path', () => {
  const gone = { name: '1234', state: 'UNAVAIL', cksum: 1.2, msg: 'was /dev/sdb1' }
  expect(parseZfsVdevs({ children: [{ name: 'cache', children: [gone] }] })).toMatchObject([
    { role: 'data', slots: [[{ name: '1234', path: '/dev/sdb1', hasErrors: true }]] },
  ])
})

test('a damaged text never gives NaN', async () => {
  const property = fc.property(fc.constantFrom(...scans), fc.nat(80), fc.string(), ([text], at, noise) => {
    expect(Object.values(parseZfsScan(text.slice(0, at) + noise + text.slice(at + 1)) ?? {})).not.toContain(Number.NaN)
  })
  await fc.assert(property, { seed: 1 })
})
