import { clearPoolErrors, replacePoolMember, scrubPool, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * A pool stays ONLINE while it loses data, and a pool on a single disk never becomes DEGRADED. Errors of a disk that ZFS
 * could repair are an early warning. Disks that have failed altogether are named by `zfs-pool-degraded`.
 */
export const zfsPoolErrors = defineRule({
  id: 'zfs-pool-errors',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeZfs'],
  fix: 'repair-zfs-errors',
  repairs: [scrubPool, replacePoolMember, when(({ values }) => values['context'] !== 'data', clearPoolErrors)],
  learnMore: 'https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-8A/',
  check: ({ nodes, nodeZfs }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value.flatMap(({ name, errors = '', devices = [] }) => {
        const hasLostData = /^(?:[1-9]\d* data errors?|Permanent errors)/.test(errors)
        const faulty = devices.filter((device) => device.errors > 0 && device.state === 'ONLINE')
        if (!hasLostData && faulty.length === 0) return []
        return [
          {
            subject: nodeSubject(node.name, `zfs-${name}`),
            severity: hasLostData ? ('critical' as const) : ('warning' as const),
            params: {
              node: node.name,
              pool: name,
              disks: joinSorted(faulty.map((device) => device.name.replace(/^.*\//, ''))),
              ...(faulty[0] && { member: faulty[0].name }),
              ...(hasLostData && { context: 'data', errors }),
            },
            evidence: [
              evidenceFrom(part, `errors of ${name}`, errors),
              ...faulty.map((device) => evidenceFrom(part, `errors of ${device.name}`, device.errors)),
            ],
          },
        ]
      }),
    ),
})
