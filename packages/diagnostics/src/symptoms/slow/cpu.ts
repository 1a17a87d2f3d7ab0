import { openConsole, setGuestCores } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import { uptimeOf } from '../facts.ts'
import {
  cause,
  diagnoseOther,
  failed,
  failedOr,
  notChecked,
  ok,
  repairsFor,
  type Cause,
  type Outcome,
} from '../result.ts'
import { nameOf, percentOf, localize } from '../text.ts'
import {
  coresUsedOf,
  loadLines,
  notMeasured,
  percentText,
  pressureOf,
  saturated,
  waitsFor,
  type SlowFacts,
} from './load.ts'
import { moveToOtherNode } from './memory.ts'
import { findCopyingTask } from './tasks.ts'

function nodeCause(facts: SlowFacts): Cause | null {
  const { guest, load, nodeLoad, neighbors } = facts
  const { cpu = 0, maxcpu: threads = 1 } = nodeLoad
  const pressure = pressureOf(load, 'cpu')
  if (cpu < saturated || (pressure !== undefined && !waitsFor(load, 'cpu'))) return null
  const [top] = neighbors.toSorted((a, b) => (coresUsedOf(b.load) ?? 0) - (coresUsedOf(a.load) ?? 0))
  const share = (coresUsedOf(top?.load ?? {}) ?? 0) / threads
  const [waiting, strength] = [percentText(pressure), pressure === undefined ? 'likely' : 'certain'] as const
  const evidence = loadLines(load, 'pressurecpusome', 'cpu')
  const ofGuests = [facts, ...neighbors].reduce((sum, other) => sum + (coresUsedOf(other.load) ?? 0), 0) / threads
  const running = ofGuests < cpu / 2 && findCopyingTask(facts)
  if (running) {
    const { type, ...more } = running
    const task = type === 'vzdump' ? localize('backup') : localize('task', { type })
    return cause('task-cpu-load', 'likely', { task, used: percentOf(cpu), waiting }, more)
  }
  if (!top || top.guest.isHidden || share < 0.4)
    return cause(
      'node-cpu-full',
      strength,
      { node: guest.node, used: percentOf(cpu), waiting },
      { evidence, repairs: moveToOtherNode(facts) },
    )
  const { vmid, name } = top.guest
  const input = { vmid, limit: String(Math.max(0.5, Math.floor(share * threads) / 2)) }
  const limit: Repair = {
    kind: 'plan',
    label: localize('limit-guest', { name }),
    runbook: 'guest-cpu-limit',
    input,
  }
  const isLimited = (Number(top.guest.config?.['cpulimit']) || Infinity) <= Number(input.limit)
  const more = { evidence, repairs: [...(isLimited ? [] : [limit]), ...diagnoseOther(top.guest)], source: vmid }
  return cause('neighbor-cpu-load', strength, { other: nameOf(top.guest), share: percentOf(share), waiting }, more)
}

function ownCause(facts: SlowFacts): Cause | null {
  const { guest, load, metrics, nodeCpu, at } = facts
  const { cpu = 0, maxcpu: cores = 1, time = 0 } = load
  // Booting keeps any guest busy.
  if (at === undefined && uptimeOf(facts) < 120) return null
  const more = { evidence: loadLines(load, 'cpu', 'maxcpu'), repairs: repairsFor(guest, [openConsole]) }
  if (cpu >= saturated) {
    const wanted = Math.floor(Math.min(cores * 2, nodeCpu?.threads ?? 0) / Number(guest.config['sockets'] ?? 1))
    const raise = wanted > Number(guest.config['cores'] ?? cores) ? setGuestCores(guest.vmid, wanted, guest.kind) : []
    return cause(
      'cores-busy',
      'certain',
      { used: Math.min(100, percentOf(cpu)), cores },
      { ...more, repairs: [...raise, ...more.repairs] },
    )
  }
  const before = (metrics?.guest ?? []).filter((point) => point.time <= time).slice(-4)
  const isFlat =
    before.length === 4 && [...before, load].every((point) => Math.abs((coresUsedOf(point) ?? 0) - 1.02) < 0.06)
  return isFlat ? cause('one-core-busy', 'likely', { cores }, more) : null
}

export function checkCpu(facts: SlowFacts): Outcome {
  const { guest, load, overheatedAt = [], now, at = now } = facts
  const { cpu, maxcpu } = load
  if (cpu === undefined) return notChecked(notMeasured)
  const hotAt = overheatedAt.find((time) => Math.abs(time - at) < 600)
  const heat =
    hotAt &&
    cause(
      'node-cpu-hot',
      'likely',
      { node: guest.node },
      { evidence: [`journal: ${new Date(hotAt * 1000).toISOString()}`] },
    )
  const causes = [heat, ownCause(facts) ?? nodeCause(facts)].flatMap((found) => found || [])
  const use = localize('share-of-cores', { percent: percentOf(cpu), cores: maxcpu ?? '?' })
  return failedOr(causes, waitsFor(load, 'cpu') ? failed(localize('waits-for-cpu')) : ok(use))
}
