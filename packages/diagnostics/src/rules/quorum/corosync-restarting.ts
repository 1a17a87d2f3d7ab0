import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

const expectedSec = 120

/** Shown instead of the splits and lost nodes that a change causes by restarting corosync everywhere. Never sent. */
export const corosyncRestarting = defineRule({
  id: 'corosync-restarting',
  area: 'quorum',
  severity: 'warning',
  intended: 'restart',
  causedBy: ['corosync', 'network', 'firewall'],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['corosyncRestart', 'nodes', 'guests', 'storages'],
  atOnce: true,
  impact: 'outage',
  onlyInTests: 'it is about a change that is under way',
  fix: 'wait-for-corosync',
  repairs: [repairQuorum],
  check({ corosyncRestart, nodes, guests, storages }, { passed }) {
    const restart = corosyncRestart.value
    if (!restart || passed(restart.at, expectedSec)) return []
    return [
      {
        subject: { kind: 'cluster', id: 'quorum/restart' },
        params: { run: restart.run },
        evidence: [evidenceFrom(corosyncRestart, 'change', `R-${restart.run}`)],
        explains: [
          { kind: 'cluster', id: 'quorum' },
          { kind: 'cluster', id: 'votes' },
          ...storages.value
            .filter(({ shared }) => shared)
            .map(({ storage }) => ({ kind: 'storage' as const, id: storage })),
          ...nodes.value.flatMap(({ name }) => [
            nodeSubject(name),
            ...guestSubjectsOnNode(name, guests),
            ...storageSubjectsOnNode(name, storages),
          ]),
        ],
      },
    ]
  },
})
