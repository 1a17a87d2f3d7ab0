import { accountNameOf } from '../world/backup-server.ts'
import type { Config, Guest } from '../world/guest.ts'
import type { Storage, Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'

/** The guest configuration stored in a backup. Backups that a scenario describes contain the current configuration. */
export function configInBackup(world: World, volume: Volume): Config | undefined {
  const owner = volume.vmid ?? Number(/vzdump-(?:qemu|lxc)-(\d+)-/.exec(volume.name)?.[1])
  const guest = world.guests.get(owner)
  return volume.archived ?? (guest && hasTypeOf(guest, volume) ? guest.config : undefined)
}

/** A VM's backup under the VMID of a container is that of a former guest. */
export const hasTypeOf = ({ type }: Guest, { name }: Volume): boolean =>
  !(type === 'lxc' ? /vzdump-qemu-|backup\/vm\// : /vzdump-lxc-|backup\/ct\//).test(name)

/** Keeps such backups from changing with a guest that is about to be replaced. */
export function pinBackupConfigs(world: World, vmid: number): void {
  const guest = world.guests.get(vmid)
  if (!guest) return
  for (const storage of world.storages.values())
    storage.volumes = storage.volumes.map((volume) =>
      volume.content === 'backup' && volume.vmid === vmid && hasTypeOf(guest, volume)
        ? { archived: { ...guest.config }, system: guest.system, ...volume }
        : volume,
    )
}

/** A Backup Server lists every backup, but its client only opens a finished one, and only with its key. */
export function whyUnopenable({ type, config }: Storage, { name, size, encrypted }: Volume): string | null {
  if (type !== 'pbs') return null
  const manifest = `/datastore/${config.datastore ?? 'store'}/${name.replace('backup/', '')}/index.json.blob`
  if (size === 1) return `open file "${manifest}" failed - not found`
  const [needed, present] = [encrypted, config['encryption-key']].map((key) => key?.toString().slice(0, 23))
  if (needed === undefined || needed === present) return null
  return present
    ? `wrong key - unable to verify signature since manifest's key ${needed} does not match provided key ${present}`
    : `missing key - manifest was created with key ${needed}`
}

/** What PVE says if the client fails to restore a part of a backup. The client's reason is only in the log. */
export function failedRestoreCommand(storage: Storage, { name }: Volume, part: string): string {
  const { server, datastore, namespace, 'encryption-key': key } = storage.config
  const words = [
    key === undefined ? "'--crypt-mode=none'" : "'--crypt-mode=encrypt' '--keyfd=12'",
    `${name.replace('backup/', '')} ${part} --repository ${accountNameOf(storage)}@${server}:${datastore}`,
    ...(namespace === undefined ? [] : [`--ns ${namespace}`]),
  ]
  return `command '/usr/bin/proxmox-backup-client restore ${words.join(' ')}' failed: exit code 255`
}
