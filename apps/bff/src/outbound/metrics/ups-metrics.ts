import type { UpsStatus } from '@steward/contracts'
import type { Metric } from './text-format.ts'

const gauge = (name: string, help: string, value: number | null | undefined): Metric => ({
  name,
  help,
  samples: [[{}, value ?? null]],
})
const ratioOf = (percent: number | null | undefined): number | null =>
  typeof percent === 'number' ? percent / 100 : null

/** Absent without a UPS, and each value while the UPS does not report it. */
export function upsMetrics(ups: UpsStatus | undefined): Metric[] {
  if (!ups) return []
  const { reading, failure } = ups
  return [
    gauge('steward_ups_up', 'Whether the UPS can be read', reading ? 1 : failure && 0),
    gauge(
      'steward_ups_on_battery',
      'Whether the mains power has failed',
      reading && Number(reading.source === 'battery'),
    ),
    gauge('steward_ups_charge_ratio', 'Charge of the battery', ratioOf(reading?.chargePercent)),
    gauge('steward_ups_load_ratio', 'Load of the UPS', ratioOf(reading?.loadPercent)),
    gauge('steward_ups_runtime_seconds', 'Runtime on battery, as the UPS estimates it', reading?.runtimeSec),
  ]
}
