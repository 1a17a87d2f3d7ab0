import { parseProperty, type ConfigValues } from '@steward/pve-format'

/** What replication does with the volumes of a guest, by their configuration keys. */
export type ReplicationVolumes = {
  copied: string[]
  /** Volumes with `replicate=0`, which the guest lacks on the target. */
  skipped: string[]
  /** Volumes because of which PVE refuses the job. */
  unsupported: string[]
  /** The storages of the copied volumes. */
  storages: string[]
}

const volumeKey = /^((scsi|virtio|sata|ide|efidisk|tpmstate|mp|unused)\d+|rootfs)$/

/** qemu-server: src/PVE/QemuConfig.pm, and pve-container: src/PVE/LXC/Config.pm, get_replicatable_volumes */
export function classifyVolumes(
  config: ConfigValues,
  storageOf: (id: string) => { kind: string | null; shared: boolean },
): ReplicationVolumes {
  const found: ReplicationVolumes = { copied: [], skipped: [], unsupported: [], storages: [] }
  for (const [key, line] of Object.entries(config).toSorted(([a], [b]) => a.localeCompare(b))) {
    if (!volumeKey.test(key)) continue
    const volume = parseProperty(line).first ?? ''
    if (/\bmedia=cdrom\b/.test(line) && !volume.includes('cloudinit')) continue
    const id = volume.startsWith('/') ? null : (volume.split(':')[0] ?? null)
    const storage = id === null ? null : storageOf(id)
    if (storage?.shared) continue
    if (/\breplicate=(0|no|off|false)\b/.test(line)) found.skipped.push(key)
    else if (id === null || storage?.kind !== 'zfspool') found.unsupported.push(key)
    else {
      found.copied.push(key)
      if (!found.storages.includes(id)) found.storages.push(id)
    }
  }
  return found
}
