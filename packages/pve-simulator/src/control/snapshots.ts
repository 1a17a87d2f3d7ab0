import type { Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { stringField, type JsonFields } from './input.ts'

/** Gives a guest a snapshot of its present state, without a task. */
export function addSnapshot(world: World, guest: Guest, body: JsonFields): void {
  guest.snapshots.push({
    name: stringField(body, 'name') ?? 'snapshot',
    description: stringField(body, 'description') ?? '',
    snaptime: Math.floor(world.now() / 1000),
    vmstate: false,
    parent: undefined,
    snapstate: undefined,
    config: { ...guest.config },
    system: guest.system,
  })
  world.touch()
}
