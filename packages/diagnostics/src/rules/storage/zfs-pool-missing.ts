import { editStorage, importPool, showDisks, when } from '@steward/causes/repairs'
import { isForeignPoolError } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { guestSubject } from '../../helpers/guests.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { guestsUsingStorage, showsStorageSymptom, storageSubject } from '../../helpers/storages.ts'
import { poolSubject } from '../../helpers/zfs-pools.ts'

/** The serial numbers of the disks that Steward last saw in the pool. */
const lastDisksOf = (node: string, pool: string, observed: RuleInputs['observed']): string[] =>
  [...((isMissingInput(observed) ? undefined : observed.value.disks) ?? [])].flatMap(([key, history]) =>
    key.startsWith(`${node}/`) && history.pool === pool ? key.slice(node.length + 1) : [],
  )

/**
 * PVE tries to import the pool of a ZFS storage every ten seconds, so that one needs its disks back or a forced import.
 * A pool with only directories is imported at boot, or never.
 */
export const zfsPoolMissing = defineRule({
  id: 'zfs-pool-missing',
  area: 'storage',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['starts-guest', 'takes-space', 'relies-on-backup', 'deletes-disks'], scope: 'storage' },
  needs: ['storages', 'nodes', 'guests', 'guestConfigs'],
  wants: ['observed'],
  atOnce: true,
  incident: 'begins',
  fix: 'import-zfs',
  repairs: [
    when(({ values }) => values['reason'] !== 'unknown' && values['reason'] !== 'disks', importPool),
    when(({ values }) => values['reason'] === 'unknown', editStorage),
    showDisks,
  ],
  alsoRepairedBy: ['zfs-pool-import', 'storage-edit', 'storage-remove'],
  check({ storages, nodes, guests, guestConfigs, observed }) {
    const online = new Set(onlineNodesOf(nodes).map(({ name }) => name))
    const missing = storages.value.filter(({ node, fault }) => fault?.reason === 'pool-missing' && online.has(node))
    return [...Map.groupBy(missing, ({ node, zfsPool }) => `${node}/${zfsPool?.name}`).values()].flatMap((rows) => {
      const first = rows.find(({ kind }) => kind === 'zfspool') ?? rows[0]
      if (!first?.zfsPool) return []
      const { node, storage, zfsPool } = first
      const users = [...new Set(rows.flatMap((row) => guestsUsingStorage(row, guests, guestConfigs)))]
      const disks = lastDisksOf(node, zfsPool.name, observed)
      const error = rows.map(({ fault }) => fault?.error ?? '').join(' ')
      const lacksDisks = /no such pool|cannot import '[^']+': (?:I\/O error|one or more|insufficient)/.test(error)
      const reason = isForeignPoolError(error)
        ? 'foreign'
        : lacksDisks
          ? disks.length > 0
            ? 'disks'
            : 'unknown'
          : 'exported'
      const fallen = rows.filter(({ kind, fault }) => kind === 'dir' && !fault?.error)
      return [
        {
          subject: poolSubject(node, zfsPool.name),
          severity: users.length > 0 || fallen.length > 0 ? ('critical' as const) : ('warning' as const),
          ...(users.length > 0 && { impact: 'outage' as const }),
          // A node that has just booted may still be importing it.
          mayPass: reason === 'exported',
          params: {
            node,
            pool: zfsPool.name,
            storage,
            reason,
            context: fallen.length > 0 ? `${reason}WithDirectory` : reason,
            storages: joinSorted(rows.map((row) => row.storage)),
            directories: joinSorted(fallen.map((row) => row.storage)),
            disks: joinSorted(disks),
          },
          evidence: rows.map((row) => evidenceFrom(storages, `status of ${row.id}`, row.fault?.error ?? 'no pool')),
          explains: [
            ...rows.map((row) => storageSubject(row)),
            ...users.filter(showsStorageSymptom).map((guest) => guestSubject(guest)),
          ],
        },
      ]
    })
  },
})
