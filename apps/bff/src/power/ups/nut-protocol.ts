import type { UpsFailure, UpsGap, UpsReading } from '@steward/contracts'

// NUT's network protocol (docs/net-protocol.txt in its source): lines of words, with quotes and backslash escapes.

export class NutError extends Error {
  readonly reason: UpsFailure
  /** A UPS that is off or bypassed may name no power source. */
  readonly gap: UpsGap | undefined
  constructor(reason: UpsFailure, gap?: UpsGap) {
    super(`the NUT server could not be read: ${reason}`)
    this.reason = reason
    this.gap = gap
  }
}

/** The name goes into a request, so it must not be able to add another. */
export const isUpsName = (name: string): boolean => /^[\w.-]{1,64}$/.test(name)

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/"((?:[^"\\]|\\.)*)"?|(\S+)/g)].map(
    ([, quoted, plain]) => plain ?? (quoted ?? '').replaceAll(/\\(.)/g, '$1'),
  )

const errors = new Map<string | undefined, UpsFailure>([
  ['DATA-STALE', 'stale'],
  ['DRIVER-NOT-CONNECTED', 'stale'],
  ['UNKNOWN-UPS', 'unknown-ups'],
  ['ACCESS-DENIED', 'denied'],
])

/**
 * The entries of the response to a `LIST` request, each as its words; null while it is incomplete.
 *
 * @throws NutError for an error, or the response of another kind of server
 */
export function parseList(text: string): string[][] | null {
  const [first, ...others] = text.split('\n').slice(0, -1).map(wordsOf)
  if (!first) return null
  if (first[0] !== 'BEGIN') throw new NutError((first[0] === 'ERR' && errors.get(first[1])) || 'not-nut')
  const end = others.findIndex(([word]) => word === 'END')
  return end < 0 ? null : others.slice(0, end)
}

/** NUT: docs/new-drivers.txt, "Status data" */
const gaps = [
  ['OFF', 'off'],
  ['BYPASS', 'bypass'],
  ['OVER', 'overload'],
] as const

const weekSec = 7 * 86_400

/**
 * Interprets the response to `LIST VAR`. Only the status is required, and a value outside its range counts as missing.
 *
 * @throws NutError if the status does not say where the power comes from
 */
export function toReading(entries: readonly string[][]): UpsReading {
  const values = new Map(entries.map(([, , key = '', value = '']) => [key, value.trim()]))
  const numberOf = (key: string, max: number): number | null => {
    const text = values.get(key) ?? ''
    return /^\d+(?:\.\d+)?$/.test(text) && Number(text) <= max ? Math.round(Number(text)) : null
  }
  const status = new Set(values.get('ups.status')?.split(/\s+/))
  const isForced = status.has('FSD')
  const gap = gaps.find(([word]) => status.has(word))?.[1]
  if (status.has('OL') === status.has('OB') && !status.has('CAL') && !isForced) throw new NutError('no-status', gap)
  const [chargePercent, runtimeSec] = [numberOf('battery.charge', 100), numberOf('battery.runtime', weekSec)]
  // The battery is low at whichever limit it reaches first.
  const byCharge = chargePercent ? ((runtimeSec ?? 0) * (numberOf('battery.charge.low', 100) ?? 0)) / chargePercent : 0
  const reserveSec = Math.max(numberOf('battery.runtime.low', weekSec) ?? 0, byCharge)
  const [maker = '', model = ''] = ['mfr', 'model'].map(
    (key) => values.get(`device.${key}`) ?? values.get(`ups.${key}`),
  )
  return {
    // Some models report `OL DISCHRG` in an outage and others in a calibration. NUT's driver has options for both.
    source: status.has('CAL') ? 'calibration' : status.has('OL') ? 'mains' : 'battery',
    isLow: status.has('LB'),
    isForced,
    isWorn: status.has('RB'),
    isDischarging: status.has('DISCHRG'),
    ...(gap && { gap }),
    model: (model.startsWith(maker) ? model : `${maker} ${model}`).trim().slice(0, 80) || null,
    chargePercent,
    loadPercent: numberOf('ups.load', 500),
    runtimeSec,
    untilLowSec: runtimeSec === null ? null : Math.max(0, Math.round(runtimeSec - reserveSec)),
  }
}
