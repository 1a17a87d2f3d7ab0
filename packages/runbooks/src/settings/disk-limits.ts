import { parseProperty } from '@steward/pve-format'
import type { FormContext } from '../form/field-types.ts'
import { text } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { isVm, type NewLines } from '../guest/config/lines.ts'
import { say } from '../say.ts'

type Measure = 'mbps' | 'iops'
type Direction = '' | '_rd' | '_wr'

function limitIn(about: FormContext, option: string): string {
  const value = parseProperty(about.config?.[fieldValueOf(about, 'disk')] ?? '').options[option] ?? ''
  return Number(value) > 0 ? value : ''
}

const labels = { '': 'total', _rd: 'read', _wr: 'write' } as const

const limit = (measure: Measure, direction: Direction) =>
  text({
    pattern: measure === 'mbps' ? /^(?=.*[1-9])\d{1,6}(\.\d{1,3})?$/ : /^[1-9]\d{0,7}$/,
    rule: say(`setting.${measure}-rule`),
    label: `setting.${measure}-${labels[direction]}`,
    advanced: true,
    clears: true,
    // PVE's own form only has the separate limits.
    shown: (about) => isVm(about) && (direction !== '' || limitIn(about, measure) !== ''),
    suggest: (about) => limitIn(about, measure + direction),
  })
    .nullable()
    .optional()

/** null removes a limit. PVE's `mbps` are MiB/s (qemu-server: src/PVE/QemuServer/Blockdev.pm). */
export const diskLimitShape = {
  mbps: limit('mbps', ''),
  mbpsRead: limit('mbps', '_rd'),
  mbpsWrite: limit('mbps', '_wr'),
  iops: limit('iops', ''),
  iopsRead: limit('iops', '_rd'),
  iopsWrite: limit('iops', '_wr'),
}
type DiskLimits = { [Name in keyof typeof diskLimitShape]?: string | null | undefined }

/** PVE refuses a total limit beside a separate one, so each replaces the other; a separate one wins. */
export function diskLimitOptions(limits: DiskLimits, now: Readonly<Record<string, string>>): NewLines {
  const options = (['mbps', 'iops'] as const).flatMap((measure) => {
    const [read, write] = [limits[`${measure}Read`], limits[`${measure}Write`]]
    const total = read || write ? null : limits[measure]
    return [
      ...withBurst(measure, total, now),
      ...withBurst(`${measure}_rd`, total ? null : read, now),
      ...withBurst(`${measure}_wr`, total ? null : write, now),
    ]
  })
  return Object.fromEntries(options)
}

/** A burst needs its limit, and QEMU refuses one below it. `bps` is an older spelling of `mbps`. */
function withBurst(
  option: string,
  value: string | null | undefined,
  now: Readonly<Record<string, string>>,
): [string, string | null][] {
  if (value === undefined) return []
  const inBytes = option.replace('mbps', 'bps')
  const keepsBurst = value !== null && Number(now[`${option}_max`]) >= Number(value)
  const removed = [inBytes, ...(keepsBurst ? [] : [`${option}_max`, `${inBytes}_max_length`])]
  return [...removed.map((name): [string, null] => [name, null]), [option, value]]
}
