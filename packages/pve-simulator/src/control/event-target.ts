import { UsageError } from '../usage-error.ts'
import type { Guest } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { numberField, stringField, type JsonFields } from './input.ts'

export type WorldEvent = (world: World, body: JsonFields) => unknown

export function nodeOf(world: World, body: JsonFields): Node {
  const name = stringField(body, 'node') ?? ''
  const node = world.nodes.get(name)
  if (!node) throw new UsageError(`There is no node "${name}".`)
  return node
}

export function guestOf(world: World, body: JsonFields): Guest {
  const guest = world.guests.get(numberField(body, 'vmid') ?? 0)
  if (!guest) throw new UsageError(`There is no guest ${String(body.vmid)}.`)
  return guest
}
