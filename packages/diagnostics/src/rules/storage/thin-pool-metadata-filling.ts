import { freeStorageSpace, showDisks } from '@steward/causes/repairs'
import { spaceFreeingRunbooks } from '../../helpers/space-runbooks.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { percentOf, roundPercent } from '../../helpers/numbers.ts'
import { storagesOnThinPool, thinPoolAbsence } from '../../helpers/pool-storages.ts'

/**
 * PVE does not show it prominently, but a thin pool with full metadata becomes read-only and may need repair, even with
 * half of its space free.
 */
export const thinPoolMetadataFilling = defineRule({
  id: 'thin-pool-metadata-filling',
  area: 'storage',
  severity: 'warning',
  effects: { blocksIfCritical: ['takes-space'], scope: 'storage' },
  needs: ['nodes', 'storages', 'nodeThinPools'],
  wants: ['storageConfig'],
  settings: {
    filling: { unit: 'percent', home: 85, production: 75, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 95, production: 95, min: 60, max: 100 },
  },
  whenAbsent: thinPoolAbsence,
  fix: 'free-thin-pool',
  repairs: [freeStorageSpace, showDisks],
  alsoRepairedBy: spaceFreeingRunbooks,
  check: ({ nodes, storages, storageConfig, nodeThinPools }, { settings }) =>
    readingsOfOnlineNodes(nodeThinPools, nodes).flatMap(({ node, part }) =>
      part.value.flatMap((pool) => {
        const percent = percentOf(pool.metadata_used, pool.metadata_size)
        if (percent === null || percent < settings.filling) return []
        return [
          {
            subject: nodeSubject(node.name, `${pool.vg}-${pool.lv}`),
            severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
            ...(percent >= 100 && { impact: 'outage' as const }),
            params: { node: node.name, pool: `${pool.vg}/${pool.lv}`, percent: roundPercent(percent) },
            evidence: [
              evidenceFrom(part, 'metadata_used', pool.metadata_used),
              evidenceFrom(part, 'metadata_size', pool.metadata_size),
            ],
            explains: storagesOnThinPool(node.name, pool, part.value, { storages, storageConfig }),
          },
        ]
      }),
    ),
})
