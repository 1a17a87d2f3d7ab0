import { expect, test } from 'vitest'
import { parseZfsDamage, parseZfsDatasets, parseZfsTable } from './zfs-datasets.ts'
import { parseZfsScan } from './zfs-status.ts'

const rows = (...lines: string[]) => lines.map((line) => `${line.replaceAll('|', '\t')}\n`).join('')

test('reads datasets with their reservations, snapshots and holds', () => {
  const output = rows(
    'tank|9000|0|0|5000|0|5000|-|1790000000|/tank',
    'tank/vm-101-disk-0|4000|300|3000|700|4096|20|-|1790000001|-',
    'tank/vm-101-disk-0@daily|300|-|-|-|-|680|1|1790000002|-',
  )
  expect(parseZfsDatasets(output)).toMatchObject([
    { name: 'tank', ownBytes: 5000, hasReservation: false, mountPoint: '/tank', snapshots: [] },
    {
      usedBytes: 4000,
      snapshotBytes: 300,
      reservedBytes: 3000,
      hasReservation: true,
      writtenBytes: 20,
      mountPoint: null,
      snapshots: [{ name: 'daily', bytes: 300, isHeld: true, takenAt: 1_790_000_002 }],
    },
  ])
})

test('leaves out warnings', () => {
  expect(parseZfsDatasets('no datasets available\n')).toEqual([])
})

test('reads the table in a node’s report', () => {
  const table =
    'NAME           USED  AVAIL  REFER  MOUNTPOINT\ntank           1.5G   300M   200M  /tank\ntank/my films    96K   300M    96K  /srv/my films\ntank/vm-101-disk-0  56K   300M    56K  -\n'
  expect(parseZfsTable(table).map(({ name, ownBytes, mountPoint }) => [name, ownBytes, mountPoint])).toEqual([
    ['tank', 200 * 1024 ** 2, '/tank'],
    ['tank/my films', 96 * 1024, '/srv/my films'],
    ['tank/vm-101-disk-0', 56 * 1024, null],
  ])
})

test.each([
  ['/tank/subvol-200-disk-0/srv/vm-300-disk-0', 200, false],
  ['tank/vm-202-disk-0:<0x1>', 202, false],
  ['tank/subvol-200-disk-0@daily:/root/file', 200, true],
  ['/tank/media/me@home.mkv', null, false],
  ['<metadata>:<0x3d>', null, false],
])('damage at %s belongs to guest %s', (path, vmid, isInSnapshot) => {
  const output = `  pool: tank\n\nerrors: Permanent errors have been detected in the following files:\n\n        ${path}\n`
  expect(parseZfsDamage(output)).toEqual([{ path, vmid, isInSnapshot }])
})

test.each([
  ['scrub repaired 3M in 00:00:08 with 0 errors on Thu Dec 31 20:35:13 2026', 3 * 1024 ** 2],
  ['scrub repaired 0B in 00:00:13 with 1 errors on Thu Dec 31 20:45:03 2026', 0],
  ['scrub in progress since Thu Dec 31 20:45:03 2026 1G / 2G scanned 1.50K repaired, 50.00% done', 1536],
  ['resilvered 1T in 01:00:00 with 0 errors', null],
])('"%s" has repaired %s bytes', (scan, repairedBytes) => {
  expect(parseZfsScan(scan)).toMatchObject({ repairedBytes })
})

test('no damage to a listing makes a parser throw, or yields NaN', () => {
  const samples = [
    rows('tank/a|4000|300|3000|700|4096|20|-|1|/tank/a', 'tank/a@b|300|-|-|-|-|680|1|2|-'),
    'tank/a   1.5G   300M   200M  /tank/a\n',
    'errors: Permanent errors have been detected in the following files:\n\n /tank/subvol-200-disk-0/a\n',
  ]
  for (const text of samples)
    for (let at = 0; at < text.length; at++)
      for (const noise of ['', '\t', '\n', '@', '-', '9'.repeat(400), '\u202e']) {
        const damaged = text.slice(0, at) + noise + text.slice(at + 1)
        const parsed = [parseZfsDatasets, parseZfsTable, parseZfsDamage].map((parse) => parse(damaged))
        const numbers: number[] = []
        JSON.stringify(parsed, (_, value) => (typeof value === 'number' && numbers.push(value), value))
        expect(numbers.filter((value) => !Number.isFinite(value))).toEqual([])
      }
})
