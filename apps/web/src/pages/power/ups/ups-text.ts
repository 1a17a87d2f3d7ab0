import type { UpsReading, UpsStatus } from '@steward/contracts'
import { formatDuration } from '../../../format/index.ts'
import { localeOf, type T } from '../../../messages/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'

export const formatMinutes = (t: T, seconds: number): string =>
  formatDuration(Math.max(60, Math.round(seconds / 60) * 60), localeOf(t))

/** "Eaton 3S 850 · on mains power · 100 % · 24 min" */
export const describeReading = (
  t: T,
  { model, source, gap, chargePercent, runtimeSec, loadPercent }: UpsReading,
): string =>
  [
    ...(model === null ? [] : [sanitizeInlineName(model, 60)]),
    t(`ups:source-${source}`),
    ...(gap ? [t(`ups:gap-${gap}`)] : []),
    ...(chargePercent === null ? [] : [t('ups:charge', { percent: chargePercent })]),
    runtimeSec === null ? t('ups:runtimeUnknown') : formatMinutes(t, runtimeSec),
    ...(loadPercent === null ? [] : [t('ups:load', { percent: loadPercent })]),
  ].join(' · ')

/** The headline of the Power tab. `expectedSec`: the time of a shutdown now; null while it is being planned. */
export function upsHeadOf(
  t: T,
  { reading, automatic }: UpsStatus,
  expectedSec: number | null,
): { head: string | null; lead: string } {
  const runtimeSec = reading?.runtimeSec ?? null
  const seconds = expectedSec ?? automatic?.expectedSec ?? null
  const state = reading ? t(`ups:lead-${reading.source}`) : t('ups:lead-unknown')
  const plan = !automatic
    ? t('ups:leadManual')
    : automatic.isReady
      ? t('ups:leadAutomatic', { time: formatMinutes(t, automatic.waitSec) })
      : t(automatic.canRun ? 'ups:leadUnprotected' : 'ups:leadNotReady')
  return {
    head:
      runtimeSec === null || seconds === null
        ? null
        : t('ups:head', { runtime: formatMinutes(t, runtimeSec), time: formatMinutes(t, seconds) }),
    lead: t('ups:lead', { state, plan }),
  }
}

/** Why pulling the plug is a risk. */
export function weaknessOf({ reading, automatic }: UpsStatus): 'worn' | 'charging' | 'short' | 'unknown' | null {
  if (reading?.isWorn) return 'worn'
  if ((reading?.chargePercent ?? 100) < 90) return 'charging'
  if (typeof reading?.untilLowSec !== 'number') return 'unknown'
  return reading.untilLowSec < (automatic?.worstSec ?? 0) ? 'short' : null
}
