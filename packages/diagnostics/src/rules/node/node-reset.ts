import { explainBootEnding } from '@steward/causes'
import { buildRepairs, showClusterLinks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type NodeJournal } from '../../engine/rule-input.ts'
import { journalRule } from '../../helpers/journal.ts'
import { nodeSubject } from '../../helpers/nodes.ts'
import { isHangRepaired, journalOf } from '../../helpers/offloading.ts'
import { listOf } from '../../helpers/topology.ts'

/** `ha-reset-node` knows the boot time from another reading. */
const sameBootSec = 60

/** A hanging card only explains a reset by HA. */
function isRepaired(journal: NodeJournal | undefined, known: { wasFenced: boolean }): boolean {
  const { bootedAt: at = 0, before = [] } = journal?.lastBoot ?? {}
  const fault = explainBootEnding(before, known)?.fault
  return fault?.definition.id === 'nic-hang' && isHangRepaired(journal, { values: fault.context.values, at })
}

/** Says why a node went down without a shutdown. That often happens at night, so the problem waits to be seen. */
export const nodeReset = defineRule({
  ...journalRule,
  id: 'node-reset',
  area: 'node',
  causedBy: ['packages'],
  effects: { optOut: { from: 'all', reason: 'the reset is over, and its guests need to be started' } },
  needs: ['nodeJournals', 'guests'],
  wants: ['observed', 'nodes'],
  pastEvent: 'until-seen',
  incident: 'explains',
  fix: 'find-reboot-cause',
  repairs: { manual: 'unless the journal names a fault, only the user can check power and hardware' },
  whenAbsent: ({ subject, inputs }) =>
    isRepaired(journalOf(subject, inputs), { wasFenced: true }) ? 'repaired' : 'obsolete',
  check: ({ nodeJournals, guests, observed, nodes }) =>
    [...nodeJournals.read].flatMap(([node, journal]) => {
      const { bootedAt = 0, before = [] } = journal.value.lastBoot ?? {}
      const isolation = isMissingInput(observed) ? undefined : observed.value.isolations?.get(node)
      const wasFenced = isolation?.wasRunning === true && Math.abs((isolation.bootedAt ?? 0) - bootedAt) < sameBootSec
      const ending = explainBootEnding(before, { wasFenced })
      if (!ending || isRepaired(journal.value, { wasFenced })) return []
      const { kind, cause, fault, lines } = ending
      const at = before.at(-1)?.at ?? bootedAt
      const builders = [...(fault?.definition.repairs ?? []), ...(kind === 'fenced' ? [showClusterLinks] : [])]
      const stillOff = guests.value.filter(
        (guest) => guest.node === node && guest.lostWithNode && guest.state === 'stopped',
      )
      // The journal of a later boot has not been read yet.
      const isOutdated = listOf(nodes).some(
        ({ name, startedAt }) => name === node && (startedAt ?? 0) - bootedAt >= sameBootSec,
      )
      if (isOutdated) return []
      return [
        {
          subject: nodeSubject(node, 'boot'),
          began: at,
          params: { node, bootedAt, ...(kind === 'fenced' && fault && { context: 'fenced' }) },
          evidence: [evidenceFrom(journal, 'runs since', bootedAt)],
          explanation: {
            cause,
            lines,
            source: { kind: 'journal' as const, node, at },
            ruledOut: [],
            repairs: buildRepairs(builders, { values: {}, ...fault?.context, node }),
          },
          includes: stillOff.map(({ id }) => `guest-lost-with-node:guest/${id}`),
          explains: [
            nodeSubject(node, 'reset'),
            ...(fault?.definition.id.startsWith('nic-') ? [nodeSubject(node, 'nic')] : []),
          ],
        },
      ]
    }),
})
