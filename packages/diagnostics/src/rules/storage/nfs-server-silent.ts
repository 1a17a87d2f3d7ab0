import { defineRule } from '../../engine/define-rule.ts'
import { journalMatches, journalRule } from '../../helpers/journal.ts'

/** A share that was unmounted, or is mounted with `soft`, never logs that its server is back. */
const shownSec = 1800

/** Also covers shares that are no storage of PVE, such as those for bind mounts. */
export const nfsServerSilent = defineRule({
  ...journalRule,
  id: 'nfs-server-silent',
  area: 'storage',
  causedBy: ['network', 'firewall'],
  needs: ['nodeJournals'],
  repairs: { manual: 'the fault is on the server or in the network' },
  check: ({ nodeJournals }, { passed }) =>
    journalMatches(nodeJournals, ['nfs-not-responding'], ({ at }) => !passed(at, shownSec)),
})
