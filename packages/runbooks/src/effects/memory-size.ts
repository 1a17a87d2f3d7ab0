import type { RunCheck } from '@steward/contracts'
import { configuredMemoryMib, formatDisplaySize } from '@steward/pve-format'
import type { Act } from '../acts.ts'
import { block } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { outdatedBy } from './calls/lookup.ts'

const mib = 1024 ** 2

/** PVE saves any size, and only fails at the VM's next start. A container's memory is merely a limit. */
export async function memorySizeChecks(act: Act | null, pve: PveReader): Promise<RunCheck[]> {
  const { kind, memory } = act?.kind === 'pve' && !act.at && 'memory' in act.parameters ? outdatedBy(act).values : {}
  if (kind !== 'qemu' || !memory) return []
  const bytes = Number(configuredMemoryMib({ memory })) * mib
  const largest = Math.max(...(await pve.cluster.nodes()).map(({ memoryMax }) => memoryMax ?? Infinity))
  if (bytes <= largest) return []
  const sizes = { memory: formatDisplaySize(bytes), largest: formatDisplaySize(largest) }
  return [block('memory-size', say('memory.over-nodes', sizes))]
}
