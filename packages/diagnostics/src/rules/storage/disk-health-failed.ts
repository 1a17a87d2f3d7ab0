import { replaceDisk } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/** A disk behind a RAID controller has the state "UNKNOWN", which is not a problem. */
export const diskHealthFailed = defineRule({
  id: 'disk-health-failed',
  area: 'storage',
  severity: 'critical',
  traits: { slows: 'local-disks', logUnit: 'smartmontools' },
  causedBy: [],
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeDisks'],
  fix: 'replace-disk',
  repairs: [replaceDisk],
  check: ({ nodes, nodeDisks }) =>
    readingsOfOnlineNodes(nodeDisks, nodes).flatMap(({ node, part }) =>
      part.value
        .filter((disk) => /fail/i.test(disk.health ?? ''))
        .map((disk) => ({
          subject: nodeSubject(node.name, disk.devpath.replace('/dev/', '')),
          params: {
            node: node.name,
            disk: disk.devpath,
            model: disk.model ?? '–',
            serial: disk.serial ?? '–',
            health: disk.health ?? '',
          },
          evidence: [
            evidenceFrom(part, 'health', disk.health),
            evidenceFrom(part, 'model', disk.model),
            evidenceFrom(part, 'serial', disk.serial),
            evidenceFrom(part, 'used', disk.used),
          ],
        })),
    ),
})
