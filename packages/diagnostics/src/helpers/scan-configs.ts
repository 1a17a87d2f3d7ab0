import { trimArrayCapacity, memoizeByObject } from '@steward/verdicts/memoize'
import type { RuleInput, GuestConfig } from '../engine/rule-input.ts'
import { guestsWithConfig, type GuestWithConfig } from './inspected-guests.ts'

/** Checks one guest configuration in isolation, and returns null if there is nothing to report. */
type Look<Held> = (config: GuestConfig) => Held | null
export type ConfigScanMatch<Held> = { item: GuestWithConfig; held: Held }

type Scan = { kind: 'qemu' | 'lxc' | null; look: Look<unknown> }
type Caught = { scan: number; held: unknown } | { scan: number; error: unknown }
type Kept = { found: ConfigScanMatch<unknown>[]; error: { error: unknown } | null }

/** The scans registered by all rules. Rules may load in any order, because each finds its results by its own index. */
const scans: Scan[] = []
let walk: ((all: readonly GuestWithConfig[]) => readonly Kept[]) | null = null

/**
 * Runs all scans in a single pass over the guests. One pass per rule would be simpler, but with 5,000 guests it exceeds
 * the limits of the `diagnose` benchmark. A scan that throws only affects its own rule.
 */
function newWalk() {
  const caughtIn = memoizeByObject((config: GuestConfig): readonly Caught[] =>
    scans.flatMap(({ look }, scan): Caught[] => {
      try {
        const held = look(config)
        return held === null ? [] : [{ scan, held: trimArrayCapacity(held) }]
      } catch (error) {
        return [{ scan, error }]
      }
    }),
  )
  return memoizeByObject((all: readonly GuestWithConfig[]): readonly Kept[] => {
    const kept = scans.map((): Kept => ({ found: [], error: null }))
    for (const item of all) for (const caught of caughtIn(item.config)) keep(kept, item, caught)
    return kept
  })
}

function keep(kept: readonly Kept[], item: GuestWithConfig, caught: Caught): void {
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
  return (facts: Pick<RuleInput, 'guests' | 'guestConfigs'>): readonly ConfigScanMatch<Held>[] => {
    walk ??= newWalk()
    const kept = walk(guestsWithConfig(facts))[index]
    if (kept?.error) throw kept.error.error
    // Only this scan stores values at its index, so the type is known.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    return (kept?.found ?? []) as readonly ConfigScanMatch<Held>[]
  }
}

/**
 * Registers a scan of all guest configurations. It yields the guests for which `look` returns a result, sorted by VMID.
 */
export const scanConfigs = <Held>(look: Look<Held>) => addScan(null, look)
/** Like `scanConfigs`, but only for VMs. */
export const scanVms = <Held>(look: Look<Held>) => addScan('qemu', look)
/** Like `scanConfigs`, but only for containers. */
export const scanContainers = <Held>(look: Look<Held>) => addScan('lxc', look)

/** Turns an empty list into null, which a scan treats as nothing to report. */
export const nullIfEmpty = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list)
