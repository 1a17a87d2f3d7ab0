import type { NodeRow, QuorumStatus, RunRow } from '@steward/contracts'
import { isRunFinished } from '../../runs/index.ts'

/** Without the time of a failure, a run of the last hour is taken to belong to it. */
const recentSec = 3600
/** A run may see the quorum before the cluster's state shows it. */
const settlesSec = 30

type Outage = {
  offline: readonly Pick<NodeRow, 'name' | 'downSince'>[]
  quorum: Pick<QuorumStatus, 'state' | 'expectedLowered'>
  now: number
}

/** The runs that belong to the present outage, so that every browser shows the same stage of the repair. */
export function repairRunsOf(
  rows: readonly RunRow[],
  { offline, quorum, now }: Outage,
): { wakes: RunRow[]; lowering: RunRow | null } {
  const newestFirst = rows.toSorted((a, b) => b.id - a.id)
  const wakes = offline
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .flatMap(
      ({ name, downSince }) =>
        newestFirst.find(
          ({ runbook, subject, state, startedAt }) =>
            runbook === 'node-wake' &&
            subject.id === name &&
            state !== 'succeeded' &&
            startedAt >= (downSince ?? now - recentSec),
        ) ?? [],
    )
  const last = newestFirst.find(({ runbook }) => runbook === 'cluster-expected')
  if (!last || !isRunFinished(last)) return { wakes, lowering: last ?? null }
  const age = now - (last.endedAt ?? 0)
  const isShown =
    last.state === 'succeeded'
      ? quorum.expectedLowered || (quorum.state === 'lost' && age < settlesSec)
      : last.state === 'failed' && quorum.state === 'lost' && age < recentSec
  return { wakes, lowering: isShown ? last : null }
}
