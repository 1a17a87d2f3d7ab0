import type { GuestAgentStatus, NodeDisk, InputReading } from '@steward/diagnostics'
import { usableCapacityOf } from '@steward/pve-format'
import type { Temperature } from '@steward/runbooks'
import type { ClusterState } from '@steward/cluster-state'
import { isStorageMeasured } from '@steward/verdicts'
import { historyKeyOf, type HistoryMeasurement } from '../../data/store/tables/history.ts'
import { storageHistoryId } from './track-objects.ts'

type Moment = { at: number; step: number }
type Since = { since: number; step: number }
type Reads<Value> = ReadonlyMap<string, InputReading<Value>>

export function measureStorageUsage({ storages }: ClusterState, { at, step }: Moment): HistoryMeasurement[] {
  const byId = new Map([...storages.values()].map((row) => [storageHistoryId(row), row]))
  return [...byId].flatMap(([id, row]) =>
    row.used === null || !isStorageMeasured(row)
      ? []
      : [
          {
            key: historyKeyOf('storage', id),
            unit: 'used',
            name: '',
            step,
            at,
            value: row.used,
            max: usableCapacityOf(row),
          },
        ],
  )
}

/** PVE itself reports a container's root disk. */
export function measureContainerDisks({ guests }: ClusterState, { at, step }: Moment): HistoryMeasurement[] {
  return [...guests.values()].flatMap(({ id, kind, state, unknown, diskUsed, diskMax }) =>
    kind !== 'lxc' || state !== 'running' || unknown !== null || diskUsed === null
      ? []
      : [{ key: historyKeyOf('guest', id), unit: 'used', name: '/', step, at, value: diskUsed, max: diskMax }],
  )
}

export function measureGuestFileSystems(agents: Reads<GuestAgentStatus>, { since, step }: Since): HistoryMeasurement[] {
  return newerThan(agents, since).flatMap(([id, { value, readAt: at }]) =>
    (value.fileSystems ?? []).map(({ mount, used, max }) => ({
      key: historyKeyOf('guest', id),
      unit: 'used',
      name: mount,
      step,
      at,
      value: used,
      max,
    })),
  )
}

export function measureDiskTemperatures(
  disks: Reads<readonly (NodeDisk & { celsius?: number | null })[]>,
  { since, step }: Since,
): HistoryMeasurement[] {
  return newerThan(disks, since).flatMap(([node, { value, readAt: at }]) =>
    value.flatMap(({ devpath, model, serial, celsius }) => {
      // The path may change with the next boot.
      const name = [model, serial].filter(Boolean).join(' ') || devpath
      return typeof celsius === 'number'
        ? [{ key: historyKeyOf('node', node), unit: 'celsius' as const, name, step, at, value: celsius, max: null }]
        : []
    }),
  )
}

const newerThan = <Value>(reads: Reads<Value>, since: number) => [...reads].filter(([, { readAt }]) => readAt > since)

/** Matches the sensors for a whole processor. Per-core sensors add nothing. */
const whole = /^(Package id \d+|Tctl|Tdie|Composite|CPU.*)$/
/** Sensor chips of disks, which PVE's SMART values already cover. */
const disks = new Set(['nvme', 'drivetemp'])

export function selectTemperatureSensors(reported: readonly Temperature[]): { name: string; celsius: number }[] {
  const chips = Map.groupBy(
    reported.filter(({ chip }) => !disks.has(chip)),
    ({ chip }) => chip,
  )
  return [...chips].flatMap(([chip, sensors]) => {
    const main = sensors.filter(({ label }) => label !== null && whole.test(label))
    return (main.length > 0 ? main : sensors.slice(0, 1)).map(({ label, celsius }) => ({
      name: [chip, label].filter(Boolean).join(' '),
      celsius,
    }))
  })
}
