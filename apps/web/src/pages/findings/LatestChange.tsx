import type { FindingRow, ObjectVersion } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { apiQuery, useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import {
  ChangeInWords,
  changesBefore,
  describeChangeTime,
  RevertButton,
  useFreshVersionsQuery,
  useVersionedObjectLabels,
} from '../../versions/index.ts'
import { NetworkApplied } from './network-change/NetworkApplied.tsx'
import { settingsSubjectOf } from './settings-subject.ts'
import { unreachableNodeOf, useNetworkChange } from './network-change/use-network-change.ts'

const day = 86_400

/** The changes of settings that can have caused a problem, newest first. `hasAny`: there is something to show. */
export function usePrecedingChanges(row: FindingRow) {
  const cluster = useClusterId()
  const about = settingsSubjectOf(row)
  const { data, error } = useFreshVersionsQuery((fresh) =>
    apiQuery('listVersions', { params: { cluster }, query: { about: about ?? 'cluster', rule: row.rule, ...fresh } }),
  )
  // A storage fills up for weeks. Other problems follow their cause within a day.
  const withinSec = row.subject.kind === 'storage' ? 30 * day : day
  const changes = about === null ? [] : changesBefore(data?.versions ?? [], row.since, withinSec)
  const applied = useNetworkChange(unreachableNodeOf(row))
  const hasFailed = about !== null && data === undefined && error !== null
  return { changes, hasFailed, hasAny: changes.length > 0 || applied !== undefined || hasFailed }
}

export function LatestChange({
  row,
  preceding,
}: {
  row: FindingRow
  preceding: ReturnType<typeof usePrecedingChanges>
}) {
  const t = useT()
  const { changes, hasFailed, hasAny } = preceding
  if (!hasAny) return null
  const goneNode = unreachableNodeOf(row)
  return (
    <div className="border-t border-line pt-1.75 text-sm">
      {goneNode !== null && <NetworkApplied node={goneNode} />}
      {changes[0] && <Change version={changes[0]} />}
      {hasFailed && <p className="text-ink-3">{t('facts:why-read-failed')}</p>}
    </div>
  )
}

function Change({ version }: { version: ObjectVersion }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { nameOf, pageOf } = useVersionedObjectLabels()
  const time = describeChangeTime(version, { t, locale, now })
  return (
    <div className="flex flex-wrap items-start justify-between gap-x-4">
      <div className="min-w-0 flex-[1_1_12rem]">
        <Link {...pageOf(version)} className="link-quiet font-medium wrap-anywhere">
          {nameOf(version)}
        </Link>
        <ChangeInWords version={version} limit={2} />
        <p className="text-xs text-ink-3">
          {version.by ? `${sanitizeInlineName(version.by.user, 60)}${t('comma')}${time}` : time}
        </p>
      </div>
      <RevertButton version={version} />
    </div>
  )
}
