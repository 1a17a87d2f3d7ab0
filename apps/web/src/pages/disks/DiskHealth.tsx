import type { DiskRow, FindingRow } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { useNow } from '../../api/index.ts'
import { worstFindingTone } from '../../cluster/index.ts'
import { formatDay } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { hasFailed, type DiskLine } from './groups.ts'

type Verdict = { mark: 'ok' | 'warn' | 'critical' | 'unknown'; text: string }

function verdictOf(t: T, line: DiskLine, problems: readonly FindingRow[]): Verdict {
  const { disk, member } = line
  if (hasFailed(line))
    return { mark: 'critical', text: t('disks:zfsState', { state: sanitizeInlineName(member?.state ?? '') }) }
  const { state = 'unknown', badSectors, grownFrom, replaced } = disk?.health ?? {}
  if (state === 'failed') return { mark: 'critical', text: t('disks:smartFailed') }
  const sectors = t('disks:badSectors', { count: badSectors ?? 0 })
  if (grownFrom) return { mark: 'warn', text: sectors }
  if (member?.hasErrors) return { mark: 'warn', text: t('disks:zfsErrors') }
  if (replaced) return { mark: 'warn', text: t('disks:replaced') }
  const [logged, worn] = [worstFindingTone(problems, 'disk-errors-logged'), worstFindingTone(problems, 'disk-worn')]
  if (logged) return { mark: logged, text: t('disks:loggedErrors') }
  if (worn) return { mark: worn, text: t('disks:worn') }
  if (state === 'unknown') return { mark: 'unknown', text: t('disks:healthUnknown') }
  return { mark: 'ok', text: badSectors ? sectors : t('disks:good') }
}

function trendOf(
  { grownFrom, badSectors, powerOnHours, firstSeenAt, replaced }: DiskRow['health'],
  t: T,
  locale: Locale,
  now: number,
): string | null {
  const day = (at: number) => formatDay(at, locale, now)
  if (grownFrom)
    return t(grownFrom.count === 0 ? 'disks:noneOn' : 'disks:fewerOn', {
      number: grownFrom.count,
      day: day(grownFrom.until),
    })
  if (replaced) return t('disks:replacedIn', { pool: sanitizeInlineName(replaced.pool), day: day(replaced.at) })
  const months = Math.floor((powerOnHours ?? 0) / 730)
  if (badSectors === 0 && months > 0)
    return months < 12
      ? t('disks:cleanMonths', { count: months })
      : t('disks:cleanYears', { count: Math.floor(months / 12) })
  if (firstSeenAt === null) return null
  return badSectors
    ? t('disks:noMoreSince', { day: day(Math.max(firstSeenAt, now - 30 * 86_400)) })
    : t('disks:firstSeen', { day: day(firstSeenAt) })
}

/** The worst that SMART, ZFS or the node's problems say about a disk, and its trend. */
export function DiskHealth({ line, problems }: { line: DiskLine; problems: readonly FindingRow[] }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { mark, text } = verdictOf(t, line, problems)
  return (
    <>
      <StatusLabel mark={mark} tone={mark === 'ok' ? 'plain' : mark} wrap>
        {text}
      </StatusLabel>
      {line.disk && <p className="text-xs text-ink-3">{trendOf(line.disk.health, t, locale, now)}</p>}
    </>
  )
}
