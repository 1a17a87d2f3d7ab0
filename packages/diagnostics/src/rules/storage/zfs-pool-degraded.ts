import { replacePoolMember, showDisks } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

const bad = new Set(['DEGRADED', 'FAULTED', 'UNAVAIL', 'SUSPENDED', 'REMOVED', 'OFFLINE'])

/** A path by ID has the model and serial number that are printed on the disk. */
const diskNameOf = (path: string) => path.replaceAll(/^.*\/((ata|nvme|scsi|usb)-)?|-part\d+$/g, '')

export const zfsPoolDegraded = defineRule({
  id: 'zfs-pool-degraded',
  area: 'storage',
  severity: 'critical',
  causedBy: [],
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeZfs'],
  fix: 'repair-zfs',
  repairs: [replacePoolMember, showDisks],
  learnMore: 'https://pve.proxmox.com/wiki/ZFS_on_Linux#_zfs_administration',
  check: ({ nodes, nodeZfs }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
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
