import type { RunCheck } from '@steward/contracts'
import { block, listChecks, warn } from '../../define-runbook.ts'
import type { BackupFile, PveReader, StorageNow } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { listNames } from '../list-names.ts'

const backupStoragesOn = async (node: string, pve: PveReader) =>
  (await pve.storage.on(node)).filter(({ content }) => content.includes('backup'))

async function readGoodBackups({ node, storage, active }: StorageNow, pve: PveReader): Promise<BackupFile[] | null> {
  const files = active ? await pve.backup.files({ node, storage }).catch(nullIfUnreadable) : null
  return files && files.filter(({ fault, former }) => !fault && !former)
}

/** The good backups that the other online nodes can reach. */
async function readBackupsElsewhere(node: string, pve: PveReader): Promise<BackupFile[]> {
  const found = new Map<string, BackupFile[]>()
  for (const { name, isMember } of await pve.cluster.nodes()) {
    if (name === node || !isMember) continue
    for (const storage of await backupStoragesOn(name, pve)) {
      const key = storage.shared ? storage.storage : `${name}/${storage.storage}`
      const files = found.get(key) ?? (await readGoodBackups(storage, pve))
      if (files) found.set(key, files)
    }
  }
  return [...found.values()].flat()
}

const listVmids = (vmids: readonly number[]) => listNames([...new Set(vmids)].toSorted((a, b) => a - b).map(String))

/** The backups that leave with a running node. A guest need not exist: during a join, its backup is all there is. */
export async function checkLeavingBackups(node: string, pve: PveReader): Promise<RunCheck[]> {
  const local = (await backupStoragesOn(node, pve)).filter(({ shared }) => !shared)
  const lists = await Promise.all(local.map((storage) => readGoodBackups(storage, pve)))
  const unread = local.filter((_, at) => lists[at] === null).map(({ storage }) => storage)
  const here = lists.flatMap((files) => files ?? [])
  const elsewhere = Map.groupBy(here.length > 0 ? await readBackupsElsewhere(node, pve) : [], ({ vmid }) => vmid)
  const only = here.flatMap(({ vmid }) => (elsewhere.has(vmid) ? [] : [vmid]))
  const newest = here.flatMap(({ vmid, takenAt }) =>
    elsewhere.get(vmid)?.every((other) => other.takenAt < takenAt) ? [vmid] : [],
  )
  return listChecks(
    only.length > 0 && {
      ...block('backups', say('retire.only-backups', { node, names: listVmids(only) })),
      overrideKey: `backups:${node}`,
    },
    newest.length > 0 && warn('newest-backups', say('retire.newest-backups', { node, names: listVmids(newest) })),
    unread.length > 0 && warn('unread-backups', say('retire.unread-backups', { node, names: listNames(unread) })),
  )
}

/** The same for a node that is off, from the last lists that it gave. */
export async function checkLostBackups(node: string, pve: PveReader): Promise<RunCheck[]> {
  // A storage that does not answer must not prevent the removal.
  const storages = await backupStoragesOn(node, pve).catch(() => [])
  const local = storages.flatMap(({ storage, shared }) => (shared ? [] : [storage]))
  const newest = await pve.backup.newestOn(node, local)
  return listChecks(
    newest.length > 0 && warn('newest-backups', say('retire.newest-backups', { node, names: listVmids(newest) })),
    local.length > 0 && warn('unread-backups', say('retire.unread-backups', { node, names: listNames(local) })),
  )
}
