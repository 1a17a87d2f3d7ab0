import type { StorageRow } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { jobWakesBackupServer } from '../../helpers/backup-jobs.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import {
  isStorageHanging,
  storageId,
  storageParams,
  storageSubject,
  guestsUsingStorage,
} from '../../helpers/storages.ts'

/**
 * A storage that does not respond blocks starts, stops and backups of its guests, and finally the node’s usage data. A
 * shared one is reported once, however many nodes have lost it.
 */
export const storageUnavailable = defineRule({
  id: 'storage-unavailable',
  area: 'storage',
  severity: 'warning',
  effects: { warns: ['starts-guest', 'takes-space', 'relies-on-backup', 'deletes-disks'], scope: 'storage' },
  needs: ['storages', 'nodes', 'guests', 'guestConfigs'],
  wants: ['pvestatd', 'backupJobs', 'tasks'],
  atOnce: true,
  fix: 'find-dead-storage',
  check: ({ storages, nodes, guests, guestConfigs, pvestatd, backupJobs, tasks }) => {
    const hangs = isStorageHanging(pvestatd)
    const online = new Set(onlineNodesOf(nodes).map((node) => node.name))
    const isMissed = (row: StorageRow) =>
      hangs(row) || (row.state !== 'available' && row.unknown === 'read-failed' && online.has(row.node))
    return [...Map.groupBy(storages.value.filter(isMissed), storageId)].flatMap(([id, rows]) => {
      const [first] = rows
      if (!first) return []
      const users = rows.flatMap((row) => guestsUsingStorage(row, guests, guestConfigs))
      const jobs = isMissingInput(backupJobs) ? [] : backupJobs.value
      const isAsleep =
        users.length === 0 &&
        !rows.some(hangs) &&
        jobs.some((job) => job.storage === first.storage && jobWakesBackupServer(job, tasks))
      return [
        {
          subject: storageSubject(first),
          severity: isAsleep
            ? ('notice' as const)
            : users.some((guest) => guest.state !== 'stopped')
              ? ('critical' as const)
              : ('warning' as const),
          params: {
            ...storageParams(first),
            nodes: joinSorted(rows.map(({ node }) => node)),
            guests: users.length,
            ...(users.length === 0
              ? { context: 'unused' }
              : { names: joinSorted([...new Set(users.map(({ name, id }) => name ?? id))]) }),
          },
          evidence: rows.map((row) =>
            evidenceFrom(storages, `status of ${row.id}`, hangs(row) ? 'no answer' : (row.unknown ?? row.state)),
          ),
          // pvestatd waits for a hanging storage, and then reports nothing about the node's other storages either. Each
          // node is checked separately.
          explains: (rows.some(hangs) ? storages.value.filter((row) => storageId(row) === id) : rows).map(({ node }) =>
            nodeSubject(node, 'statistics'),
          ),
        },
      ]
    })
  },
})
