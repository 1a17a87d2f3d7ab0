import { parseDisks } from '@steward/pve-format'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import { lacksKvm } from '../../shared/guest/kvm.ts'
import type { DeviceProblem } from '../../shared/guest/network-devices.ts'
import { readCpuExcess } from '../../shared/guest/processors.ts'
import { readMissingDisks, readNextStartProblems } from '../../shared/guest/next-start.ts'

const noDisk: ReadonlySet<string> = new Set(['cdrom', 'cloudinit', 'unused'])

/**
 * The reasons for which PVE could not make a backup. A VM that is off is started for it in a paused state (qemu-server:
 * src/PVE/VZDump/QemuServer.pm, enforce_vm_running_for_backup), so everything that a start needs must exist.
 */
export async function readBackupProblems(guest: GuestNow, mode: string, pve: PveReader): Promise<DeviceProblem[]> {
  const isOff = guest.status === 'stopped' || mode === 'stop'
  if (guest.kind === 'lxc' || !isOff) return readMissingDisks(guest, pve)
  const { values } = await pve.guest.config(guest)
  const saved = parseDisks(values).filter((disk) => !noDisk.has(disk.role) && !isExcludedFromBackup('qemu')(disk))
  // Without disks, only the configuration is saved, for which the VM is not started.
  if (saved.length === 0) return []
  const { node } = guest
  const [parts, noKvm, tooMany] = await Promise.all([
    readNextStartProblems(guest, pve),
    lacksKvm(guest, pve),
    readCpuExcess(guest, pve),
  ])
  return [
    ...parts,
    ...(noKvm ? [{ part: 'kvm', isSure: true, says: say('kvm.missing', { node }) }] : []),
    ...(tooMany ? [{ part: 'cores', isSure: true, says: say('new.too-many-cores', { node, ...tooMany }) }] : []),
  ]
}
