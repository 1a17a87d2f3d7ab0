import type {
  UpsStatus,
  BackupTally,
  QuorumStatus,
  FindingRow,
  GuestUpdatesSummary,
  UpdatesSummary,
} from '@steward/contracts'
import { type DistinctStorage, formatNameList, isRepositoryProblem, unknownReasonLabel } from '../../cluster/index.ts'
import { formatAge, formatPercent, formatSize } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import type { MemoryHeadroom } from './memory-headroom.ts'

/** The text of one overview summary. No tone means that all is well, so an unknown value must have one. */
export type SummaryText = { value: string; note: string; tone?: 'warn' | 'critical' | 'unknown' | undefined }

export const unknownSummary = (t: T, note: string): SummaryText => ({
  value: t('overview:unknownWord'),
  note,
  tone: 'unknown',
})

export function summarizeBackups(t: T, tally: BackupTally, now: number): SummaryText {
  const { succeeded, failed, older, unknown, hasJobs, newestAt } = tally
  const some = t('overview:backupsSome', { count: succeeded, all: succeeded + failed + unknown })
  if (failed > 0) return { value: some, note: t('overview:backupsFailed', { count: failed }), tone: 'warn' }
  if (unknown > 0) {
    const note = t('overview:backupsUnknown', { count: unknown })
    return succeeded > 0 ? { value: some, note, tone: 'unknown' } : unknownSummary(t, note)
  }
  const newest =
    newestAt === null
      ? t('overview:backupsNever')
      : t('overview:backupsNewest', { age: formatAge(now - newestAt, localeOf(t)) })
  if (succeeded === 0) return { value: t(hasJobs ? 'overview:backupsNone' : 'overview:backupsNoJob'), note: newest }
  // A guest that is new, or in a weekly job, has missed nothing. A missed backup is a problem of its own.
  return { value: t(older > 0 ? 'overview:backupsCount' : 'overview:backupsAll', { count: succeeded }), note: newest }
}

export function summarizeUpdates(
  t: T,
  { unchecked, unknown, isReading, ...onNodes }: UpdatesSummary,
  findings: readonly Pick<FindingRow, 'rule' | 'severity' | 'state'>[],
  inGuests: GuestUpdatesSummary = { packages: 0, security: [], unmarked: 0, unchecked: 0, applications: 0 },
): SummaryText {
  const packages = onNodes.packages + inGuests.packages
  const security = [...new Set([...onNodes.security, ...inGuests.security])]
  const guestGap =
    inGuests.unchecked > 0
      ? t('overview:updatesGuestsUnchecked', { count: inGuests.unchecked })
      : inGuests.unmarked > 0
        ? t('overview:updatesGuestsUnmarked')
        : undefined
  const [gap] = unknown
  const nodes = formatNameList(
    t,
    unknown
      .filter(({ why }) => why === gap?.why)
      .map(({ node }) => node)
      .toSorted(),
  )
  const why = gap
    ? t(`overview:updates-${gap.why}`, { nodes })
    : findings.some(isRepositoryProblem)
      ? t('overview:updatesBadRepository')
      : guestGap
  const applications = inGuests.applications > 0 && t('overview:updatesApplications', { count: inGuests.applications })
  const withApplications = (text: string) => (applications ? `${text}${t('comma')}${applications}` : text)
  if (packages === 0 && applications)
    return why
      ? { value: applications, note: why, tone: 'unknown' }
      : { value: applications, note: t('overview:updatesNewerImages') }
  if (packages === 0)
    return why ? unknownSummary(t, why) : { value: t('overview:updatesNone'), note: t('overview:updatesNoneNote') }
  const open =
    unchecked > 0 ? t(isReading ? 'overview:updatesReading' : 'overview:updatesUnchecked', { count: unchecked }) : why
  if (security.length > 0)
    return {
      value: t('overview:updatesSecurity', { count: security.length }),
      note: open ?? withApplications(t('overview:updatesAmong', { count: packages })),
    }
  const value = withApplications(t('overview:updatesCount', { count: packages }))
  return open ? { value, note: open, tone: 'unknown' } : { value, note: t('overview:updatesNoSecurity') }
}

