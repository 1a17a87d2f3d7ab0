import { clearPoolErrors, replacePoolMember, restoreDamagedGuest, scrubPool, when } from '@steward/causes/repairs'
import { formatDisplaySize, hasLostZfsData, parseZfsScan } from '@steward/pve-format'
import { defineRule, type MessageParams } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { ZfsPoolStatus } from '../../engine/input-values.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { diskNameOf, lesserPoolProblems, poolSubject } from '../../helpers/zfs-pools.ts'

/** Omits the names of a container's files, because every user who can see the node sees this problem. */
function damageParams({ errors = '', damage }: ZfsPoolStatus, guests: RuleInputs['guests']): MessageParams {
  if (!damage?.length) return { context: 'data', errors }
  const current = damage.filter(({ isInSnapshot }) => !isInSnapshot)
  if (current.length === 0) return { context: 'snapshots', errors }
  const rows = isMissingInput(guests) ? [] : guests.value
  const owners = rows.filter((guest) => current.some(({ vmid }) => vmid === guest.vmid))
  const [other] = current.filter(({ vmid }) => !owners.some((guest) => guest.vmid === vmid))
  if (!owners[0]) return { context: 'files', errors, path: other?.path ?? '' }
  const names = joinSorted(owners.map(({ name, id }) => name ?? id))
  return { context: other ? 'guestsAndFiles' : 'guests', errors, names, damagedGuest: owners[0].vmid }
}

function scrubParams({ scan }: ZfsPoolStatus): MessageParams {
  const last = parseZfsScan(scan)
  const bytes = last !== 'never' && last?.state === 'finished' ? last.repairedBytes : null
  return bytes ? { context: 'repaired', size: formatDisplaySize(bytes) } : {}
}

/**
 * A pool stays ONLINE while it loses data, and a pool on a single disk never becomes DEGRADED. Errors of a disk that ZFS
 * could repair are an early warning. Disks that have failed altogether are named by `zfs-pool-degraded`.
 */
export const zfsPoolErrors = defineRule({
  id: 'zfs-pool-errors',
  area: 'storage',
  severity: 'warning',
  traits: { logUnit: 'zfs-zed' },
  causedBy: [],
  effects: { warns: ['stops-node'] },
  needs: ['nodes', 'nodeZfs'],
  wants: ['guests'],
  fix: 'repair-zfs-errors',
  repairs: [
    restoreDamagedGuest,
    // Another scrub would only confirm the last one.
    when(({ values }) => values['context'] !== 'repaired', scrubPool),
    replacePoolMember,
    when(({ values }) => values['errors'] === undefined, clearPoolErrors),
  ],
  alsoRepairedBy: ['zfs-scrub'],
  learnMore: 'https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-8A/',
  check: ({ nodes, nodeZfs, guests }) =>
    readingsOfOnlineNodes(nodeZfs, nodes).flatMap(({ node, part }) =>
      part.value.flatMap((pool) => {
        const { name, errors = '', devices = [] } = pool
        const hasLostData = hasLostZfsData(errors)
        const faulty = devices.filter((device) => device.errors > 0 && device.state === 'ONLINE')
        if (!hasLostData && faulty.length === 0) return []
        return [
          {
            subject: poolSubject(node.name, name),
            severity: hasLostData ? ('critical' as const) : ('warning' as const),
            includes: lesserPoolProblems('zfs-pool-errors', node.name, pool),
            params: {
              node: node.name,
              pool: name,
              disks: joinSorted(faulty.map((device) => diskNameOf(device.name))),
              ...(faulty[0] && { member: faulty[0].name }),
              ...(hasLostData ? damageParams(pool, guests) : scrubParams(pool)),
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
