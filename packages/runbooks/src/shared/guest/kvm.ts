import type { RunCheck } from '@steward/contracts'
import { isSettingEnabled, type ConfigValues } from '@steward/pve-format'
import { block, warn } from '../../define-runbook.ts'
import type { FormContext } from '../../form/field-types.ts'
import { toggle } from '../../form/fields.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

const lacksHvm = ({ nodes }: FormContext, node: string): boolean =>
  nodes.find(({ name }) => name === node)?.hvm === false

/** The KVM setting of a new VM: off on a node without KVM, because the VM would not start there. */
export const kvmField = (nodeOf: (about: FormContext) => string, shown: (about: FormContext) => boolean = () => true) =>
  toggle({
    label: 'option.kvm',
    help: 'kvm.why',
    shown,
    advanced: (about) => !lacksHvm(about, nodeOf(about)),
    suggest: (about) => !lacksHvm(about, nodeOf(about)),
    why: (_, about) => (lacksHvm(about, nodeOf(about)) ? say('kvm.proposed-off', { node: nodeOf(about) }) : null),
  }).default(true)

export const usesKvm = (config: ConfigValues): boolean => isSettingEnabled(config, 'kvm')

/** Whether a node supports KVM; null if it has not reported that. */
export const readHvm = async (node: string, pve: Pick<PveReader, 'cluster'>): Promise<boolean | null> =>
  (await pve.cluster.nodes()).find(({ name }) => name === node)?.hvm ?? null

/** Whether a VM needs KVM on a node that lacks it. Only reads the configuration if that matters. */
export const lacksKvm = async (guest: GuestNow, pve: PveReader): Promise<boolean> =>
  guest.kind === 'qemu' && (await readHvm(guest.node, pve)) === false && usesKvm((await pve.guest.config(guest)).values)

type RequestOptions = {
  /** Whether the VM uses KVM. */
  kvm: boolean
  node: string
  hvm: boolean | null
  starts: boolean
}

/** PVE refuses to start a VM with KVM on a node without it (qemu-server: src/PVE/QemuServer.pm, config_to_command). */
export function kvmChecks({ kvm, node, hvm, starts }: RequestOptions): RunCheck[] {
  if (!kvm) return [warn('kvm', say('kvm.slow'))]
  if (hvm !== false) return []
  return [starts ? block('kvm', say('kvm.missing', { node })) : warn('kvm', say('kvm.missing', { node }))]
}

/** The change that `kvm: 0` also requires: without KVM, QEMU refuses the CPU type host. */
export const cpuWithoutKvm = ({ cpu }: ConfigValues): { cpu?: string } =>
  /^(cputype=)?host(,|$)/.test(cpu ?? '') ? { cpu: 'x86-64-v2-AES' } : {}
