import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'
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
    return journalMatches(nodeJournals, ['corosync-link-down'], (event) => {
      const times = event.times.filter((at) => !isExplained(at))
      return times.slice(minDowns - 1).some((at, first) => at - (times[first] ?? 0) <= 3600)
    })
  },
})
