import type { FindingRow } from '@steward/contracts'
import { rules } from '@steward/diagnostics'
import { readingNames, readingDefinitions, type ReadingOptions } from '../readers/reading-definitions.ts'
import { clusterWideKey } from '../readers/reading-store.ts'
import type { RefreshRequest } from '../readers/scheduler/round-schedule.ts'

const withinMs = 60_000
/** Caps the extra requests, however many problems are open. */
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

/**
 * The readings to refresh for the most severe open problems. A user who fixes one in PVE with a page open expects it to
 * go away, but most settings are read only a few times an hour.
 */
export function readingsToRecheck(findings: Iterable<FindingRow>): RefreshRequest[] {
  const open = [...findings].filter(
    ({ state, severity, snooze, onPurpose }) => state === 'open' && severity !== 'notice' && !snooze && !onPurpose,
  )
  const readings = open
    .toSorted(
      (a, b) => Number(b.severity === 'critical') - Number(a.severity === 'critical') || b.firstSeenAt - a.firstSeenAt,
    )
    .flatMap(({ rule, subject, params, explanation }) =>
      [...(rareOf.get(rule) ?? []), ...(explanation?.source?.kind === 'task' ? showCauseGone : [])].flatMap((round) => {
        const { per } = readingDefinitions[round]
        const target =
          per === 'cluster'
            ? clusterWideKey
            : per === subject.kind
              ? subject.id.split('/')[0]
              : per === 'node' && explanation
                ? params['node']?.toString()
                : undefined
        return target === undefined ? [] : [[`${round} ${target}`, { round, target, withinMs }] as const]
      }),
    )
  return [...new Map(readings).values()].slice(0, maxReadings)
}
