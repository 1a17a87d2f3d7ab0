import type { RunCheck } from '@steward/contracts'
import { parseDisks, type ConfigValues } from '@steward/pve-format'
import { block, listChecks, warn } from '../define-runbook.ts'
import { usesKvm } from '../shared/guest/kvm.ts'
import { hotplugChecks } from '../shared/guest/memory.ts'
import { deviceProblemChecks } from '../shared/guest/network-devices.ts'
import { activeCpuChecks, cpuExcessCheck, cpuExcessIn } from '../shared/guest/processors.ts'
import { readStartProblems } from '../shared/guest/next-start.ts'
import { haStateChecks } from '../shared/guest/checks.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { EffectGuest, StartsGuest, StopsGuest } from '../effect.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { SafetyContext, EffectResult, SafetyCheck } from './result.ts'
import { dependentChecks } from './forecast/network.ts'
import { machineVersionChecks } from './stored-disks.ts'

const haChecks = (guest: EffectGuest): SafetyCheck[] =>
  haStateChecks({ guest }).map((check) => ({ ...check, rules: ['ha-service-error'] }))

export const checkGuestStop = ({ guest }: StopsGuest, { pve }: SafetyContext): EffectResult => ({
  checks: guest ? [...haChecks(guest), ...dependentChecks(guest.vmid, pve)] : [],
})

export async function checkGuestStart(effect: StartsGuest, context: SafetyContext): Promise<EffectResult> {
  const { pve } = context
  const { guest, node, config, optional } = effect
  if (effect.isHaRequest && !guest)
    return {
      checks: [{ ...warn('start', say('power.start-unchecked')), unchecked: true }],
      replaces: ['ha-service-error', 'vcpus-over-node', ...readAgain],
    }
  const ha = guest && !effect.isHaRequest ? haChecks(guest) : []
  if (config === undefined) return { checks: ha, replaces: ['ha-service-error'] }
  const values = await configOf(effect, pve)
  const known = values ?? (guest && (await pve.safety.config(guest))) ?? {}
  // A new guest's source counts as another guest that may use the same device.
  const place = { kind: guest?.kind ?? ('rootfs' in known ? 'lxc' : 'qemu'), node, vmid: guest?.vmid ?? 0 } as const
  const quorate = await pve.cluster.quorate(node)
  const obstacles = listChecks(
    // PVE accepts a reboot without quorum, shuts the guest down, and then refuses to start it.
    quorate === false && quorateCheck({ quorate }),
    deviceProblemChecks(values ? await readStartProblems(values, place, pve) : []),
    place.kind === 'qemu' && [
      ...(await cpuChecks(known, node, pve)),
      ...(await machineVersionChecks(known, context)),
      ...hotplugChecks(values ?? {}),
    ],
  )
  return {
    checks: [...ha, ...(optional ? obstacles.map(asWarning) : obstacles)],
    storages: parseDisks(known).flatMap(({ role, storage }) => (storage === null || role === 'unused' ? [] : storage)),
    replaces: ['ha-service-error', 'vcpus-over-node', ...(values ? readAgain : [])],
  }
}

/** A start that would harm the node stays blocked: unlike the others, it does not simply fail. */
const asWarning = (check: RunCheck): RunCheck =>
  check.level === 'warning' || check.overrideKey ? check : warn(check.id, check.says)

const readAgain = ['bridge-missing-on-node', 'storage-gone-in-use', 'storage-unavailable', 'storage-disabled-in-use']

/** The configuration that the guest starts with; null in a very large batch, whose child runs do not request it. */
async function configOf({ guest, config }: StartsGuest, pve: PveReader): Promise<ConfigValues | null> {
  if (typeof config === 'object' && 'values' in config) return config.values
  if (!guest || config === undefined) return null
  return config === 'present' ? pve.guest.atNextStart(guest) : pve.guest.snapshotConfig(guest, config.snapshot)
}

/**
 * PVE refuses to start a VM that has more CPUs than its node, or uses KVM on a node without it (qemu-server:
 * src/PVE/QemuServer.pm, config_to_command).
 */
async function cpuChecks(values: ConfigValues, node: string, pve: PveReader): Promise<RunCheck[]> {
  const { cpus = null, hvm = null } = (await pve.cluster.nodes()).find(({ name }) => name === node) ?? {}
  return listChecks(
    hvm === false && usesKvm(values) && block('kvm', say('kvm.missing', { node })),
    cpuExcessCheck(node, cpuExcessIn(values, cpus)),
    activeCpuChecks(values),
  )
}
