import { editStorage, repairNamedThinPool } from '@steward/causes/repairs'
import type { StorageRow } from '@steward/contracts'
import { hasStorageFailed } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { jobWakesBackupServer } from '../../helpers/backup-jobs.ts'
import { explainFailure, ifConclusive } from '../../helpers/explanations.ts'
import { guestSubject } from '../../helpers/guests.ts'
import { knowledgeInputs } from '../../helpers/knowledge.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { thinPoolParam } from '../../helpers/pool-storages.ts'
import {
  isStorageHanging,
  showsStorageSymptom,
  storageId,
  storageParams,
  storageSubject,
  guestsBindingShare,
  guestsUsingStorage,
} from '../../helpers/storages.ts'

/**
 * pvestatd also lists a storage as inactive if its check took too long, and PVE calls a directory unreachable if a look
 * at it takes two seconds (pve-storage: src/PVE/Storage/Plugin.pm, activate_storage).
 */
const hasOnlyTimedOut = ({ fault }: StorageRow): boolean =>
  fault?.reason !== 'pool-failed' && /^$|time(?:d )?out|is unreachable/i.test(fault?.error ?? '')

/**
 * A storage that does not respond blocks starts, stops and backups of its guests, and finally the node’s usage data. A
 * shared one is reported once, however many nodes have lost it.
 */
export const storageUnavailable = defineRule({
  id: 'storage-unavailable',
  area: 'storage',
  severity: 'warning',
  traits: { logUnit: 'pvestatd' },
  causedBy: ['storage-access', 'network'],
  effects: { warns: ['starts-guest', 'takes-space', 'relies-on-backup', 'deletes-disks'], scope: 'storage' },
  needs: ['storages', 'nodes', 'guests', 'guestConfigs'],
  wants: [...knowledgeInputs, 'pvestatd', 'backupJobs', 'tasks'],
  atOnce: true,
  incident: 'begins',
  fix: 'find-dead-storage',
  repairs: [repairNamedThinPool, editStorage],
  alsoRepairedBy: ['storage-edit', 'storage-remove', 'settings-put-back'],
  check: (inputs) => {
    const { storages, nodes, guests, guestConfigs, pvestatd, backupJobs, tasks } = inputs
    const hangs = isStorageHanging(pvestatd)
    const online = new Set(onlineNodesOf(nodes).map((node) => node.name))
    const isMissed = (row: StorageRow) => hangs(row) || (hasStorageFailed(row) && online.has(row.node))
    // `zfs-pool-missing` reports those together.
    const own = storages.value.filter((row) => isMissed(row) && row.fault?.reason !== 'pool-missing')
    return [...Map.groupBy(own, storageId)].flatMap(([id, rows]) => {
      const [first] = rows
      if (!first) return []
      const binding = rows.flatMap((row) => guestsBindingShare(row, inputs))
      const users = [...new Set([...rows.flatMap((row) => guestsUsingStorage(row, guests, guestConfigs)), ...binding])]
      const { fault, node, storage } = rows.find((row) => row.fault?.error) ?? first
      const error = fault?.error
      const failure = { type: 'storage', status: error ?? null, log: [] }
      const jobs = isMissingInput(backupJobs) ? [] : backupJobs.value
      const isAsleep =
        users.length === 0 &&
        !rows.some(hangs) &&
        jobs.some((job) => job.storage === first.storage && jobWakesBackupServer(job, tasks))
      return [
        {
          subject: storageSubject(first),
          severity: isAsleep ? ('notice' as const) : users.length > 0 ? ('critical' as const) : ('warning' as const),
          ...(users.length > 0 && { impact: 'outage' as const }),
          mayPass: rows.every(hasOnlyTimedOut),
          explanation: error ? ifConclusive(explainFailure(inputs, fault, { failure, node, storage })) : undefined,
          params: {
            ...storageParams(first),
            ...(fault?.reason === 'pool-failed' && thinPoolParam(storage, inputs)),
            nodes: joinSorted(rows.map(({ node }) => node)),
            guests: users.length,
            ...(users.length === 0
              ? { context: 'unused' }
              : { names: joinSorted([...new Set(users.map(({ name, id }) => name ?? id))]) }),
            ...(error && { error, context: users.length === 0 ? 'unusedError' : 'error' }),
          },
          evidence: rows.map((row) =>
            evidenceFrom(
              storages,
              `status of ${row.id}`,
              hangs(row) ? 'no answer' : (row.fault?.error ?? 'not active'),
            ),
          ),
          // pvestatd waits for a hanging storage, and then reports nothing about the node's other storages either. Each
          // node is checked separately.
          explains: [
            ...(rows.some(hangs) ? storages.value.filter((row) => storageId(row) === id) : rows).map(({ node }) =>
              nodeSubject(node, 'statistics'),
            ),
            ...rows.flatMap((row) => (row.kind === 'nfs' ? [nodeSubject(row.node, 'nfs')] : [])),
            ...users
              .filter((guest) => showsStorageSymptom(guest) || binding.includes(guest))
              .map((guest) => guestSubject(guest)),
          ],
        },
      ]
    })
  },
})
