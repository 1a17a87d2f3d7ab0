import { ruleTraitsOf, type FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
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
import { loadRuleStrings, loadVersionStrings, localeOf, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { AwaitStrings, StatusIcon } from '../../ui/index.ts'
import {
  usePrecedingChanges,
  unreachableNodeOf,
  LatestChange,
  ServiceLinks,
  useWithGuestNames,
} from '../findings/index.ts'
import { CauseChart } from './CauseChart.tsx'
import { willHaRecover } from './headline.ts'
import { OverviewColumn, threeColumnsClass } from './OverviewColumn.tsx'
import { WhatFilled } from './WhatFilled.tsx'
import { CloseIncidentButton, effectItemClass, IncidentItems, useOpenIncidents } from './IncidentDetails.tsx'

const maxEffects = 3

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
  const preceding = usePrecedingChanges(row)
  const { quorum } = clusterData.cluster
  const goneNode = unreachableNodeOf(row)
  const showsVotes = (row.area === 'quorum' || goneNode !== null) && quorum.votes.length > 0
  return (
    <div className={threeColumnsClass}>
      <Effects row={row} clusterData={clusterData} />
      <div className="min-w-0 empty:hidden max-md:hidden">
        {showsVotes ? (
          <OverviewColumn label={t('overview:vote')}>
            <VotesDiagram quorum={quorum} />
          </OverviewColumn>
        ) : (
          <CauseChart row={row} clusterData={clusterData} changes={preceding.changes} />
        )}
      </div>
      {/* Last, so that nothing moves when it arrives. */}
      {preceding.hasAny && (
        <OverviewColumn label={t('versions:changedBefore')}>
          <LatestChange row={row} preceding={preceding} />
        </OverviewColumn>
      )}
    </div>
  )
}

/** The problems that this one causes, or its own details if there are none. */
function Effects({ row, clusterData }: { row: FindingRow; clusterData: ClusterData }) {
  const t = useT()
  const cluster = useClusterId()
  const named = useWithGuestNames()
  const { rows } = useFindings()
  const effects = rows
    .filter(({ under, state, severity }) => under === row.id && state !== 'resolved' && severity !== 'notice')
    .toSorted(compareFindingsByRank)
  // An incident about nothing but the headline's own guest has nothing to add.
  const incident = useOpenIncidents(clusterData.cluster).find(
    ({ problems, guests }) =>
      problems.some(({ id }) => id === row.id) &&
      (guests.length > 1 || guests.some(({ vmid }) => String(vmid) !== row.subject.id.split('/')[0])),
  )
  const node = unreachableNodeOf(row)
  const lost = clusterData.guests.filter(
    (guest) => guest.node === node && guest.unknown !== null && guest.rawState === 'running',
  )
  const recovered = willHaRecover(row, clusterData.cluster.quorum.state, rows)
    ? lost.filter(({ ha }) => ha === 'started' || ha === 'fence')
    : []
  const namesOf = (guests: typeof lost) =>
    formatNameList(
      t,
      guests.map(({ name, id }) => name ?? id),
    )
  const shown = effects.slice(0, maxEffects - Math.min(1, lost.length)).map(named)
  const detail =
    row.explanation?.cause?.remedy[localeOf(t)] ?? translateRuleString(t, row.rule, 'detail', named(row).params)
  const note = (
    <>
      {recovered.length > 0 && (
        <span className="block font-medium">{t('overview:haWillRestart', { names: namesOf(recovered) })}</span>
      )}
      <span className="block text-xs text-ink-3 max-md:hidden">{detail}</span>
    </>
  )
  if (!incident && shown.length + lost.length === 0)
    return (
      <OverviewColumn label={t(row.explanation?.cause ? 'findings:next' : 'overview:particulars')}>
        <p className="border-line wrap-anywhere text-ink-2 md:border-t md:pt-1.75">{detail}</p>
        <WhatFilled row={row} />
        <ServiceLinks row={row} />
      </OverviewColumn>
    )
  const more = effects.length - shown.length
  return (
    <OverviewColumn
      // A missing node is the cause of a lost quorum, not its effect.
      label={t(ruleTraitsOf(row.rule).repeats === 'quorum' ? 'findings:related' : 'findings:effects')}
      action={
        more > 0 && (
          <Link {...paths.finding(cluster, row.id)} className="tap link-action">
            {t('versions:more', { count: more })}
          </Link>
        )
      }
    >
      <ul>
        {incident && <IncidentItems incident={incident} note={note} />}
        {!incident && lost.length > 0 && (
          <li className={effectItemClass}>
            <StatusIcon name="unknown" />
            <span className="wrap-anywhere">
              {t('overview:guestsCutOff', { names: namesOf(lost) })}
              {note}
            </span>
          </li>
        )}
        {shown.map((effect) => (
          <li key={effect.id} className={effectItemClass}>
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
      {incident?.state === 'partly-resolved' && <CloseIncidentButton incident={incident} />}
      <WhatFilled row={row} />
    </OverviewColumn>
  )
}
