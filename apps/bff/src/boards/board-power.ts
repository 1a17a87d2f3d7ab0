import type { BoardView, UpsStatus } from '@steward/contracts'
import type { CurrentShutdown } from '../power/ups/automatic-runs.ts'

type BoardPower = NonNullable<BoardView['power']>
export type ClusterPower = { ups: UpsStatus | null; shutdown: CurrentShutdown | null }

const urgency: readonly BoardPower['state'][] = ['off', 'stopping', 'battery', 'starting', 'mains']

function powerOf({ ups, shutdown }: ClusterPower): BoardPower[] {
  const battery = { chargePercent: ups?.reading?.chargePercent ?? null, runtimeSec: ups?.reading?.runtimeSec ?? null }
  // The household need not save its work for a rehearsal.
  const outage = ups?.rehearsal?.endedAt === null ? null : ups?.outage
  if (shutdown && (shutdown.phase !== 'starting' || !outage))
    return [
      {
        ...battery,
        state: shutdown.phase,
        isPowerCut: shutdown.isAutomatic || Boolean(outage),
        at: shutdown.startedAt,
      },
    ]
  if (outage) return [{ ...battery, state: 'battery', isPowerCut: true, at: outage.shutdownAt }]
  // A full battery promises nothing while the UPS would not bridge a power cut.
  return ups?.reading && !ups.reading.gap ? [{ ...battery, state: 'mains', isPowerCut: false, at: null }] : []
}

/** The most urgent state among the clusters of a board's tiles. */
export function boardPowerOf(clusters: readonly ClusterPower[]): Pick<BoardView, 'power'> {
  const [power] = clusters.flatMap(powerOf).toSorted((a, b) => urgency.indexOf(a.state) - urgency.indexOf(b.state))
  return power ? { power } : {}
}
