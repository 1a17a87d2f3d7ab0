import type { SectionName } from '@steward/contracts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import type { RoundResults } from '../round-results.ts'
import { nodeLossDetectionSec } from '../rounds/view-rounds.ts'
import { sectionReaders, type SectionReader } from '../section-readers.ts'
import type { PollIntervals } from './intervals.ts'
import type { SectionStates } from './section-states.ts'

/** These sections change within seconds. */
const volatile = new Set<SectionName>(['resources', 'status', 'tasks'])
/** A list that is due within this time is read now, because the next check would come too late. */
const earlyMs = { awaited: 250, idle: 1000 }
/** While no page is open, a list that is due this soon is read together with another one. */
const togetherMs = 4000
/** A list that is due before the next reading of the resources joins this one. Each separate reading costs a rebuild. */
const withResourcesMs = 10_000

/** Decides which of the cluster-wide lists are read now. */
export function createDueLists(
  deps: { clock: Clock; awaited(): boolean; refreshAt(): number },
  {
    sections,
    gathered,
    connection,
  }: { sections: SectionStates; gathered: RoundResults; connection: { isUp(): boolean } },
  everyMs: (intervals: PollIntervals) => number,
): () => readonly SectionReader[] {
  const { clock } = deps
  const nowSec = () => unixSeconds(clock)

  /** While PVE does not respond, only the resources are tried: one request instead of six. */
  function dueReaders(): readonly SectionReader[] {
    const isDueIn = (ms: number) => (reader: SectionReader) => {
      const { nextAtMs, doneAtMs } = sections.of(reader.section)
      // The interval may have shortened since the last reading, because a user opened a page or a node left.
      return Math.min(nextAtMs, (doneAtMs ?? Infinity) + everyMs(reader.everySec)) <= clock.monotonic() + ms
    }
    const isDue = isDueIn(deps.awaited() ? earlyMs.awaited : earlyMs.idle)
    if (!connection.isUp()) return sectionReaders.filter((reader) => reader.section === 'resources' && isDue(reader))
    const isNeeded = (reader: SectionReader) =>
      isDue(reader) || needsRefresh(reader.section) || (reader.section === 'status' && awaitsLoss())
    if (deps.awaited() || !sectionReaders.some(isNeeded)) return sectionReaders.filter(isNeeded)
    const areResourcesDue = sectionReaders.some((reader) => reader.section === 'resources' && isDue(reader))
    return sectionReaders.filter((reader) => {
      const joinsResources = areResourcesDue && sections.of(reader.section).error === null
      return isNeeded(reader) || isDueIn(joinsResources ? withResourcesMs : togetherMs)(reader)
    })
  }

  /** Whether a section must be refreshed because a problem is about to be confirmed. */
  function needsRefresh(section: SectionName): boolean {
    const { readAt, error } = sections.of(section)
    const refreshAt = deps.refreshAt()
    return volatile.has(section) && error === null && refreshAt <= nowSec() && (readAt ?? 0) < refreshAt
  }

  /** A node has just stopped accepting connections: whether the cluster has lost it too is read each second. */
  const awaitsLoss = () =>
    sections.of('status').error === null &&
    clock.monotonic() - (sections.of('status').doneAtMs ?? 0) >= 1000 - earlyMs.awaited &&
    [...gathered.unreached.values(), ...gathered.hung.values()].some((at) => nowSec() - at <= nodeLossDetectionSec)

  return dueReaders
}
