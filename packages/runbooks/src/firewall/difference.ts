import {
  entriesOf,
  formatAddress,
  formatRule,
  isRuleOn,
  optionsOf,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import { keyOf, rulesAfter, type FirewallWrite } from './writes.ts'

/** The most rules that are already in the right order, and need not move. */
function longestOrdered(rules: readonly FirewallEntry[], order: readonly FirewallEntry[]): FirewallEntry[] {
  const runs: { rank: number; rules: FirewallEntry[] }[] = []
  const longest = (below: number) =>
    runs.reduce<FirewallEntry[]>(
      (best, run) => (run.rank < below && run.rules.length > best.length ? run.rules : best),
      [],
    )
  for (const rule of rules) {
    const rank = order.indexOf(rule)
    if (rank >= 0) runs.push({ rank, rules: [...longest(rank), rule] })
  }
  return longest(Infinity)
}

const allows = ({ action }: FirewallEntry): boolean => action !== 'DROP' && action !== 'REJECT'

/**
 * PVE adds a rule at the top, so a new one is created disabled, moved, and then enabled. A removal takes the same way
 * back, which gives each call an undo of one call. What allows traffic is added first and removed last.
 */
function ruleWrites(
  section: string,
  before: readonly FirewallEntry[],
  after: readonly FirewallEntry[],
): FirewallWrite[] {
  const writes: FirewallWrite[] = []
  let list = before
  function write(from: FirewallEntry | null, to: FirewallEntry | null, moveTo?: number) {
    const position = from ? list.indexOf(from) : 0
    const next = { section, from, to, rule: { list, position, newPosition: moveTo ?? position } }
    if (from === to && next.rule.newPosition === position) return
    writes.push(next)
    list = rulesAfter(next)
  }
  const differing = before.flatMap((rule, at) =>
    formatRule(rule) === formatRule(after[at] ?? {}) ? [] : [[rule, after[at] ?? null] as const],
  )
  if (before.length === after.length && differing.length <= 1) {
    for (const [from, to] of differing) write(from, to)
    return writes
  }

  const removed = before.filter((rule) => !after.includes(rule))
  const wanted = after.map((rule) => {
    const at = before.includes(rule) ? -1 : removed.findIndex((other) => formatRule(other) === formatRule(rule))
    return at < 0 ? rule : (removed.splice(at, 1)[0] ?? rule)
  })
  const parked = (rule: FirewallEntry, position: number) =>
    position > 0 && isRuleOn(rule) ? { ...rule, enable: '0' } : rule
  function remove(rule: FirewallEntry) {
    // PVE refuses every edit that leaves a rule invalid.
    if (rule.error !== undefined) return write(rule, null)
    const disabled = parked(rule, list.indexOf(rule))
    write(rule, disabled)
    write(disabled, disabled, 0)
    return write(disabled, null)
  }
  const placed = new Set(longestOrdered(before, wanted))
  function place(rule: FirewallEntry) {
    const previous = wanted.slice(0, wanted.indexOf(rule)).findLast((other) => placed.has(other))
    const position = previous ? list.filter((other) => other !== rule).indexOf(previous) + 1 : 0
    placed.add(rule)
    if (list.includes(rule)) return write(rule, rule, position)
    const disabled = parked(rule, position)
    write(null, disabled)
    write(disabled, disabled, position)
    return write(disabled, rule)
  }
  const unplaced = wanted.filter((rule) => !placed.has(rule))
  for (const rule of removed) if (!allows(rule)) remove(rule)
  for (const rule of unplaced) if (allows(rule)) place(rule)
  for (const rule of unplaced) if (!allows(rule)) place(rule)
  for (const rule of removed) if (allows(rule)) remove(rule)
  return writes
}

function entryWrites(section: string, before: FirewallConfig, after: FirewallConfig): FirewallWrite[] {
  const byKey = (config: FirewallConfig) => new Map(entriesOf(config, section).map((entry) => [keyOf(entry), entry]))
  const [former, wanted] = [byKey(before), byKey(after)]
  return [...new Set([...former.keys(), ...wanted.keys()])].flatMap((key) => {
    const [from = null, to = null] = [former.get(key), wanted.get(key)]
    return from && to && formatAddress(from) === formatAddress(to) ? [] : { section, from, to }
  })
}

function optionWrites(
  before: FirewallEntry,
  after: FirewallEntry,
  includes: (key: string) => boolean,
): FirewallWrite[] {
  const changedIn = (options: FirewallEntry) =>
    Object.fromEntries(Object.entries(options).filter(([key]) => includes(key) && before[key] !== after[key]))
  const [from, to] = [changedIn(before), changedIn(after)]
  return Object.keys({ ...from, ...to }).length === 0 ? [] : [{ section: 'options', from, to }]
}

/** The calls that lead from one configuration to another. Names exist before their first use, and until their last. */
export function writesBetween(before: FirewallConfig, after: FirewallConfig, endsEnabled: boolean): FirewallWrite[] {
  const below = (prefix: string) => Object.keys({ ...before, ...after }).filter((section) => section.startsWith(prefix))
  const named = ['aliases', 'ipset', ...below('ipset/'), 'groups'].flatMap((section) =>
    entryWrites(section, before, after),
  )
  const [former, wanted] = [optionsOf(before), optionsOf(after)]
  const comesFirst = (key: string) => (key === 'enable' ? !endsEnabled : wanted[key] === 'ACCEPT')
  return [
    ...optionWrites(former, wanted, comesFirst),
    ...named.filter(({ to }) => to),
    ...[...below('groups/'), 'rules'].flatMap((section) =>
      ruleWrites(section, entriesOf(before, section), entriesOf(after, section)),
    ),
    ...named.filter(({ to }) => !to).toReversed(),
    ...optionWrites(former, wanted, (key) => key !== 'enable' && !comesFirst(key)),
    ...optionWrites(former, wanted, (key) => key === 'enable' && endsEnabled),
  ]
}
