import type { RunCheck } from '@steward/contracts'
import { isPveTrue, configuredMemoryMib, type ConfigValues } from '@steward/pve-format'
import { block } from '../../define-runbook.ts'
import { say } from '../../say.ts'

/**
 * Blocks a minimum memory above the VM's memory, which PVE refuses to save (qemu-server: src/PVE/API2/Qemu.pm,
 * update_vm_api).
 */
export function balloonChecks(values: ConfigValues): RunCheck[] {
  const balloon = Number(values['balloon'] ?? 0)
  const memory = Number(configuredMemoryMib(values))
  return balloon > memory ? [block('balloon', say('memory.below-balloon', { balloon, memory }))] : []
}

/**
 * Checks the settings for memory hot-plug. PVE saves wrong ones, but does not start the VM (qemu-server:
 * src/PVE/QemuServer/Memory.pm, config).
 */
export function hotplugChecks(values: ConfigValues): RunCheck[] {
  if (!(values['hotplug'] ?? '').split(/[,; ]/).includes('memory')) return []
  if (!isPveTrue(values['numa'])) return [block('memory-hotplug', say('memory.needs-numa'))]
  const memory = Number(configuredMemoryMib(values))
  const fitting = nextHotplugSize(memory, values)
  return fitting === memory ? [] : [block('memory-hotplug', say('memory.not-aligned', { memory, fitting }))]
}

/** Memory beyond a fixed base comes in modules, whose size doubles after every 32. All in MiB. */
function nextHotplugSize(memory: number, { hugepages, sockets }: ConfigValues): number {
  const isHuge = hugepages === '1024'
  let size = 1024 * (isHuge ? Number(sockets ?? 1) : 1)
  for (let modules = 0; size < memory; modules += 1) size += (isHuge ? 1024 : 512) * 2 ** Math.floor(modules / 32)
  return size
}
