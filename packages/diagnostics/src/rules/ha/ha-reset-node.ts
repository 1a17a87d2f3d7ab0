import { showJournal } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

const shownSec = 3600

/** Reports a node that lost quorum while HA's watchdog was armed, and then booted without a shutdown. */
export const haResetNode = defineRule({
  id: 'ha-reset-node',
  area: 'ha',
  severity: 'warning',
  reveals: 'guest-names',
  traits: { node: 'rebooted' },
  causedBy: ['corosync', 'network', 'firewall'],
  effects: { optOut: { from: 'dependents', reason: 'the reset is over, and its guests need to be started' } },
  needs: ['observed'],
  atOnce: true,
  onlyInTests: 'Steward has to watch the node lose quorum first',
  incident: 'explains',
  pastEvent: 'expires',
  fix: 'find-reboot-cause',
  repairs: [showJournal],
  whenAbsent: () => 'obsolete',
  check: ({ observed }, { passed }) =>
    [...(observed.value.isolations ?? [])].flatMap(([node, { since, bootedAt, run, guests }]) => {
      if (bootedAt === null || passed(bootedAt, shownSec)) return []
      return [
        {
          subject: nodeSubject(node, 'reset'),
          began: bootedAt,
          params: { node, bootedAt, names: joinSorted(guests) || '–', ...(run !== null && { run, context: 'change' }) },
          evidence: [
            evidenceFrom(observed, 'without quorum since', since),
            evidenceFrom(observed, 'runs since', bootedAt),
          ],
          explains: [nodeSubject(node, 'start')],
        },
      ]
    }),
})
