import { drivesOf, type Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'

/** Every other directory is assumed to exist. */
const missing = new WeakMap<Node, ReadonlySet<string>>()

export const removeDirectory = (node: Node, path: string): void =>
  void missing.set(node, new Set([...(missing.get(node) ?? []), path]))

export const lacksBindMount = (node: Node, guest: Guest): boolean =>
  drivesOf(guest.config).some(({ volid }) => missing.get(node)?.has(volid))
