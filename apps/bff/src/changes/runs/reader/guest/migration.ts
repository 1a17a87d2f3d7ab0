import type { CallReply, PveApi } from '@steward/pve-client'
import type { GuestNow, MigrationNow } from '@steward/runbooks'
import { readContainerMigration } from './container-migration.ts'

export async function readMigration(
  api: PveApi,
  { kind, node, vmid }: GuestNow,
  target: string | undefined,
): Promise<MigrationNow | null> {
  if (kind === 'lxc') return readContainerMigration(api, { node, vmid, target })
  const params = { node, vmid, ...(target !== undefined && { target }) }
  return toMigration((await api.call('qemuMigratePreconditions', params)).data)
}

type Preconditions = CallReply<'qemuMigratePreconditions'>

/** PVE lists every node under those that are not allowed; only one with a reason is refused (measured on 9.2). */
export function toMigration(data: Preconditions): MigrationNow {
  // PVE before 8.4 does not say whether such devices can move along, so they cannot.
  const mapped: NonNullable<Preconditions['mapped-resource-info']> =
    data['mapped-resource-info'] ?? Object.fromEntries((data['mapped-resources'] ?? []).map((key) => [key, {}]))
  const refused = Object.entries(data.not_allowed_nodes ?? {}).map(([node, why]) => [
    node,
    {
      storages: why.unavailable_storages ?? [],
      devices: why['unavailable-resources'] ?? [],
      ha: (why['blocking-ha-resources'] ?? []).map(({ sid }) => sid),
    },
  ])
  return {
    refused: Object.fromEntries(refused),
    localDisks: data.local_disks.map((disk) => ({
      volid: disk.volid,
      size: disk.size ?? 0,
      cdrom: disk.cdrom === 1,
      cloudInit: disk.is_cloudinit === 1,
      memory: disk.is_vmstate === 1,
      snapshots: Object.keys(disk.referenced_in_snapshot ?? {}),
    })),
    localDevices: data.local_resources.filter((key) => !(key in mapped)),
    mappedDevices: Object.entries(mapped).flatMap(([key, device]) => (device['live-migration'] === 1 ? [] : [key])),
    together: data['dependent-ha-resources'] ?? [],
  }
}