type StorageAnswer = {
  storage: DistinctStorage | undefined
  tone: 'warn' | 'critical' | undefined
  /** Days until the storage is full, if there is a forecast. */
  days: number | null
  /** The names of storages whose usage is not known. */
  unknown: readonly string[]
  /** The names of storages that some node cannot use. */
  failed?: readonly string[]
  /** The guest whose own file system will be full first. */
  guest?: { name: string; days: number } | undefined
}

export function summarizeStorage(
  t: T,
  { storage, tone, days, unknown, failed = [], guest }: StorageAnswer,
): SummaryText {
  if (failed.length > 0)
    return { value: t('overview:storageFailed'), note: formatNameList(t, failed), tone: 'critical' }
  const missing = t('overview:storageUnknown', { names: formatNameList(t, unknown) })
  if (!storage || (!tone && unknown.length > 0)) return unknownSummary(t, missing)
  const params = {
    name: sanitizeInlineName(storage.storage, 24),
    used: formatSize(storage.used ?? 0),
    max: formatSize(storage.max ?? 0),
  }
  if (tone) {
    const value = t((storage.fraction ?? 0) >= 0.99 ? 'overview:storageFull' : 'overview:storageNear', params)
    return { value, note: t('overview:memoryOf', params), tone }
  }
  // A guest's own page only shows a forecast of up to a year.
  const sooner =
    guest && guest.days < Math.min(days ?? Infinity, 365)
      ? t('overview:storageGuest', {
          name: sanitizeInlineName(guest.name, 24),
          count: Math.max(1, Math.round(guest.days)),
        })
      : null
  if (days === null) return { value: t('overview:storageEnough'), note: sooner ?? t('overview:storageFullest', params) }
  const value =
    days > 730
      ? t('overview:storageYears')
      : days >= 60
        ? t('overview:storageMonths', { count: Math.floor(days / 30) })
        : t('overview:storageDays', { count: Math.max(1, Math.floor(days)) })
  return { value, note: sooner ?? t('overview:storageFirst', params) }
}

/** `tone`: that of the rules about quorum. Two nodes without a QDevice are a choice, unless a rule warns of it. */
export function summarizeNodeLoss(
  t: T,
  quorum: QuorumStatus,
  room: MemoryHeadroom,
  tone: SummaryText['tone'],
): SummaryText {
  if (quorum.state === 'lost' || quorum.state === 'split')
    return {
      value: t(`cluster:head-${quorum.state}`),
      note: t(quorum.state === 'lost' ? 'overview:quorumLostText' : 'overview:quorumSplitText'),
      tone: 'critical',
    }
  const results = quorum.ifFails.filter(({ node }) => node !== null).map(({ quorate }) => quorate)
  if (results.includes(false)) return { value: t('overview:lossBreaks'), note: t('overview:quorumLostText'), tone }
  if (results.length === 0 || results.includes(null))
    return unknownSummary(t, quorum.unknown ? unknownReasonLabel(quorum.unknown, t) : '')
  const left = room?.unknown === 0 ? room.withoutLargest : null
  const note =
    left === null
      ? t('overview:lossMemoryUnknown')
      : t(left > 1 ? 'overview:lossMemoryShort' : 'overview:lossMemoryFits', { percent: formatPercent(left) })
  return { value: t('overview:lossHolds'), note }
}

export function summarizeUps(t: T, { reading, automatic }: UpsStatus): SummaryText {
  const note = t(
    !automatic ? 'overview:upsManual' : automatic.isReady ? 'overview:upsAutomatic' : 'overview:upsNotReady',
  )
  if (!reading) return unknownSummary(t, note)
  const { source, isWorn, gap, chargePercent, runtimeSec } = reading
  const values = [
    ...(source === 'mains' ? [] : [t(`overview:ups-${source}`)]),
    ...(chargePercent === null ? [] : [t('overview:upsCharge', { percent: chargePercent })]),
    ...(runtimeSec === null ? [] : [t('overview:upsRuntime', { minutes: Math.round(runtimeSec / 60) })]),
  ]
  const tone = source === 'battery' ? 'critical' : isWorn || gap || automatic?.isReady === false ? 'warn' : undefined
  return {
    value: values.join(' · ') || t('overview:ups-mains'),
    note: source === 'mains' ? `${t('overview:ups-mains')} · ${note}` : note,
    tone,
  }
}
