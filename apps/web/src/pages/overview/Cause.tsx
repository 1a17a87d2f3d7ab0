import type { FindingRow, ObjectVersion } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { q, useNow } from '../../api/index.ts'
import {
  flagOf,
  type ClusterData,
  type Problem,
  sayNames,
  sayRule,
  useClusterId,
  useFindings,
  VotesFigure,
  worstFirst,
} from '../../cluster/index.ts'
import { formatMoment } from '../../format/index.ts'
import { loadVersionTexts, useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { cx, inSentence, LateTexts, Mark, RuleTexts } from '../../ui/index.ts'
import { ChangedLines, changesBefore, momentOf, RevertButton, useFresh, useObjects } from '../../versions/index.ts'
import { aboutOf, goneNodeOf, NetworkApplied, useNamed } from '../findings/index.ts'
import { CauseChart } from './CauseChart.tsx'
import { Column, threeColumns } from './Column.tsx'

const day = 86_400
const effectsAtMost = 3

/** Below the headline: what the problem has caused, what was changed before it, and the chart that shows it. */
export function Cause({ problem, clusterData }: { problem: Problem; clusterData: ClusterData }) {
  const [row] = problem.rows
  if (!row) return null
  return (
    <RuleTexts rows={2}>
      <LateTexts load={loadVersionTexts} fallback={null}>
        <Columns row={row} clusterData={clusterData} />
      </LateTexts>
    </RuleTexts>
  )
}

function Columns({ row, clusterData }: { row: FindingRow; clusterData: ClusterData }) {
  const t = useT()
  const cluster = useClusterId()
  const about = aboutOf(row)
  const versions = useFresh((fresh) =>
    q('listVersions', { params: { cluster }, query: { about: about ?? 'cluster', ...fresh } }),
  )
  // A storage fills up for weeks. Other problems follow their cause within a day.
  const changes =
    about === null
      ? []
      : changesBefore(versions.data?.versions ?? [], row.since, row.subject.kind === 'storage' ? 30 * day : day)
  const [latest] = changes
  const { quorum } = clusterData.cluster
  const goneNode = goneNodeOf(row)
  const showsVotes = (row.area === 'quorum' || goneNode !== null) && quorum.votes.length > 0
  return (
    <div className={threeColumns}>
      <Effects row={row} clusterData={clusterData} />
      {about !== null && (
        <div className={cx('min-w-0', !latest && goneNode === null && 'max-md:hidden')}>
          <Column label={t('versions:changedBefore')}>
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
          </Column>
        </div>
      )}
      <div className="min-w-0 max-md:hidden">
        {showsVotes ? (
          <Column label={t('overview:vote')}>
            <VotesFigure quorum={quorum} />
          </Column>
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
  const named = useNamed()
  const effects = useFindings()
    .rows.filter(({ under, state, severity }) => under === row.id && state !== 'resolved' && severity !== 'notice')
    .toSorted(worstFirst)
  const node = goneNodeOf(row)
  const lost = clusterData.guests.filter(
    (guest) => guest.node === node && guest.unknown !== null && guest.rawState === 'running',
  )
  const shown = effects.slice(0, effectsAtMost - Math.min(1, lost.length)).map(named)
  const detail = sayRule(t, row.rule, 'detail', named(row).params)
  const item = 'grid grid-cols-[0.75rem_minmax(0,1fr)] gap-x-2 border-line pb-1.75 *:[svg]:mt-1 md:border-t md:pt-1.75'
  if (shown.length + lost.length === 0)
    return (
      <Column label={t('overview:particulars')}>
        <p className="border-line wrap-anywhere text-ink-2 md:border-t md:pt-1.75">{detail}</p>
      </Column>
    )
  const more = effects.length - shown.length
  return (
    <Column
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
            <Mark name="unknown" />
            <span className="wrap-anywhere">
              {t('overview:guestsCutOff', {
                names: sayNames(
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
            <Mark name={flagOf[effect.severity]} />
            <span className="wrap-anywhere">
              {sayRule(t, effect.rule, 'says', effect.params)}
              <span className="block truncate text-xs text-ink-3 max-md:hidden">
                {sayRule(t, effect.rule, 'cost', effect.params)}
              </span>
            </span>
          </li>
        ))}
      </ul>
    </Column>
  )
}

function Change({ version }: { version: ObjectVersion }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const { nameOf, pageOf } = useObjects()
  const time = formatMoment(momentOf(version), locale, now)
  return (
    <div className="flex flex-wrap items-start justify-between gap-x-4">
      <div className="min-w-0 flex-[1_1_12rem]">
        <Link {...pageOf(version)} className="link-quiet font-medium wrap-anywhere">
          {nameOf(version)}
        </Link>
        <ChangedLines changes={version.changes} atMost={2} />
        <p className="text-xs text-ink-3">
          {version.by ? `${inSentence(version.by.user, 60)}${t('comma')}${time}` : time}
        </p>
      </div>
      <RevertButton version={version} />
    </div>
  )
}
