import type { GuestKind } from '@steward/contracts'
import { parseDisk, parseDisks, type ConfigValues, type DiskRole } from '@steward/pve-format'

const ofVolumes = ['btrfs', 'lvmthin', 'rbd', 'zfspool']
/**
 * The feature `clone` of pve-storage's plugins. File-based storages would create qcow2 files, which containers cannot
 * use.
 */
const linkable: Readonly<Record<GuestKind, ReadonlySet<string>>> = {
  qemu: new Set([...ofVolumes, 'zfs', 'dir', 'nfs', 'cifs', 'cephfs', 'glusterfs']),
  lxc: new Set(ofVolumes),
}

/** Whether a template on this type of storage supports linked clones; otherwise it can only be cloned in full. */
export const supportsLinkedClones = (guest: GuestKind, storage: string | null): boolean =>
  storage !== null && linkable[guest].has(storage)

/** Whether a template has a disk that was added after its conversion, and so cannot be shared with linked clones. */
export const hasUnsharableDisk = (config: ConfigValues): boolean =>
  parseDisks(config).some(({ role, volume }) => isShared(role) && !/(?:^|[:/])base(?:vol)?-[^/]*$/.test(volume))
const isShared = (role: DiskRole) => ['disk', 'efi', 'root', 'mount'].includes(role)

/**
 * Storages of the disks that a linked clone shares with its template: includes the EFI disk, but not the TPM state,
 * which is copied.
 */
export const linkedStorages = (config: ConfigValues): string[] =>
  parseDisks(config).flatMap(({ role, storage }) => (storage !== null && isShared(role) ? [storage] : []))

/**
 * All storages that a guest uses, including those of its CDs: PVE clones to another node only if all are shared
 * (qemu-server: src/PVE/API2/Qemu.pm, clone_vm).
 */
export const allStoragesUsed = (config: ConfigValues): string[] => [
  ...new Set(
    Object.entries(config).flatMap(([key, line]) => {
      const isVolume = /^(rootfs|(?:mp|scsi|virtio|sata|ide|efidisk|tpmstate)\d+)$/.test(key)
      const { storage } = isVolume ? parseDisk(key, line) : { storage: null }
      return storage === null ? [] : [storage]
    }),
  ),
]
