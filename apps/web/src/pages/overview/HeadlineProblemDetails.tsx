import type { FindingRow, ObjectVersion } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { apiQuery, useNow } from '../../api/index.ts'
import {
  badgeKindBySeverity,
  type ClusterData,
  type Problem,
  formatNameList,
  translateRuleString,
  useClusterId,
  useFindings,
  VotesDiagram,
  compareFindingsByRank,
} from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { loadRuleStrings, loadVersionStrings, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { AwaitStrings, cx, sanitizeInlineName, StatusIcon } from '../../ui/index.ts'
import {
  ChangedLines,
  changesBefore,
  changeTimeOf,
  RevertButton,
  useFreshVersionsQuery,
  useVersionedObjectLabels,
} from '../../versions/index.ts'
import {
  settingsSubjectOf,
  unreachableNodeOf,
  NetworkApplied,
  ServiceLinks,
  useWithGuestNames,
} from '../findings/index.ts'
import { CauseChart } from './CauseChart.tsx'
import { OverviewColumn, threeColumnsClass } from './OverviewColumn.tsx'

const day = 86_400
const effectsAtMost = 3

/** Below the headline: what the problem has caused, what was changed before it, and the chart that shows it. */
export function HeadlineProblemDetails({ problem, clusterData }: { problem: Problem; clusterData: ClusterData }) {
  const [row] = problem.rows
  if (!row) return null
  return (
    <AwaitStrings load={loadRuleStrings}>
      <AwaitStrings load={loadVersionStrings}>
        <Columns row={row} clusterData={clusterData} />
      </AwaitStrings>
    </AwaitStrings>
  )
}

function Columns({ row, clusterData }: { row: FindingRow; clusterData: ClusterData }) {
  const t = useT()
  const cluster = useClusterId()
  const about = settingsSubjectOf(row)
  const versions = useFreshVersionsQuery((fresh) =>
    apiQuery('listVersions', { params: { cluster }, query: { about: about ?? 'cluster', ...fresh } }),
  )
  // A storage fills up for weeks. Other problems follow their cause within a day.
  const changes =
    about === null
      ? []
      : changesBefore(versions.data?.versions ?? [], row.since, row.subject.kind === 'storage' ? 30 * day : day)
  const [latest] = changes
  const { quorum } = clusterData.cluster
  const goneNode = unreachableNodeOf(row)
  const showsVotes = (row.area === 'quorum' || goneNode !== null) && quorum.votes.length > 0
  return (
    <div className={threeColumnsClass}>
      <Effects row={row} clusterData={clusterData} />
      {about !== null && (
        <div className={cx('min-w-0', !latest && goneNode === null && 'max-md:hidden')}>
          <OverviewColumn label={t('versions:changedBefore')}>
            <div className="border-t border-line pt-1.75">
              {goneNode !== null && <NetworkApplied node={goneNode} />}
              {latest ? (
                <Change version={latest} />
              ) : (
                <p className="text-ink-3">
                  {versions.data ? t('overview:noChangeSeen') : t(versions.error ? 'facts:why-read-failed' : 'asking')}
                </p>
              )}
            </div>
          </OverviewColumn>
        </div>
      )}
      <div className="min-w-0 max-md:hidden">
        {showsVotes ? (
          <OverviewColumn label={t('overview:vote')}>
            <VotesDiagram quorum={quorum} />
          </OverviewColumn>
        ) : (
          <CauseChart row={row} clusterData={clusterData} changes={changes} />
        )}
      </div>
    </div>
  )
}

/** The problems that this one causes, or its own details if there are none. */
function Effects({ row, clusterData }: { row: FindingRow; clusterData: ClusterData }) {
  const t = useT()
  const cluster = useClusterId()
  const named = useWithGuestNames()
  const effects = useFindings()
    .rows.filter(({ under, state, severity }) => under === row.id && state !== 'resolved' && severity !== 'notice')
    .toSorted(compareFindingsByRank)
  const node = unreachableNodeOf(row)
  const lost = clusterData.guests.filter(
    (guest) => guest.node === node && guest.unknown !== null && guest.rawState === 'running',
  )
  const shown = effects.slice(0, effectsAtMost - Math.min(1, lost.length)).map(named)
  const detail = translateRuleString(t, row.rule, 'detail', named(row).params)
  const item = 'grid grid-cols-[0.75rem_minmax(0,1fr)] gap-x-2 border-line pb-1.75 *:[svg]:mt-1 md:border-t md:pt-1.75'
  if (shown.length + lost.length === 0)
    return (
      <OverviewColumn label={t('overview:particulars')}>
        <p className="border-line wrap-anywhere text-ink-2 md:border-t md:pt-1.75">{detail}</p>
        <ServiceLinks row={row} />
      </OverviewColumn>
    )
  const more = effects.length - shown.length
  return (
    <OverviewColumn
      // A missing node is the cause of a lost quorum, not its effect.
      label={t(row.rule.startsWith('quorum-') ? 'findings:related' : 'findings:effects')}
      action={
        more > 0 && (
          <Link {...paths.finding(cluster, row.id)} className="tap link-action">
            {t('versions:more', { count: more })}
          </Link>
        )
      }
    >
      <ul>
        {lost.length > 0 && (
          <li className={item}>
            <StatusIcon name="unknown" />
            <span className="wrap-anywhere">
              {t('overview:guestsCutOff', {
                names: formatNameList(
                  t,
                  lost.map(({ name, id }) => name ?? id),
                ),
              })}
              <span className="block text-xs text-ink-3 max-md:hidden">{detail}</span>
            </span>
          </li>
        )}
        {shown.map((effect) => (
          <li key={effect.id} className={item}>
            <StatusIcon name={badgeKindBySeverity[effect.severity]} />
            <span className="wrap-anywhere">
              {translateRuleString(t, effect.rule, 'says', effect.params)}
              <span className="block truncate text-xs text-ink-3 max-md:hidden">
                {translateRuleString(t, effect.rule, 'cost', effect.params)}
              </span>
            </span>
          </li>
        ))}
      </ul>
    </OverviewColumn>
  )
}

function Change({ version }: { version: ObjectVersion }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { nameOf, pageOf } = useVersionedObjectLabels()
  const time = formatDateTime(changeTimeOf(version), locale, now)
  return (
    <div className="flex flex-wrap items-start justify-between gap-x-4">
      <div className="min-w-0 flex-[1_1_12rem]">
        <Link {...pageOf(version)} className="link-quiet font-medium wrap-anywhere">
          {nameOf(version)}
        </Link>
        <ChangedLines changes={version.changes} atMost={2} />
        <p className="text-xs text-ink-3">
          {version.by ? `${sanitizeInlineName(version.by.user, 60)}${t('comma')}${time}` : time}
        </p>
      </div>
      <RevertButton version={version} />
    </div>
  )
}
