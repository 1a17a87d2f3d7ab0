import { drivesOf, type Drive, type Guest } from '../world/guest.ts'
import type { Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'

export type VolumeFeature = 'snapshot' | 'clone' | 'template' | 'copy'

/** An ordinary volume, or the base of linked clones. */
type State = 'current' | 'base'
type Able = Partial<Record<VolumeFeature, Partial<Record<State, readonly string[] | 'any'>>>>

const files = ['qcow2', 'raw', 'vmdk']
const whole: Able = {
  snapshot: { current: 'any' },
  clone: { base: 'any' },
  template: { current: 'any' },
  copy: { base: 'any', current: 'any' },
}
const folder: Able = {
  snapshot: { current: ['qcow2'] },
  clone: { base: files },
  template: { current: [...files, 'subvol'] },
  copy: { base: files, current: files },
}

/**
 * Features by type of storage and format of the volume (pve-storage: src/PVE/Storage/*Plugin.pm, volume_has_feature).
 */
const abilities: Readonly<Record<Storage['type'], Able>> = {
  dir: folder,
  nfs: folder,
  cifs: folder,
  cephfs: {},
  btrfs: {
    snapshot: { current: ['qcow2', 'raw', 'subvol'] },
    clone: { base: [...files, 'subvol'], current: ['raw'] },
    template: { current: [...files, 'subvol'] },
    copy: { base: [...files, 'subvol'], current: [...files, 'subvol'] },
  },
  lvm: { snapshot: { current: ['qcow2'] }, copy: { base: ['qcow2', 'raw'], current: ['qcow2', 'raw'] } },
  lvmthin: whole,
  zfspool: whole,
  zfs: whole,
  rbd: whole,
  iscsi: {},
  pbs: {},
}

/**
 * Whether a volume is a base image. Only the last path segment counts, because a linked clone's name also contains its
 * base: `nas:900/base-900-disk-0.qcow2/113/vm-113-disk-0.qcow2`.
 */
const isBase = ({ volid }: Drive): boolean => /(?:^|[:/])base(?:vol)?-\d+-[^/]*$/.test(volid)

export function volumeFormatOf(storage: Storage, { volid }: Drive): string {
  const ending = /\.(raw|qcow2|vmdk|subvol)$/.exec(volid)?.[1]
  return ending ?? (/subvol-|basevol-/.test(volid) && storage.type !== 'lvmthin' ? 'subvol' : 'raw')
}

/** A linked clone on a file-based storage is a qcow2 image, which containers cannot use. */
const isLinkedFile = (storage: Storage, feature: VolumeFeature, type: Guest['type']): boolean =>
  type === 'lxc' && feature === 'clone' && abilities[storage.type] === folder

export function volumeSupportsFeature(
  storage: Storage,
  feature: VolumeFeature,
  drive: Drive,
  type: Guest['type'],
): boolean {
  if (isLinkedFile(storage, feature, type)) return false
  const able = abilities[storage.type][feature]?.[isBase(drive) ? 'base' : 'current']
  return able === 'any' || (able?.includes(volumeFormatOf(storage, drive)) ?? false)
}

/** Whether all of a guest's disks support a storage feature. A host path never does. */
export const guestSupportsFeature = (world: World, guest: Guest, feature: VolumeFeature): boolean =>
  drivesOf(guest.config)
    .filter((drive) => !drive.cdrom && !drive.key.startsWith('unused'))
    .every((drive) => {
      const storage = world.storages.get(drive.storage ?? '')
      return storage !== undefined && volumeSupportsFeature(storage, feature, drive, guest.type)
    })
