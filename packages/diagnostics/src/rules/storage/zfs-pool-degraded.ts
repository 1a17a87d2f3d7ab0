import { replacePoolMember, showDisks } from '@steward/causes/repairs'
import { defineRule, subjectKey } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { storagesOnZfsPool } from '../../helpers/pool-storages.ts'
import { diskNameOf, lesserPoolProblems, poolSubject } from '../../helpers/zfs-pools.ts'

const bad = new Set(['DEGRADED', 'FAULTED', 'UNAVAIL', 'SUSPENDED', 'REMOVED', 'OFFLINE'])

export const zfsPoolDegraded = defineRule({
  id: 'zfs-pool-degraded',
  area: 'storage',
  severity: 'critical',
  traits: { slows: 'pool', logUnit: 'zfs-zed' },
  causedBy: [],
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeZfs'],
  wants: ['storages'],
  fix: 'repair-zfs',
  repairs: [replacePoolMember, showDisks],
  learnMore: 'https://pve.proxmox.com/wiki/ZFS_on_Linux#_zfs_administration',
  check: ({ nodes, nodeZfs, storages }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value
        .filter((pool) => bad.has(pool.health))
        .map((pool) => {
          const failed = (pool.devices ?? []).filter(({ state }) => bad.has(state))
          return {
            subject: poolSubject(node.name, pool.name),
            includes: [
              ...lesserPoolProblems('zfs-pool-degraded', node.name, pool),
              ...(pool.health === 'DEGRADED' ? [] : storagesOnZfsPool(node.name, pool.name, storages)).map(
                (storage) => `storage-unavailable:${subjectKey(storage)}`,
              ),
            ],
            ...(pool.health !== 'DEGRADED' && { impact: 'outage' as const }),
            params: {
              node: node.name,
              pool: pool.name,
              health: pool.health,
              ...(failed.length > 0 && {
                context: 'disks',
                member: failed[0]?.name ?? '',
                disks: joinSorted(failed.map(({ name, formerPath = name }) => diskNameOf(formerPath))),
              }),
            },
            evidence: [
              evidenceFrom(part, `health of ${pool.name}`, pool.health),
              ...failed.map(({ name, state }) => evidenceFrom(part, name, state)),
            ],
          }
        }),
    ),
})
