import { replaceDisk } from '@steward/causes/repairs'
import { wearOf } from '@steward/verdicts/disks'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const diskWorn = defineRule({
  id: 'disk-worn',
  area: 'storage',
  severity: 'warning',
  traits: { logUnit: 'smartmontools' },
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'the disk still works, and its failure is a problem of its own' } },
  needs: ['nodes', 'nodeDisks'],
  settings: {
    worn: { unit: 'percent', home: 85, production: 70, min: 30, max: 100 },
    wornOut: { unit: 'percent', home: 95, production: 85, min: 50, max: 100 },
  },
  fix: 'replace-disk',
  repairs: [replaceDisk],
  check: ({ nodes, nodeDisks }, { settings }) =>
    readingsOfOnlineNodes(nodeDisks, nodes).flatMap(({ node, part }) =>
      part.value.flatMap((disk) => {
        const worn = wearOf(disk)
        if (worn === null || worn < settings.worn) return []
        return [
          {
            subject: nodeSubject(node.name, disk.devpath.replace('/dev/', '')),
            severity: worn >= settings.wornOut ? ('critical' as const) : ('warning' as const),
            params: {
              node: node.name,
              disk: disk.devpath,
              model: disk.model ?? '–',
              serial: disk.serial ?? '–',
              percent: Math.floor(worn),
            },
            evidence: [
              evidenceFrom(part, 'wearout (per cent left)', disk.wearout),
              evidenceFrom(part, 'type', disk.type),
            ],
          },
        ]
      }),
    ),
})
