import { freeStorageSpace, showDisks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const zfsPoolFragmented = defineRule({
  id: 'zfs-pool-fragmented',
  area: 'storage',
  severity: 'notice',
  causedBy: [],
  needs: ['nodes', 'nodeZfs'],
  settings: { fragmented: { unit: 'percent', home: 60, production: 50, min: 20, max: 100 } },
  fix: 'free-zfs',
  repairs: [freeStorageSpace, showDisks],
  check: ({ nodes, nodeZfs }, { settings }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value.flatMap(({ name, frag }) =>
        frag === undefined || !(frag >= settings.fragmented && frag <= 100)
          ? []
          : [
              {
                subject: nodeSubject(node.name, `zfs-${name}-frag`),
                params: { node: node.name, pool: name, percent: Math.floor(frag) },
                evidence: [evidenceFrom(part, `frag of ${name}`, frag)],
              },
            ],
      ),
    ),
})
