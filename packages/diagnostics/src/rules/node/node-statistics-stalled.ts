import { page, startNamedService } from '@steward/causes/repairs'
import { reachOf } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { hasPvestatdStopped } from '../../helpers/node-services.ts'
import { guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'
import { isStorageHanging } from '../../helpers/storages.ts'

/**
 * PVE drops stale metrics after 300 s, and `node-statistics-unknown` is confirmed 30 s later. This problem stays until
 * then, so that there is no gap.
 */
const handoverSec = 345

/**
 * pvestatd updates the usage metrics every 10 s. A hanging storage blocks it, and PVE then shows stale metrics for 5
 * minutes.
 */
export const nodeStatisticsStalled = defineRule({
  id: 'node-statistics-stalled',
  area: 'node',
  severity: 'warning',
  needsSeveralReadings: true,
  traits: { logUnit: 'pvestatd' },
  causedBy: [],
  effects: {
    optOut: { from: 'dependents', reason: 'only statistics are missing, and a dead storage is a problem of its own' },
  },
  needs: ['nodes', 'guests', 'storages'],
  wants: ['pvestatd', 'quorum'],
  settings: { standing: { unit: 'seconds', home: 30, production: 30, min: 30, max: 300 } },
  // The problem ends when the data changes again.
  atOnce: true,
  confirmSec: 5,
  incident: 'begins',
  fix: 'find-dead-storage',
  repairs: [startNamedService, page('show-storages', 'storage')],
  alsoRepairedBy: ['storage-edit', 'storage-remove', 'settings-put-back'],
  check: ({ nodes, guests, storages, pvestatd, quorum }, { now, passed, settings }) =>
    nodes.value.flatMap(({ name, state, unknown, stalledSince }) => {
      const standing = stalledSince === null ? 0 : now - stalledSince
      const isLong = stalledSince !== null && passed(stalledSince, settings.standing)
      const hasStopped = hasPvestatdStopped(name, pvestatd)
      const isHandedOver = state === 'unknown' && (stalledSince === null || passed(stalledSince, handoverSec))
      if (!reachOf({ state, unknown }).isMember || isHandedOver || (!isLong && !hasStopped)) return []
      // If the node's API does not respond either, the cause is pmxcfs rather than a storage (see node-api-silent).
      if (
        !isMissingInput(quorum) &&
        quorum.value.views.some((view) => view.node === name && view.notAsked === 'silent')
      )
        return []
      return [
        {
          subject: nodeSubject(name, 'statistics'),
          mayPass: !hasStopped,
          params: {
            node: name,
            minutes: Math.max(1, Math.floor(standing / 60)),
            ...(hasStopped && { service: 'pvestatd', context: 'stopped' }),
          },
          evidence: [evidenceFrom(nodes, 'figures stand still since', stalledSince)],
          explains: [
            ...(hasStopped ? [] : guestSubjectsOnNode(name, guests)),
            // A storage that is known to hang is the cause.
            ...storageSubjectsOnNode(name, {
              ...storages,
              value: storages.value.filter((row) => row.unknown !== 'read-failed' && !isStorageHanging(pvestatd)(row)),
            }),
          ],
        },
      ]
    }),
})
