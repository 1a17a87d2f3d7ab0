import { freeStorageSpace, showDisks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { percentOf, roundPercent } from '../../helpers/numbers.ts'
import { mainStorageParam, storagesOnThinPool, thinPoolAbsence } from '../../helpers/pool-storages.ts'
import { spaceFreeingRunbooks } from '../../helpers/space-runbooks.ts'

/** A full thin pool pauses the VMs that write to it, and fails the writes of containers. */
export const thinPoolDataFilling = defineRule({
  id: 'thin-pool-data-filling',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { blocksIfCritical: ['takes-space'], scope: 'storage' },
  needs: ['nodes', 'storages', 'nodeThinPools'],
  wants: ['storageConfig'],
  settings: {
    filling: { unit: 'percent', home: 85, production: 80, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 95, production: 95, min: 60, max: 100 },
  },
  whenAbsent: (problem) => thinPoolAbsence(problem, (pool) => percentOf(pool.used, pool.lv_size)),
  fix: 'free-thin-pool',
  repairs: [freeStorageSpace, showDisks],
  alsoRepairedBy: spaceFreeingRunbooks,
  check: ({ nodes, storages, storageConfig, nodeThinPools }, { settings }) =>
    readingsOfOnlineNodes(nodeThinPools, nodes).flatMap(({ node, part }) =>
      part.value.flatMap((pool) => {
        const percent = percentOf(pool.used, pool.lv_size)
        if (percent === null || percent < settings.filling) return []
        const explains = storagesOnThinPool(node.name, pool, part.value, { storages, storageConfig })
        return [
          {
            subject: nodeSubject(node.name, `${pool.vg}-${pool.lv}`),
            severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
            params: {
              node: node.name,
              pool: `${pool.vg}/${pool.lv}`,
              percent: roundPercent(percent),
              ...mainStorageParam(explains, storages),
            },
            evidence: [evidenceFrom(part, 'used', pool.used), evidenceFrom(part, 'lv_size', pool.lv_size)],
            explains,
          },
        ]
      }),
    ),
})
