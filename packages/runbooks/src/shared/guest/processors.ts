import type { RunCheck } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { block } from '../../define-runbook.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

/** CPUs of a VM and of its node, if the VM has more. */
export type CpuExcess = { cores: number; cpus: number }

/** Whether a configuration has more CPUs than its node; null if it does not, or if the node's number is not known. */
export function cpuExcessIn({ cores, sockets }: ConfigValues, cpus: number | null): CpuExcess | null {
  const count = Number(cores ?? 1) * Number(sockets ?? 1)
  return cpus && count > cpus ? { cores: count, cpus } : null
}

/** Reads whether a VM has more CPUs than its node; null if it does not, or if a number is not known. */
export async function readCpuExcess({ kind, node, vmid }: GuestNow, pve: PveReader): Promise<CpuExcess | null> {
  const cpus = (await pve.cluster.nodes()).find(({ name }) => name === node)?.cpus ?? null
  const cores = kind === 'qemu' ? await pve.guest.vcpus(vmid) : null
  return cpus !== null && cores !== null && cpus > 0 && cores > cpus ? { cores, cpus } : null
}

/** PVE does not start a VM with more CPUs than its node (qemu-server: src/PVE/QemuServer.pm, config_to_command). */
export const cpuExcessCheck = (node: string, tooMany: CpuExcess | null | undefined): RunCheck[] =>
  tooMany ? [block('cores', say('new.too-many-cores', { node, ...tooMany }))] : []

/** Checks `vcpus`. PVE saves any number, but QEMU does not start with more active CPUs than the VM has. */
export function activeCpuChecks({ cores, sockets, vcpus }: ConfigValues): RunCheck[] {
  const total = Number(cores ?? 1) * Number(sockets ?? 1)
  return Number(vcpus ?? 0) > total
    ? [block('vcpus', say('config.vcpus-over-cores', { vcpus: Number(vcpus), total }))]
    : []
}
