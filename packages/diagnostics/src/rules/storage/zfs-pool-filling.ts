import { freeStorageSpace, showDisks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { gib, percentOf, roundPercent } from '../../helpers/numbers.ts'
import { mainStorageParam, storagesOnZfsPool } from '../../helpers/pool-storages.ts'
import { spaceFreeingRunbooks } from '../../helpers/space-runbooks.ts'
import { absenceAtUsage } from '../../helpers/usage-drop.ts'

/** ZFS never overwrites blocks, so a pool becomes slow long before it is full. */
export const zfsPoolFilling = defineRule({
  id: 'zfs-pool-filling',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['takes-space'], scope: 'storage' },
  traits: { slows: 'pool' },
  needs: ['nodes', 'nodeZfs'],
  wants: ['storages'],
  settings: {
    filling: { unit: 'percent', home: 80, production: 80, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 90, production: 90, min: 60, max: 100 },
  },
  fix: 'free-zfs',
  repairs: [freeStorageSpace, showDisks],
  alsoRepairedBy: spaceFreeingRunbooks,
  whenAbsent({ params, inputs: { nodes, nodeZfs } }) {
    const readings = isMissingInput(nodes) || isMissingInput(nodeZfs) ? [] : readingsOfOnlineNodes(nodeZfs, nodes)
    const pools = readings.find(({ node }) => node.name === params?.['node'])?.part.value
    const pool = pools?.find(({ name }) => name === params?.['pool'])
    return pool ? absenceAtUsage(percentOf(pool.alloc, pool.size), params) : 'obsolete'
  },
  check: ({ nodes, nodeZfs, storages }, { settings }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value.flatMap(({ name, alloc, size }) => {
        const percent = percentOf(alloc, size)
        if (percent === null || percent < settings.filling) return []
        const explains = storagesOnZfsPool(node.name, name, storages)
        return [
          {
            subject: nodeSubject(node.name, `zfs-${name}`),
            severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
            params: {
              node: node.name,
              pool: name,
              percent: roundPercent(percent),
              ...mainStorageParam(explains, storages),
              free: gib((size ?? 0) - (alloc ?? 0)),
            },
            evidence: [evidenceFrom(part, `alloc of ${name}`, alloc), evidenceFrom(part, `size of ${name}`, size)],
            explains,
          },
        ]
      }),
    ),
})
