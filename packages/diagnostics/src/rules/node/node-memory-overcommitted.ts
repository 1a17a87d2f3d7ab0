import { showNodeLoad } from '@steward/causes/repairs'
import type { GuestWithoutMetrics } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import type { RuleInput } from '../../engine/rule-input.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { gib, percentOf, roundPercent } from '../../helpers/numbers.ts'

const mib = 1024 ** 2

/**
 * Compares a node's memory with the maximum memory of its running guests. A guest with ballooning can be reduced to its
 * minimum.
 */
export const nodeMemoryOvercommitted = defineRule({
  id: 'node-memory-overcommitted',
  area: 'node',
  severity: 'notice',
  traits: { metric: 'memory' },
  causedBy: ['guest-memory'],
  effects: { optOut: { from: 'dependents', reason: 'an actual shortage is reported by node-memory-high' } },
  needs: ['nodeUsage', 'guests', 'guestConfigs'],
  settings: {
    promised: { unit: 'percent', home: 120, production: 100, min: 80, max: 400 },
    tight: { unit: 'percent', home: 85, production: 85, min: 50, max: 100 },
  },
  confirmSec: 120,
  fix: 'relieve-node',
  repairs: [showNodeLoad],
  check: ({ nodeUsage, guests, guestConfigs }, { settings }) => {
    const byNode = promisedOn(guests.value, balloonsOf(guestConfigs))
    return onlineNodesOf(nodeUsage).flatMap(({ name, memory, memoryMax }) => {
      const { promised, count } = byNode.get(name) ?? nothing
      const percent = percentOf(promised, memoryMax)
      if (percent === null || percent <= settings.promised) return []
      return [
        {
          subject: nodeSubject(name, 'memory-promised'),
          severity: (percentOf(memory, memoryMax) ?? 0) >= settings.tight ? ('warning' as const) : ('notice' as const),
          params: {
            node: name,
            promised: gib(promised),
            total: gib(memoryMax ?? 0),
            percent: roundPercent(percent),
            guests: count,
          },
          evidence: [
            evidenceFrom(nodeUsage, 'maxmem', memoryMax),
            evidenceFrom(guests, 'memory of the guests that run, balloons at their minimum', promised),
            evidenceFrom(nodeUsage, 'mem', memory),
          ],
        },
      ]
    })
  },
})

const isUsingMemory = (guest: GuestWithoutMetrics) =>
  !guest.template && guest.state !== 'stopped' && guest.state !== 'unknown'

type Promised = { promised: number; count: number }
const nothing: Promised = { promised: 0, count: 0 }

function promisedOn(
  guests: readonly GuestWithoutMetrics[],
  balloons: ReadonlyMap<string, number>,
): Map<string, Promised> {
  const byNode = new Map<string, Promised>()
  for (const guest of guests) {
    if (!isUsingMemory(guest)) continue
    let here = byNode.get(guest.node)
    if (!here) byNode.set(guest.node, (here = { promised: 0, count: 0 }))
    here.promised += Math.min(guest.memoryMax ?? 0, balloons.get(guest.id) ?? Number.POSITIVE_INFINITY)
    here.count += 1
  }
  return byNode
}

/** The minimum of each guest with ballooning, in bytes. */
const balloonsOf = memoizeByObject((configs: RuleInput['guestConfigs']) => {
  const least = new Map<string, number>()
  for (const [id, { value }] of configs.read) {
    const balloon = Number(value.values['balloon'])
    if (Number.isFinite(balloon) && balloon > 0) least.set(id, balloon * mib)
  }
  return least
})
