import type { RunCheck } from '@steward/contracts'
import { isDataDisk, parseDisks, type ConfigValues } from '@steward/pve-format'
import { warn } from '../define-runbook.ts'
import type { ListedGuest, PveReader, GuestNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isExcludedFromBackup } from '../shared/guest/drive-line.ts'
import type { DeviceProblem } from '../shared/guest/network-devices.ts'
import { readDefaults, type Options } from './job.ts'

/** Names of the containers that the job's mode cannot back up while they run; missing if there are none. */
export type SubvolumeReadings = { onSubvolumes?: readonly string[] }

export async function readSubvolumes(
  options: Options,
  guests: readonly ListedGuest[],
  pve: PveReader,
): Promise<SubvolumeReadings> {
  const configs = new Map(pve.safety.knownConfigs().map((config) => [config.vmid, config]))
  const affected = guests.filter(({ vmid, node }) => {
    const config = configs.get(vmid)
    return config && unmountableSnapshots({ kind: config.kind, node, status: 'running' }, config.values, pve).length > 0
  })
  const onSubvolumes: string[] = []
  for (const [node, containers] of Map.groupBy(affected, (guest) => guest.node)) {
    const mode = options['mode'] ?? (await readDefaults(options, node, pve))?.['mode'] ?? 'snapshot'
    if (mode === 'snapshot') onSubvolumes.push(...containers.map(({ name }) => name))
  }
  return onSubvolumes.length > 0 ? { onSubvolumes } : {}
}

export const subvolumeChecks = ({ onSubvolumes }: SubvolumeReadings): RunCheck[] =>
  onSubvolumes ? [warn('subvolumes', say('job.btrfs-subvolumes', { names: onSubvolumes.join(', ') }))] : []

/** PVE takes the snapshot of a btrfs subvolume, but cannot mount it (pve-container: src/PVE/LXC.pm, mountpoint_mount). */
export function unmountableSnapshots(
  { kind, status, node }: Pick<GuestNow, 'kind' | 'status' | 'node'>,
  values: ConfigValues,
  pve: PveReader,
): DeviceProblem[] {
  if (kind !== 'lxc' || status !== 'running') return []
  return parseDisks(values)
    .filter((disk) => isDataDisk(disk) && !isExcludedFromBackup('lxc')(disk))
    .filter(({ volume, storage }) => volume.endsWith('.subvol') && pve.storage.kind(node, storage ?? '') === 'btrfs')
    .map(({ key }) => ({ part: key, isSure: true, says: say('backup.btrfs-subvolume', { disk: key }) }))
}
