import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'
import { listed } from '../../helpers/numbers.ts'

const bad = new Set(['DEGRADED', 'FAULTED', 'UNAVAIL', 'SUSPENDED', 'REMOVED', 'OFFLINE'])

export const zfsPoolDegraded = defineRule({
  id: 'zfs-pool-degraded',
  area: 'storage',
  severity: 'critical',
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeZfs'],
  fix: 'repair-zfs',
  learnMore: 'https://pve.proxmox.com/wiki/ZFS_on_Linux#_zfs_administration',
  check: ({ nodes, nodeZfs }) =>
    readOnline(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value
        .filter((pool) => bad.has(pool.health))
        .map((pool) => {
          const failed = (pool.devices ?? []).filter(({ state }) => bad.has(state))
          return {
            subject: nodeSubject(node.name, `zfs-${pool.name}`),
            params: {
              node: node.name,
              pool: pool.name,
              health: pool.health,
              ...(failed.length > 0 && {
                context: 'disks',
                disks: listed(failed.map(({ name }) => name.replace(/^.*\//, ''))),
              }),
            },
            evidence: [
              seen(part, `health of ${pool.name}`, pool.health),
              ...failed.map(({ name, state }) => seen(part, name, state)),
            ],
          }
        }),
    ),
})
