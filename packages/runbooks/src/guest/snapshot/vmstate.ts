import type { ConfigValues } from '@steward/pve-format'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { disksToCopy } from '../clone/clone.ts'

export type VmStateStorage = {
  /** The storage for the memory. */
  storage: string
  /** Devices whose state cannot be saved. */
  devices: string[]
}

/**
 * Devices that prevent saving a running VM: PCI devices, shared directories, encrypted memory (qemu-server:
 * src/PVE/API2/Qemu.pm, vm_suspend; src/PVE/QemuMigrate/Helpers.pm, check_non_migratable_resources).
 */
export const devicesBlockingStateSave = (values: ConfigValues): string[] =>
  Object.keys(values)
    .filter((key) => /^(?:hostpci\d+|virtiofs\d+|amd-sev|intel-tdx)$/.test(key))
    .toSorted()

/** The storage that PVE will choose (qemu-server: src/PVE/QemuConfig.pm, find_vmstate_storage). */
export async function readVmStateStorage(guest: GuestNow, pve: PveReader): Promise<VmStateStorage> {
  const [{ values }, storages] = await Promise.all([pve.guest.config(guest), pve.storage.on(guest.node)])
  const used = new Set(disksToCopy(values).map(({ storage }) => storage))
  const places = storages
    .filter(({ storage }) => used.has(storage))
    .toSorted((a, b) => (a.storage < b.storage ? -1 : 1))
  const storage = values['vmstatestorage'] ?? (places.find(({ shared }) => shared) ?? places[0])?.storage ?? 'local'
  return { storage, devices: devicesBlockingStateSave(values) }
}
