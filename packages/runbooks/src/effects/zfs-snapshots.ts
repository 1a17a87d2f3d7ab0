import type { RunCheck } from '@steward/contracts'
import type { ZfsDataset, ZfsSnapshot } from '@steward/pve-format'
import { commandText } from '../channel/command-text.ts'
import { isDataset } from '../channel/commands.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { GuestLocation, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { foreignSnapshotsOf, readDatasets } from '../shared/zfs/datasets.ts'
import { shellLine } from '../shell-words.ts'
import type { EffectResult } from './result.ts'
import { isZfs, storagesOfDisks, type StoredDisk } from './stored-disks.ts'

/** null for a pool on another host. The name of a linked clone begins with its base. */
const zfsNameOf = ({ traits, volume }: StoredDisk): string | null =>
  traits?.kind === 'zfspool' ? `${traits.pool ?? ''}/${volume.split(/[:/]/).at(-1) ?? ''}` : null

/** Also null for a name that the command for a disk's snapshots does not accept, such as a template's. */
export function datasetOf(disk: StoredDisk): string | null {
  const dataset = zfsNameOf(disk)
  return dataset !== null && isDataset(dataset) ? dataset : null
}

export const listSnapshotsCommand = (dataset: string): string => commandText({ name: 'zfs-snapshots', dataset })

/** What ZFS says about a guest's disk; null without SSH access. */
export async function readZfsVolume(
  disk: StoredDisk,
  node: string,
  pve: PveReader,
): Promise<(Partial<ZfsDataset> & Pick<ZfsDataset, 'name' | 'snapshots'>) | null> {
  const of = zfsNameOf(disk)
  const listed = of === null ? null : await readDatasets(pve, { node, of, withSnapshots: true })
  return of === null || !listed ? null : (listed.find(({ name }) => name === of) ?? { name: of, snapshots: [] })
}

/** PVE only finds a hold after it has begun, and then leaves its lock or the volume behind. */
export function holdChecks(dataset: string, destroyed: readonly ZfsSnapshot[]): RunCheck[] {
  const held = destroyed.find(({ isHeld }) => isHeld)
  if (!held) return []
  const snapshot = `${dataset}@${held.name}`
  const check = block(`held-${dataset}`, say('safety.zfs-held', { snapshot }))
  return [{ ...check, command: shellLine(['zfs', 'holds', snapshot]) }]
}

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
  const holds: RunCheck[] = []
  for (const disk of disks.filter((stored) => isZfs(stored) && stored.role !== 'cloudinit')) {
    const volume = await readZfsVolume(disk, owner.node, pve)
    if (!volume) {
      unlisted.push(disk)
      continue
    }
    holds.push(...holdChecks(volume.name, volume.snapshots))
    const own = volume.snapshots.length > 0 && 'vmid' in owner ? await pve.guest.snapshots(owner) : []
    const foreign = foreignSnapshotsOf(volume.snapshots, own).map(({ name }) => name)
    const [oldest] = foreign
    if (oldest === undefined) continue
    const params = { volid: disk.volume, count: foreign.length, oldest, newest: foreign.at(-1) ?? oldest }
    losses.push(warn(`zfs-${disk.volume}`, say('safety.zfs-destroys', params)))
  }
  const storages = storagesOfDisks(unlisted).join(', ')
  return {
    checks: listChecks(
      holds,
      losses,
      unlisted.length > 0 && { ...warn('zfs-unlisted', say('safety.zfs-may-destroy', { storages })), unchecked: true },
    ),
    ...(losses.length > 0 && {
      confirm: owner.name,
      impact: { downtime: 'none', data: 'lost', says: say('safety.zfs-costs') },
    }),
  }
}
