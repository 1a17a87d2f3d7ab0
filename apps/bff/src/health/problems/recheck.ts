import type { FindingRow } from '@steward/contracts'
import { rules, type RuleInput } from '@steward/diagnostics'
import { entriesOf } from '@steward/verdicts/firewall'
import {
  readingNames,
  readingDefinitions,
  type ReadingName,
  type ReadingOptions,
} from '../../pve/readers/reading-definitions.ts'
import { clusterWideKey } from '../../pve/readers/reading-store.ts'
import type { RefreshRequest } from '../../pve/readers/scheduler/round-schedule.ts'

type Firewalls = Pick<RuleInput, 'guestFirewalls' | 'nodeFirewalls'>

const withinMs = 60_000
/** Caps the extra requests, however many problems are open. The others take turns, one each minute. */
const maxReadings = 4

/** The readings that show that the cause of a failed task has gone. */
const showCauseGone = ['guestConfigs', 'storageConfig', 'nodeNetwork'] as const

/** For each rule, the inputs that are polled rarely but are cheap for PVE to serve. */
const rareOf = new Map(
  rules.map(({ id, needs }) => [
    id,
    readingNames.filter((name) => {
      const { everySec, slow }: ReadingOptions = readingDefinitions[name]
      return needs.some((need) => need === name) && everySec * 1000 > withinMs && !slow
    }),
  ]),
)

function ownTargetOf({ subject, params, explanation }: FindingRow, round: ReadingName): string | undefined {
  const { per } = readingDefinitions[round]
  if (per === 'cluster') return clusterWideKey
  if (per === subject.kind) return subject.id.split('/')[0]
  return per === 'node' && explanation ? params['node']?.toString() : undefined
}

/** A problem can also be fixed elsewhere: in the other guest of a pair, or in the firewalls that it sums up. */
function otherTargetsOf({ subject, params }: FindingRow, round: ReadingName, firewalls: Firewalls): string[] {
  if (subject.kind === 'cluster' && (round === 'guestFirewalls' || round === 'nodeFirewalls'))
    return [...firewalls[round].read].flatMap(([id, { value }]) =>
      entriesOf(value.config, 'rules').length > 0 ? id : [],
    )
  const { other } = params
  return other !== undefined && readingDefinitions[round].per === subject.kind ? [String(other)] : []
}

/**
 * The readings to refresh for the most severe open problems. A user who fixes one in PVE with a page open expects it to
 * go away, but most settings are read only a few times an hour.
 */
export function readingsToRecheck(
  findings: Iterable<FindingRow>,
  firewalls: Firewalls,
  nowMs: number,
): RefreshRequest[] {
  const open = [...findings].filter(
    ({ state, severity, snooze, onPurpose }) => state === 'open' && severity !== 'notice' && !snooze && !onPurpose,
  )
  const readings = open
    .toSorted(
      (a, b) => Number(b.severity === 'critical') - Number(a.severity === 'critical') || b.firstSeenAt - a.firstSeenAt,
    )
    .flatMap((finding) =>
      [...(rareOf.get(finding.rule) ?? []), ...(finding.explanation?.source?.kind === 'task' ? showCauseGone : [])].map(
        (round) => ({ finding, round }),
      ),
    )
  const requests = readings.flatMap(({ finding, round }) =>
    [ownTargetOf(finding, round) ?? [], otherTargetsOf(finding, round, firewalls)]
      .flat()
      .map((target) => [`${round} ${target}`, { round, target, withinMs }] as const),
  )
  const first = [...new Map(requests).values()]
  const rest = first.splice(maxReadings)
  return first.concat(rest[Math.floor(nowMs / withinMs) % rest.length] ?? [])
}
