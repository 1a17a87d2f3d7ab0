import type { RunCheck } from '@steward/contracts'
import { isDataset } from '../channel/commands.ts'
import { listChecks, warn } from '../define-runbook.ts'
import type { GuestLocation, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { EffectResult } from './result.ts'
import { isZfs, storagesOfDisks, type StoredDisk } from './stored-disks.ts'
import { commandText } from '../channel/command-text.ts'

/** null for a pool on another host, and for a name that SSH access does not accept. */
export function datasetOf({ traits, volume }: StoredDisk): string | null {
  // The name of a linked clone begins with its base.
  const dataset = `${traits?.pool ?? ''}/${volume.split(/[:/]/).at(-1) ?? ''}`
  return traits?.kind === 'zfspool' && isDataset(dataset) ? dataset : null
}

export const listSnapshotsCommand = (dataset: string): string => commandText({ name: 'zfs-snapshots', dataset })

/** The ZFS snapshots of a volume, oldest first; null if SSH access is missing or refuses the command. */
export async function listZfsSnapshots(disk: StoredDisk, node: string, pve: PveReader): Promise<string[] | null> {
  const dataset = datasetOf(disk)
  const printed = dataset === null ? null : await pve.node.runCommand({ name: 'zfs-snapshots', dataset }, node)
  return printed?.status === 0 ? printed.output.split('\n').flatMap((line) => line.split('@')[1] ?? []) : null
}

const isInternal = (snapshot: string): boolean => /^(?:__replicate_.*|__base__|__migration__|vzdump)$/.test(snapshot)

/**
 * PVE frees a volume with `zfs destroy -r`, which includes the snapshots of tools such as sanoid (pve-storage:
 * ZFSPoolPlugin.pm, zfs_delete_zvol). Its API does not list them.
 */
export async function checkForeignSnapshots(
  disks: readonly StoredDisk[],
  owner: { name: string } & (GuestLocation | { node: string }),
  pve: PveReader,
): Promise<EffectResult> {
  const unlisted: StoredDisk[] = []
  const losses: RunCheck[] = []
  for (const disk of disks.filter((stored) => isZfs(stored) && stored.role !== 'cloudinit')) {
    const all = await listZfsSnapshots(disk, owner.node, pve)
    if (!all) unlisted.push(disk)
    const own = all?.length && 'vmid' in owner ? await pve.guest.snapshots(owner) : []
    const foreign = (all ?? []).filter(
      (snapshot) => !isInternal(snapshot) && !own.some(({ name }) => name === snapshot),
    )
    const [oldest] = foreign
    if (oldest === undefined) continue
    const params = { volid: disk.volume, count: foreign.length, oldest, newest: foreign.at(-1) ?? oldest }
    losses.push(warn(`zfs-${disk.volume}`, say('safety.zfs-destroys', params)))
  }
  const storages = storagesOfDisks(unlisted).join(', ')
  return {
    checks: listChecks(
      losses,
      unlisted.length > 0 && { ...warn('zfs-unlisted', say('safety.zfs-may-destroy', { storages })), unchecked: true },
    ),
    ...(losses.length > 0 && {
      confirm: owner.name,
      impact: { downtime: 'none', data: 'lost', says: say('safety.zfs-costs') },
    }),
  }
}
