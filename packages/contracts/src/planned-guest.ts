import type { GuestKind } from './replies/resources.ts'

/** A guest's configuration before and after a plan. `before` is null for a new guest; `vmid` is 0 until it is chosen. */
export type PlannedGuest = {
  vmid: number
  kind: GuestKind
  node: string
  before: Readonly<Record<string, string>> | null
  after: Readonly<Record<string, string>>
}
