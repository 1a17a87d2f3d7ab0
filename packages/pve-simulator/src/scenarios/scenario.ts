import type { PveVersion, WorldDescription } from '../world/description.ts'

interface Flags {
  readonly pve: PveVersion
  /** The number of guests in `large`. */
  readonly guests?: number | undefined
  readonly withPast?: boolean
}

export type Scenario = (flags: Flags) => WorldDescription
