import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { journalMatch, journalRule } from '../../helpers/journal.ts'
import type { JournalEvent } from '../../engine/input-values.ts'
import { isMissingInput } from '../../engine/rule-input.ts'

const minDowns = 4
/** Steward sees a node leave or return this much later than corosync at most. */
const slackSec = 90

/** A link also goes down when a node fails or reboots, which does not count. Steward may miss a quick reboot, though. */
export const corosyncLinkFlapping = defineRule({
  ...journalRule,
  id: 'corosync-link-flapping',
  area: 'quorum',
  causedBy: ['corosync', 'network', 'firewall'],
  needs: ['nodeJournals'],
  wants: ['observed'],
  repairs: [repairQuorum],
  check({ nodeJournals, observed }) {
    const absences = isMissingInput(observed) ? [] : (observed.value.nodeAbsences ?? [])
    const isExplained = (at: number) =>
      absences.some(({ from, to }) => [from, to ?? from].some((time) => Math.abs(at - time) <= slackSec))
    function lastBurstOf(event: JournalEvent): number | undefined {
      const times = event.times.filter((at) => !isExplained(at))
      return times.slice(minDowns - 1).findLast((at, first) => at - (times[first] ?? 0) <= 3600)
    }
    return [...nodeJournals.read].flatMap(([node, journal]) => {
      const events = journal.value.events.filter((event) => event.cause === 'corosync-link-down' && lastBurstOf(event))
      // A single later drop must not bring back a problem that was marked as seen.
      const began = Math.max(...events.map((event) => lastBurstOf(event) ?? 0))
      return journalMatch(events, { node, journal }).map((match) => ({ ...match, began }))
    })
  },
})
