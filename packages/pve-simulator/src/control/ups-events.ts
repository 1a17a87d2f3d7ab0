import { openNutPort } from '../protocol/nut-port.ts'
import type { Simulator } from '../simulator.ts'
import { Ups } from '../world/ups.ts'
import type { World } from '../world/world.ts'
import { stringField, type JsonFields } from './input.ts'

const devices = new WeakMap<World, Ups>()
const ports = new WeakMap<Simulator, Promise<number>>()

function upsOf(world: World): Ups {
  const ups = devices.get(world) ?? new Ups(world)
  devices.set(world, ups)
  return ups
}

/** The port of the NUT server, which is only opened for those who ask. */
export function nutPortOf(simulator: Simulator): Promise<number> {
  const port = ports.get(simulator) ?? openNutPort(() => upsOf(simulator.world))
  ports.set(simulator, port)
  return port
}

export const upsEvents: Readonly<Record<string, (simulator: Simulator, body: JsonFields) => void>> = {
  'mains-off': ({ world }, body) => upsOf(world).setMains(false, body.endsAfterShutdown === true),
  'mains-on': ({ world }) => upsOf(world).setMains(true),
  'ups-status-set': ({ world }, body) => {
    const status = stringField(body, 'status')
    upsOf(world).overrides = status === undefined ? {} : { 'ups.status': status }
  },
}
