import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'

const minDowns = 4

/** A link also goes down when the other node reboots, so it takes several times within an hour. */
export const corosyncLinkFlapping = defineRule({
  ...journalRule,
  id: 'corosync-link-flapping',
  area: 'quorum',
  causedBy: ['corosync', 'network', 'firewall'],
  needs: ['nodeJournals'],
  repairs: [repairQuorum],
  check: ({ nodeJournals }) =>
    journalMatches(nodeJournals, ['corosync-link-down'], ({ times }) =>
      times.slice(minDowns - 1).some((at, first) => at - (times[first] ?? 0) <= 3600),
    ),
})
