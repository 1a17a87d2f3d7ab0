import { scrubPool } from '@steward/causes/repairs'
import { parseZfsScan } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** PVE scrubs on the second Sunday of each month, up to 35 days apart. A node that is off that night misses it. */
export const zfsScrubOverdue = defineRule({
  id: 'zfs-scrub-overdue',
  area: 'storage',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  effects: { optOut: { from: 'all', reason: 'the pool works, and no change makes its data less safe' } },
  needs: ['nodes', 'nodeZfs', 'observed'],
  settings: { age: { unit: 'days', home: 70, production: 40, min: 7, max: 365 } },
  lasting: true,
  fix: 'scrub-zfs',
  repairs: [scrubPool],
  check: ({ nodes, nodeZfs, observed }, { now, settings }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value.flatMap(({ name, health, scan: text }) => {
        const scan = parseZfsScan(text)
        const days = Math.floor((now - (observed.value.unscrubbedSince?.get(`${node.name}/${name}`) ?? now)) / 86_400)
        const isIdle = scan === 'never' || (scan !== null && scan.state !== 'running')
        // A degraded pool needs a new disk first.
        if (health !== 'ONLINE' || !isIdle || days < settings.age) return []
        return {
          subject: nodeSubject(node.name, `zfs-${name}-scrub`),
          params: { node: node.name, pool: name, count: days },
          evidence: [evidenceFrom(part, 'scan', text)],
        }
      }),
    ),
})
