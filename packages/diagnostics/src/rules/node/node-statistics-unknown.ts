import { page, startNamedService } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { hasPvestatdStopped } from '../../helpers/node-services.ts'
import { guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'

/**
 * PVE discards metrics that are older than 300 s. The node is then online, but the state of everything on it is
 * unknown.
 */
export const nodeStatisticsUnknown = defineRule({
  id: 'node-statistics-unknown',
  area: 'node',
  severity: 'warning',
  traits: { logUnit: 'pvestatd' },
  causedBy: [],
  effects: {
    optOut: { from: 'dependents', reason: 'only statistics are missing, and a dead storage is a problem of its own' },
  },
  needs: ['nodes', 'guests', 'storages'],
  wants: ['pvestatd'],
  // After a node has created or joined a cluster or was started, its data is unknown until the first update.
  confirmSec: 30,
  incident: 'begins',
  fix: 'find-dead-storage',
  repairs: [startNamedService, page('show-storages', 'storage')],
  alsoRepairedBy: ['storage-edit', 'storage-remove', 'settings-put-back'],
  check: ({ nodes, guests, storages, pvestatd }) =>
    nodes.value
      .filter((node) => node.state === 'unknown' && node.unknown === 'statistics-stalled')
      .map(({ name, state }) => ({
        subject: nodeSubject(name, 'statistics'),
        params: { node: name, ...(hasPvestatdStopped(name, pvestatd) && { service: 'pvestatd', context: 'stopped' }) },
        evidence: [evidenceFrom(nodes, 'state of the node', state)],
        explains: [
          nodeSubject(name),
          ...(hasPvestatdStopped(name, pvestatd) ? [] : guestSubjectsOnNode(name, guests)),
          ...storageSubjectsOnNode(name, storages),
        ],
      })),
})
