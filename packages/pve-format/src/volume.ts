/** `STORAGE:NAME`, the id of everything on a storage. */
export type Volume = { storage: string; name: string }

/** Parses a volume id. Returns null for `none`, for a path on the node, and for invalid input. */
export function parseVolume(text: string): Volume | null {
  const [, storage, name] = /^([A-Za-z][\w.-]*):(.+)$/.exec(text) ?? []
  return storage === undefined || name === undefined ? null : { storage, name }
}

export const printVolume = ({ storage, name }: Volume): string => `${storage}:${name}`

/**
 * Matches `vm-9-cloudinit`, `9/vm-9-cloudinit.qcow2` on file-based storages, and the short form `cloudinit`, which
 * creates one. An image called `cloudinit.iso` is an ordinary CD (qemu-server: src/PVE/QemuServer/Drive.pm,
 * drive_is_cloudinit).
 */
export const isCloudInitVolume = (text: string): boolean =>
  /(?:^|[:/])(?:vm-\d+-)?cloudinit(?:\.(?:raw|qcow2?|qed|vmdk|cloop))?$/.test(text)

/**
 * VMID of the template that a volume depends on: `900/base-900-disk-0.qcow2/140/vm-140-disk-0.qcow2`,
 * `base-900-disk-0/vm-140-disk-0`. Also null on LVM-thin, where a linked clone no longer needs its template.
 */
export function baseTemplateVmid(volume: string): number | null {
  const [, vmid] = /(?:^|[:/])base(?:vol)?-(\d{3,9})-disk-[^/]+\/[^/]/.exec(volume) ?? []
  return vmid === undefined ? null : Number(vmid)
}

/**
 * The VMID that owns a volume, so that PVE deletes it with that guest; null for paths and ISO images. On file-based
 * storages the directory decides (pve-storage: src/PVE/Storage/Plugin.pm, parse_volname), and elsewhere the name.
 */
export function ownerOfVolume(volid: string): number | null {
  const name = parseVolume(volid)?.name ?? ''
  const [, folder, named] = /(?:^|\/)(?:(\d+)\/[^/]+|(?:vm|subvol|base|basevol)-(\d+)-[^/]*)$/.exec(name) ?? []
  const vmid = folder ?? named
  return vmid === undefined ? null : Number(vmid)
}
