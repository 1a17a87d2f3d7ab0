import { migrateGuest, setGuestMemory, setMinimumMemory } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import { configuredMemoryMib, formatDisplaySize } from '@steward/pve-format'
import type { SymptomFacts } from '../facts.ts'
import { cause, failed, failedOr, notChecked, ok, repairsFor, type Cause, type Outcome } from '../result.ts'
import { formatRate, mib, percentOf, localize } from '../text.ts'
import { loadLines, percentText, pressureOf, waitsFor, type SlowFacts } from './load.ts'

/** Twice the memory that it had, unless it has got that since. A container takes it while it runs. */
export function moreMemory(
  { vmid, kind, config }: SymptomFacts['guest'],
  { hadBytes, reboot = kind === 'qemu' }: { hadBytes?: number; reboot?: boolean } = {},
): Repair[] {
  const present = Number(configuredMemoryMib(config))
  const wanted = Math.max(512, 2 * (hadBytes ? Math.round(hadBytes / mib) : present))
  return wanted > present ? setGuestMemory(vmid, wanted, reboot) : []
}

export const moveToOtherNode = ({ guest, topology }: SymptomFacts): Repair[] =>
  topology.nodes.size > 1 ? repairsFor(guest, [migrateGuest]) : []

function nodeCause(facts: SlowFacts): Cause | null {
  const { guest, load, nodeLoad, metrics } = facts
  const {
    memtotal,
    memused = 0,
    memavailable = (memtotal ?? 0) - memused,
    arcsize = 0,
    swapused = 0,
    time = 0,
  } = nodeLoad
  if (!memtotal || memavailable > memtotal * 0.1) return null
  // Used swap only shows that memory was short once.
  const swapBefore = metrics?.node.findLast((point) => point.time <= time - 300)?.['swapused'] ?? swapused
  const isMeasured = waitsFor(nodeLoad, 'memory')
  if (!isMeasured && swapused - swapBefore < 256 * mib) return null
  const [total, available, arc] = [
    formatDisplaySize(memtotal),
    formatDisplaySize(memavailable),
    formatDisplaySize(arcsize),
  ]
  const evidence = loadLines(nodeLoad, 'pressurememoryfull', 'memavailable', 'arcsize', 'swapused')
  const strength = isMeasured && waitsFor(load, 'memory') ? 'certain' : 'likely'
  if (arcsize > memtotal / 4) return cause('node-arc-large', strength, { node: guest.node, arc, total }, { evidence })
  return cause(
    'node-memory-full',
    strength,
    { node: guest.node, available, total },
    { evidence, repairs: moveToOtherNode(facts) },
  )
}

/** A container's `mem` leaves out cache and tmpfs, so it can be starved far below its limit. */
function containerCause({ guest, load }: SlowFacts): Cause | null {
  const { mem = 0, maxmem } = load
  const pressure = pressureOf(load, 'memory')
  if (!maxmem || (pressure === undefined ? mem < maxmem * 0.95 : !waitsFor(load, 'memory'))) return null
  const values = { limit: formatDisplaySize(maxmem), waiting: percentText(pressure) }
  const more = {
    evidence: loadLines(load, 'pressurememoryfull', 'mem', 'maxmem'),
    repairs: moreMemory(guest, { hadBytes: maxmem }),
  }
  return cause('container-memory-full', pressure === undefined ? 'likely' : 'certain', values, more)
}

function swapRateOf({ status, later }: SlowFacts): number | undefined {
  const [before, after] = [status?.ballooninfo?.mem_swapped_in, later?.status.ballooninfo?.mem_swapped_in]
  return later && before !== undefined && after !== undefined ? (after - before) / later.afterSec : undefined
}

function vmCause(facts: SlowFacts): Cause | null {
  const { guest, status, inside } = facts
  const swapRate = swapRateOf(facts) ?? 0
  const isShort = inside?.memory && inside.memory.availableBytes < inside.memory.totalBytes * 0.05
  const { max_mem: max = status?.maxmem ?? 0, actual = max } = status?.ballooninfo ?? {}
  const strength = swapRate >= mib ? 'certain' : isShort ? 'likely' : 'hint'
  const values = { limit: formatDisplaySize(max), actual: formatDisplaySize(actual) }
  const evidence = [
    `mem_swapped_in: ${formatRate(swapRate)}`,
    ...(inside?.memory ? [`MemAvailable: ${formatDisplaySize(inside.memory.availableBytes)}`] : []),
  ]
  if (actual < max * (strength === 'hint' ? 0.6 : 0.9))
    return cause('vm-ballooned', strength, values, {
      evidence,
      repairs: setMinimumMemory(guest.vmid, Math.round(max / mib)),
    })
  return strength === 'hint'
    ? null
    : cause('vm-memory-full', strength, values, { evidence, repairs: moreMemory(guest) })
}

function describeUse(facts: SlowFacts): Outcome {
  const { guest, load, inside } = facts
  const { mem, maxmem } = load
  if (waitsFor(load, 'memory')) return failed(localize('waits-for-memory'))
  // Without a balloon driver PVE reports QEMU's whole process, which can be larger than the VM.
  if (!mem || !maxmem || (mem > maxmem && !inside?.memory)) return notChecked()
  const used = Math.min(100, percentOf(mem / maxmem))
  // PVE keeps no history of swapping or of the balloon, and copying files looks the same.
  if (guest.kind === 'qemu' && facts.at !== undefined && Math.min(load['diskread'] ?? 0, load['diskwrite'] ?? 0) >= mib)
    return (used < 85 ? notChecked : failed)(localize('percent-used-perhaps-swapping', { used }))
  if (guest.kind === 'lxc' || used < 85) return ok(localize('percent-used', { used }))
  const withCache = localize('percent-used-with-cache', { used })
  if (!inside?.memory)
    return swapRateOf(facts) === undefined ? notChecked(withCache) : ok(localize('no-swapping'), withCache)
  const available = formatDisplaySize(inside.memory.availableBytes)
  return ok(localize('size-available', { available }), withCache)
}

export function checkMemory(facts: SlowFacts): Outcome {
  const found = nodeCause(facts) ?? (facts.guest.kind === 'lxc' ? containerCause(facts) : vmCause(facts))
  return failedOr(found ? [found] : [], describeUse(facts))
}
