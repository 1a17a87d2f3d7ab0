import { nodeRow } from '@steward/contracts/testing'
import { emptyClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { recordReading } from '../reading-store.ts'
import { roundContext } from '../testing/round-context.ts'
import { smartCountersOf, smartTemperatureOf, isWearoutUnreliable, smartPollTargets, withKnownSmart } from './disks.ts'

test("reads the temperature from smartctl's output for ATA, NVMe and SAS", () => {
  expect(smartTemperatureOf({ attributes: [{ id: '194', raw: '34 (Min/Max 19/52)' }] })).toBe(34)
  expect(smartTemperatureOf({ attributes: [{ id: '190', raw: '31' }] })).toBe(31)
  expect(smartTemperatureOf({ text: 'Critical Warning: 0x00\nTemperature:                        41 Celsius\n' })).toBe(
    41,
  )
  expect(
    smartTemperatureOf({ text: 'Current Drive Temperature:     30 C\nDrive Trip Temperature:        60 C\n' }),
  ).toBe(30)
})

test('a disk without a sensor has no temperature', () => {
  expect(smartTemperatureOf({})).toBeNull()
  expect(smartTemperatureOf({ attributes: [{ id: '194', raw: '0' }] })).toBeNull()
  expect(smartTemperatureOf({ text: 'Temperature:  - Celsius' })).toBeNull()
})

test('a wearout that PVE took from attribute 230 is not believed', () => {
  expect(isWearoutUnreliable({ wearout: 1 }, { attributes: [{ id: '230', value: 1 }] })).toBe(true)
  expect(
    isWearoutUnreliable(
      { wearout: 1 },
      {
        attributes: [
          { id: '233', value: 1 },
          { id: '230', value: 100 },
        ],
      },
    ),
  ).toBe(false)
})

function askedAfter(hours: number, off: readonly string[] = []): string[] {
  const nodes = new Map(['hdd', 'ssd'].map((name) => [name, nodeRow(name)]))
  const context = roundContext(async () => ({}), {
    clusterState: { ...emptyClusterState, nodes },
    nowSec: () => hours * 3600,
    isRuleOff: (rule) => off.includes(rule),
  })
  for (const type of nodes.keys())
    recordReading(context.gathered.inputs.nodeDisks, type, {
      value: [{ devpath: '/dev/sda', type }],
      readAt: 0,
      call: '',
    })
  return smartPollTargets(context).map(({ id }) => id)
}

test('hard disks are woken once a day, and no disk is asked while both rules are off', () => {
  expect(askedAfter(6)).toEqual(['ssd'])
  expect(askedAfter(24, ['disk-worn'])).toEqual(['hdd', 'ssd'])
  expect(askedAfter(24, ['disk-worn', 'disk-health-failed'])).toEqual([])
})

test('a list without SMART values gets the known ones, except for a disk that has been replaced', () => {
  const known = [{ devpath: '/dev/sda', serial: 'A', health: 'FAILED', wearout: 4 }]
  const listed = (serial: string) => [{ devpath: '/dev/sda', serial, health: 'UNKNOWN', wearout: 'N/A' }]
  expect(withKnownSmart(listed('A'), known)).toEqual(known)
  expect(withKnownSmart(listed('B'), known)).toEqual(listed('B'))
})

const attributes = (...rows: string[]) => ({
  attributes: rows.map((row) => row.split('|')).map(([id, name, raw]) => ({ id, name, raw })),
})

test.each([
  [
    attributes(
      '  5|Reallocated_Sector_Ct|3 (0 7)',
      '197|Current_Pending_Sector|8',
      '198|Offline_Uncorrectable|8',
      '  9|Power_On_Hours|120h+05m',
    ),
    11,
    120,
  ],
  [attributes('  5|Reallocate_NAND_Blk_Cnt|0', '197|Current_Pending_ECC_Cnt|1', '198|Host_Reads_GiB|900'), 0, null],
  [{ text: 'Power On Hours:   19,000\nMedia and Data Integrity Errors:    2\n' }, 2, 19_000],
  [{ text: 'Elements in grown defect list: 4' }, 4, null],
  [{}, null, null],
])('counts bad sectors and hours (%#)', (smart, badSectors, powerOnHours) => {
  expect(smartCountersOf(smart)).toEqual({ badSectors, powerOnHours })
})
