import { replaceDisk } from '@steward/causes/repairs'
import { countBeforeGrowth, sectorTrendDays } from '@steward/verdicts/disks'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** SMART still says “passed” for most disks that are about to fail. A few old bad sectors mean little; new ones do. */
export const diskSectorsGrowing = defineRule({
  id: 'disk-sectors-growing',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'the disk still works, and moving data off it is the repair' } },
  traits: { slows: 'local-disks' },
  needs: ['nodes', 'nodeDisks', 'observed'],
  lasting: true,
  fix: 'replace-disk',
  repairs: [replaceDisk],
  check: ({ nodes, nodeDisks, observed }, { now }) =>
    readingsOfOnlineNodes(nodeDisks, nodes).flatMap(({ node, part }) =>
      part.value.flatMap(({ devpath, serial = '', model = '–', badSectors }) => {
        const before = countBeforeGrowth(
          observed.value.disks?.get(`${node.name}/${serial}`),
          now - sectorTrendDays * 86_400,
        )
        if (!before || !badSectors) return []
        return {
          subject: nodeSubject(node.name, `disk-${serial}`),
          params: { node: node.name, disk: devpath, model, serial, count: badSectors, before: before.count },
          evidence: [evidenceFrom(part, 'bad sectors', badSectors), evidenceFrom(part, 'serial', serial)],
        }
      }),
    ),
})
