import { setCpuType } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import { parseCpuType } from '@steward/pve-format'
import type { SymptomFacts } from './facts.ts'

export const cpuTypeOf = ({ guest }: SymptomFacts): string =>
  guest.kind === 'lxc' ? 'host' : (parseCpuType(guest.config['cpu']) ?? 'kvm64')

/** These have none of the extensions since about 2008. */
export const isBaselineCpu = (type: string): boolean =>
  /^(kvm|qemu)(32|64)$|^(486|pentium|athlon|core2?duo|Conroe)/.test(type)

/** The newest generic type that the node supports, unless the guest has it already. */
export function genericCpuRepairs(facts: SymptomFacts, isBooted: boolean): Repair[] {
  const has = (...flags: string[]) => flags.every((flag) => facts.nodeCpu?.flags.includes(flag))
  const type = has('avx2', 'bmi2', 'fma', 'movbe') ? 'x86-64-v3' : has('sse4_2', 'aes') ? 'x86-64-v2-AES' : null
  return type === null || type === cpuTypeOf(facts) ? [] : setCpuType(facts.guest.vmid, type, isBooted)
}
