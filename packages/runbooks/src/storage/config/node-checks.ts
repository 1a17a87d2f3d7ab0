import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { block, listChecks, warn } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'

/** `online`: a member of the cluster. Runs store it under that name. */
export type NodeState = { name: string; online: boolean }

export const readNodeStates = async (pve: PveReader): Promise<NodeState[]> =>
  (await pve.cluster.nodes())
    .map(({ name, isMember }) => ({ name, online: isMember }))
    .toSorted((a, b) => a.name.localeCompare(b.name))

export const nodeListOf = (settings: StoredSettings): string[] => settings['nodes']?.split(',') ?? []

/** The nodes that a storage with this node list is for. */
export const nodesServed = (all: readonly NodeState[], list: readonly string[]): NodeState[] =>
  all.filter(({ name }) => list.length === 0 || list.includes(name))

export function nodeListChecks(all: readonly NodeState[], list: readonly string[]): RunCheck[] {
  const unknown = list.filter((name) => !all.some((node) => node.name === name))
  const offline = nodesServed(all, list).flatMap(({ name, online }) => (online ? [] : [name]))
  return listChecks(
    unknown.length > 0 && block('nodes', say('storage-config.nodes-unknown', { nodes: unknown.join(', ') })),
    offline.length > 0 && warn('offline', say('storage-config.nodes-offline', { nodes: offline.join(', ') })),
  )
}

/** PVE only tests a storage on the node that answers the write. Reading its status makes another node mount it. */
export const accessCheckStep = (storage: string, node: string): Step => ({
  id: `check-${node}`,
  title: say('storage-config.check', { storage, node }),
  act: null,
  async verify(pve) {
    const reason = await pve.storage.whyInactive({ node, storage })
    return reason === null ? null : say('storage-config.inactive', { storage, node, reason })
  },
  waitSec: 10,
  undo: 'nothing-to-undo',
})
