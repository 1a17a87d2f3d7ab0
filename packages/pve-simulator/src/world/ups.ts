import { powerOff, powerOn } from '../cluster/boot.ts'
import type { Timer } from '../sim/scheduler.ts'
import type { World } from './world.ts'

const fullSec = 24 * 60
const lowSec = 120
/** The battery charges at half the speed at which it drains. */
const chargeRate = 0.5
/** How long all nodes stay off before a cut that `endsAfterShutdown` is over. */
const darkSec = 30

/** One UPS for all nodes, which start when the mains return, as their firmware would be set to. */
export class Ups {
  /** Replaces the computed values, for a device that misbehaves. */
  overrides: Readonly<Record<string, string>> = {}
  readonly #world: World
  #isOnMains = true
  #last: { at: number; runtimeSec: number }
  #watch: Timer | undefined

  constructor(world: World) {
    this.#world = world
    this.#last = { at: world.now(), runtimeSec: fullSec }
  }

  #runtimeSec(): number {
    const change = ((this.#world.now() - this.#last.at) / 1000) * (this.#isOnMains ? chargeRate : -1)
    return Math.max(0, Math.min(fullSec, this.#last.runtimeSec + change))
  }

  setMains(isOn: boolean, endsAfterShutdown = false): void {
    const world = this.#world
    const nodes = [...world.nodes.values()]
    this.#last = { at: world.now(), runtimeSec: this.#runtimeSec() }
    this.#isOnMains = isOn
    if (this.#watch) this.#watch.cancelled = true
    if (isOn) return nodes.filter(({ power }) => power === 'off').forEach((node) => powerOn(world, node))
    let darkFor = 0
    this.#watch = world.scheduler.every(5, () => {
      if (this.#runtimeSec() === 0)
        for (const node of nodes.filter(({ power }) => power !== 'off')) {
          node.powerCuts += 1
          powerOff(world, node)
        }
      darkFor = nodes.every(({ power }) => power === 'off') ? darkFor + 5 : 0
      if (endsAfterShutdown && darkFor >= darkSec) this.setMains(true)
    })
  }

  /** NUT's variables. */
  values(): Record<string, string> {
    const runtimeSec = Math.round(this.#runtimeSec())
    const status = this.#isOnMains
      ? ['OL', runtimeSec < fullSec && 'CHRG']
      : ['OB', 'DISCHRG', runtimeSec <= lowSec && 'LB']
    return {
      'device.model': 'Simulated UPS 850',
      'ups.status': status.filter(Boolean).join(' '),
      'ups.load': '31',
      'battery.charge': String(Math.round((100 * runtimeSec) / fullSec)),
      'battery.runtime': String(runtimeSec),
      'battery.runtime.low': String(lowSec),
      ...this.overrides,
    }
  }
}
