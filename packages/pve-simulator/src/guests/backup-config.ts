import type { Config } from '../world/guest.ts'
import type { Volume } from '../world/storage.ts'
import type { World } from '../world/world.ts'

/** The guest configuration stored in a backup. Backups that a scenario describes contain the current configuration. */
export function configInBackup(world: World, volume: Volume): Config | undefined {
  const owner = volume.vmid ?? Number(/vzdump-(?:qemu|lxc)-(\d+)-/.exec(volume.name)?.[1])
  return volume.archived ?? world.guests.get(owner)?.config
}

/** Keeps such backups from changing with a guest that is about to be replaced. */
export function pinBackupConfigs(world: World, vmid: number): void {
  const config = world.guests.get(vmid)?.config
  if (!config) return
  for (const storage of world.storages.values())
    storage.volumes = storage.volumes.map((volume) =>
      volume.content === 'backup' && volume.vmid === vmid ? { archived: { ...config }, ...volume } : volume,
    )
}
