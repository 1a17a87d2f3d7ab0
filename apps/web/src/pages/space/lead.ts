import type { SpaceReport } from '@steward/contracts'
import { formatSize } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'

/** Growth by less than this share of the capacity does not explain the usage. */
const notableGrowth = 0.05

/** The most useful fact of a report: a backup that has no room, a sudden growth, or the largest part. */
export function leadOf(t: T, report: SpaceReport): string {
  const { used, usedYesterday, nextBackup, parts, growth } = report
  const free = formatSize(report.free)
  if (nextBackup && nextBackup.bytes > report.free)
    return t('space:leadBackup', { name: nextBackup.name, size: formatSize(nextBackup.bytes), free })
  const grown = used - (usedYesterday ?? used)
  if (grown > (used + report.free) * notableGrowth) {
    const size = formatSize(grown)
    const cause = growth.find(({ detail, bytes }) => detail.key !== 'space.grown-rest-why' && bytes > grown / 2)
    return cause
      ? t('space:leadCause', { size, what: translateRunMessage(t, cause.title), part: formatSize(cause.bytes) })
      : t('space:leadGrowth', { size, free })
  }
  const [largest] = parts.toSorted((a, b) => b.bytes - a.bytes)
  return largest
    ? t('space:leadPart', { free, what: t(`space:kind.${largest.kind}`), size: formatSize(largest.bytes) })
    : t('space:leadEmpty')
}
