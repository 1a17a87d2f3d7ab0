import type { SteadyGuest, SteadyNode, StorageRow } from '@steward/contracts'
import type { Context, Settings, Subject } from '../engine/define-rule.ts'
import type { ByKey, Read } from '../engine/rule-input.ts'
import { byName } from './numbers.ts'

/**
 * Whether a node has only just booted. Its services are then still starting, and the last readings date from before the
 * boot.
 */
export const hasJustBooted = ({ unknown, startedAt }: SteadyNode, passed: Context<Settings>['passed']): boolean =>
  unknown === 'starting' || !passed(startedAt ?? 0, 180)

/** The nodes that are reachable now, even if only Steward can reach them. */
export const onlineOf = <Node extends SteadyNode>(nodes: Read<readonly Node[]>) =>
  byName(
    nodes.value.filter((node) => node.state === 'online' || node.state === 'cut-off'),
    (node) => node.name,
  )

/** Keeps the readings of online nodes. The last reading of an offline node is stale. */
export function readOnline<T>(
  part: ByKey<T>,
  nodes: Read<readonly SteadyNode[]>,
): { node: SteadyNode; part: Read<T> }[] {
  return onlineOf(nodes).flatMap((node) => {
    const read = part.read.get(node.name)
    return read ? [{ node, part: read }] : []
  })
}

/** The subjects of problems found in a node's usage metrics. They all end when the node goes offline. */
export const figuresOfNode = (name: string): Subject[] =>
  ['cpu', 'iowait', 'memory', 'swap'].map((what) => nodeSubject(name, what))

export const nodeSubject = (name: string, within?: string): Subject => ({
  kind: 'node',
  id: within === undefined ? name : `${name}/${within}`,
})
export const guestsOf = (name: string, guests: Read<readonly SteadyGuest[]>): Subject[] =>
  guests.value.filter((guest) => guest.node === name).map((guest) => ({ kind: 'guest', id: guest.id }))
export const storagesOf = (name: string, storages: Read<readonly StorageRow[]>): Subject[] =>
  storages.value.filter((storage) => storage.node === name).map((storage) => ({ kind: 'storage', id: storage.id }))
