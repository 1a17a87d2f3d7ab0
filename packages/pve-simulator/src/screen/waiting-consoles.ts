import type { World } from '../world/world.ts'
import type { Terminal } from './shell-hosts.ts'

/** The content of a console. */
export interface ConsoleScreen {
  readonly vmid?: number
  readonly name: string
  readonly isOn: () => boolean
  /** The ISO image in the VM's drive. */
  readonly iso?: string | undefined
  /** What a VM that does not boot shows instead of a prompt. */
  readonly bootError?: readonly string[] | undefined
  /** Set for a text console. */
  readonly terminal?: Terminal
}

interface Offer {
  readonly ticket: string
  readonly screen: ConsoleScreen
}

const firstPort = 5900
const offers = new WeakMap<World, Map<number, Offer>>()

const offersIn = (world: World): Map<number, Offer> => {
  const known = offers.get(world) ?? new Map<number, Offer>()
  offers.set(world, known)
  return known
}

export function registerConsole(world: World, offer: Offer): number {
  const all = offersIn(world)
  let port = firstPort
  while (all.has(port)) port += 1
  all.set(port, offer)
  return port
}

export const isConsoleWaiting = (world: World, port: number, ticket: string): boolean =>
  offersIn(world).get(port)?.ticket === ticket

/** Claims the console that is waiting at a port; undefined if there is none, or it has already been claimed. */
export function claimConsole(world: World, port: number): Offer | undefined {
  const all = offersIn(world)
  const offer = all.get(port)
  all.delete(port)
  return offer
}
