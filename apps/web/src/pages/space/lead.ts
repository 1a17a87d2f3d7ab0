import type { SpaceReport } from '@steward/contracts'
import { formatSize } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'

/** Growth by less than this share of the capacity does not explain the usage. */
const notableGrowth = 0.05
/** The lines of growth that name one file or disk. */
const singleCauses = new Set(['space.grown-file', 'space.grown-inside'])

/** The most useful fact of a report: a sudden growth, a backup that has no room, or the largest part. */
export function leadOf(t: T, report: SpaceReport): string {
  const { used, usedYesterday, nextBackup, parts, growth } = report
  const free = formatSize(report.free)
  const grown = used - (usedYesterday ?? used)
  const hasGrown = grown > (used + report.free) * notableGrowth
  const cause = growth.find(({ detail, bytes }) => singleCauses.has(detail.key) && bytes > grown / 2)
  if (hasGrown && cause)
    return t('space:leadCause', {
      size: formatSize(grown),
      what: translateRunMessage(t, cause.title),
      part: formatSize(cause.bytes),
    })
  if (nextBackup && nextBackup.bytes > report.free)
    return t('space:leadBackup', { name: nextBackup.name, size: formatSize(nextBackup.bytes), free })
  if (hasGrown) return t('space:leadGrowth', { size: formatSize(grown), free })
  const [largest] = parts.toSorted((a, b) => b.bytes - a.bytes)
  return largest
    ? t('space:leadPart', { free, what: t(`space:kind.${largest.kind}`), size: formatSize(largest.bytes) })
    : t('space:leadEmpty')
}
