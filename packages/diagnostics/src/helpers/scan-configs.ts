import { compact, remember } from '../engine/memoize.ts'
import type { RuleInput, GuestConfig } from '../engine/rule-input.ts'
import { inspectedOf, type Inspected } from './inspected-guests.ts'

/** Checks a guest's configuration on its own; null if there is nothing to report. */
type Look<Held> = (config: GuestConfig) => Held | null
export type Scanned<Held> = { item: Inspected; held: Held }

type Scan = { kind: 'qemu' | 'lxc' | null; look: Look<unknown> }
type Caught = { scan: number; held: unknown } | { scan: number; error: unknown }
type Kept = { found: Scanned<unknown>[]; error: { error: unknown } | null }

/** The scans of all rules. Rules may be loaded in any order: each finds its results by its own number. */
const scans: Scan[] = []
let walk: ((all: readonly Inspected[]) => readonly Kept[]) | null = null

/**
 * Each configuration goes through all scans once, in a single pass over the guests for all rules. A pass for each rule
 * would be simpler, but with 5,000 guests it exceeds the bounds of `diagnose` in `bench`. A scan that throws only affects
 * its own rule.
 */
function newWalk() {
  const caughtIn = remember((config: GuestConfig): readonly Caught[] =>
    scans.flatMap(({ look }, scan): Caught[] => {
      try {
        const held = look(config)
        return held === null ? [] : [{ scan, held: compact(held) }]
      } catch (error) {
        return [{ scan, error }]
      }
    }),
  )
  return remember((all: readonly Inspected[]): readonly Kept[] => {
    const kept = scans.map((): Kept => ({ found: [], error: null }))
    for (const item of all) for (const caught of caughtIn(item.config)) keep(kept, item, caught)
    return kept
  })
}

function keep(kept: readonly Kept[], item: Inspected, caught: Caught): void {
  const kind = scans[caught.scan]?.kind ?? null
  const into = kept[caught.scan]
  if (!into || (kind !== null && kind !== item.guest.kind)) return
  if ('error' in caught) into.error = caught
  else into.found.push({ item, held: caught.held })
}

function addScan<Held>(kind: Scan['kind'], look: Look<Held>) {
  const index = scans.length
  scans.push({ kind, look })
  // Earlier passes did not include this scan.
  walk = null
  return (facts: Pick<RuleInput, 'guests' | 'guestConfigs'>): readonly Scanned<Held>[] => {
    walk ??= newWalk()
    const kept = walk(inspectedOf(facts))[index]
    if (kept?.error) throw kept.error.error
    // Only this scan stores values under its number.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return (kept?.found ?? []) as readonly Scanned<Held>[]
  }
}

/** Guests of any kind for which `look` returns a result, sorted by VMID. */
export const scanConfigs = <Held>(look: Look<Held>) => addScan(null, look)
/** The same for VMs. */
export const scanVms = <Held>(look: Look<Held>) => addScan('qemu', look)
/** The same for containers. */
export const scanContainers = <Held>(look: Look<Held>) => addScan('lxc', look)

/** For functions that return a list: an empty one counts as nothing. */
export const some = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list)
