import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { block, inform, type NextRun } from '../define-runbook.ts'
import { say } from '../say.ts'
import { nodeListOf } from '../storage/config/node-checks.ts'

/** A storage that other nodes have at the same place is extended to this one, as replication needs. */
export function storageNameChecks(
  { node, storage }: { node: string; storage: string },
  existing: StoredSettings | null,
  place: StoredSettings,
): RunCheck[] {
  if (!existing) return []
  const nodes = nodeListOf(existing)
  const isSamePlace = Object.entries(place).every(([key, value]) => existing[key] === value)
  const isUsable = existing['shared'] !== '1' && existing['disable'] !== '1'
  return isSamePlace && isUsable && nodes.length > 0 && !nodes.includes(node)
    ? [inform('name', say('disks.extends', { storage, node, nodes: nodes.join(', ') }))]
    : [block('name', say('storage-add.taken', { storage }))]
}

export const moveDiskHere = (storage: string): NextRun => ({
  title: say('disks.move-here'),
  runbook: 'guest-disk-move',
  input: { storage },
  ask: true,
})
