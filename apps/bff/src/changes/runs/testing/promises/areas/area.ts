import type { RunbookId } from '@steward/contracts'
import type { BuiltPlan, Json, PveReader } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import type { SeededRandom } from '../draw.ts'
import type { RandomWorld } from '../worlds.ts'

export type AreaContext = { simulator: Simulator; pve: PveReader; world: RandomWorld['world']; draw: SeededRandom }

/** Runbooks whose changes build on each other, and what must hold after each of them. */
export type Area = {
  /** Adds what these runbooks work on; null if the world does not suit them. */
  extend(random: RandomWorld, draw: SeededRandom): RandomWorld | null
  /** Draws each runbook's input. They are tried in this order, so what creates comes before what removes. */
  inputs: Partial<Record<RunbookId, (context: AreaContext) => Json | Promise<Json>>>
  /** How long PVE goes on acting on a change after its run has ended. */
  settleSec?: number
  /** Reads the state before a run. The returned function lists what the run has broken. */
  watch?(context: AreaContext, plan: BuiltPlan): Promise<() => Promise<string[]>>
}

export const someOf = <Value>(draw: SeededRandom, values: readonly Value[]): Value[] =>
  values.filter(() => draw.chance(0.5))
