import { makeBootable, replaceDisk, when } from '@steward/causes/repairs'
import { bootAbilityOf, disksOf, onlyBootableDisk } from '@steward/verdicts/disks'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** `zpool replace` and `zpool attach` copy the pool, but not the boot loader beside it. */
export const bootMirrorIncomplete = defineRule({
  id: 'boot-mirror-incomplete',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'it only matters when the node boots' } },
  needs: ['nodes', 'nodeLayout'],
  fix: 'make-bootable',
  repairs: [when(({ values }) => values['context'] === 'unregistered', makeBootable), replaceDisk],
  check: ({ nodes, nodeLayout }) =>
    readingsOfOnlineNodes(nodeLayout, nodes).flatMap(({ node, part }) => {
      const layout = part.value
      const only = onlyBootableDisk(layout)
      const other = layout.disks.find((disk) => disk !== only && disksOf(layout.root).includes(disk.id))
      if (!only || !other) return []
      const context = bootAbilityOf(layout, other) === 'unregistered' && { context: 'unregistered' }
      return {
        subject: nodeSubject(node.name, 'boot'),
        params: { node: node.name, bootable: only.devpath, disk: other.devpath, serial: other.id, ...context },
        evidence: [only, other].map(({ devpath, partitions }) =>
          evidenceFrom(part, devpath, partitions.map(({ used }) => used).join(', ')),
        ),
      }
    }),
})
