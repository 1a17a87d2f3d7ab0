import {
  entriesOf,
  formatAddress,
  formatRule,
  optionsOf,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import { pveshAct, type PveAct } from '../acts.ts'
import { locateSection, type FirewallTarget } from '../shared/firewall/read-config.ts'

/** One call. null: the entry does not exist, so the call adds or removes it. Options have only the keys that change. */
export type FirewallWrite = {
  section: string
  from: FirewallEntry | null
  to: FirewallEntry | null
  /** For a rule: its list before the call, and its position before and after. */
  rule?: { list: readonly FirewallEntry[]; position: number; newPosition: number }
}

export const keyOf = (entry: FirewallEntry | null): string => entry?.name ?? entry?.cidr ?? ''

export const isContainer = (section: string): boolean => section === 'ipset' || section === 'groups'

export function rulesAfter({ from, to, rule }: FirewallWrite): readonly FirewallEntry[] {
  if (!rule) return []
  const others = from ? rule.list.toSpliced(rule.position, 1) : rule.list
  return to ? others.toSpliced(rule.newPosition, 0, to) : others
}

export function reverseOf(write: FirewallWrite): FirewallWrite {
  const { section, from, to, rule } = write
  return {
    section,
    from: to,
    to: from,
    ...(rule && { rule: { list: rulesAfter(write), position: rule.newPosition, newPosition: rule.position } }),
  }
}

export const withoutKeys = <Value>(
  record: Readonly<Record<string, Value>>,
  keys: readonly string[],
): Record<string, Value> => Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)))

export function applyWrite(config: FirewallConfig, write: FirewallWrite): FirewallConfig {
  const { section, from, to } = write
  if (write.rule) return { ...config, [section]: rulesAfter(write) }
  if (section === 'options')
    return { ...config, options: [{ ...withoutKeys(optionsOf(config), Object.keys({ ...from })), ...to }] }
  const key = keyOf(from ?? to)
  const next = {
    ...config,
    [section]: [...entriesOf(config, section).filter((entry) => keyOf(entry) !== key), ...(to ? [to] : [])],
  }
  if (!isContainer(section)) return next
  return to ? { [`${section}/${key}`]: [], ...next } : withoutKeys(next, [`${section}/${key}`])
}

/** What a write depends on in its section, as text. A rule is named by its position, so its whole list counts. */
export function stateIn(entries: readonly FirewallEntry[], { section, from, to, rule }: FirewallWrite): string | null {
  if (rule) return entries.map(formatRule).join('\n')
  if (section === 'options')
    return Object.keys({ ...from, ...to })
      .toSorted()
      .map((key) => `${key}=${entries[0]?.[key] ?? ''}`)
      .join(' ')
  const entry = entries.find((candidate) => keyOf(candidate) === keyOf(from ?? to))
  return entry ? formatAddress(entry) : null
}

export const stateBefore = (write: FirewallWrite): string | null =>
  stateIn(write.rule?.list ?? (write.from ? [write.from] : []), write)

function changedParameters(from: FirewallEntry, to: FirewallEntry): Record<string, string> {
  const deleted = Object.keys(from).filter((key) => key !== 'error' && !(key in to))
  const changed = Object.entries(to).filter(([key, value]) => key !== 'error' && value !== from[key])
  return { ...Object.fromEntries(changed), ...(deleted.length > 0 && { delete: deleted.join() }) }
}

type Call = [method: string, item: Record<string, string>, parameters: Record<string, string>]

function callOf({ section, from, to, rule }: FirewallWrite): Call {
  if (section === 'options') return ['PUT', {}, changedParameters(from ?? {}, to ?? {})]
  const idKey = rule ? 'pos' : section === 'groups' ? 'group' : section.startsWith('ipset/') ? 'cidr' : 'name'
  const item = { [idKey]: rule ? String(rule.position) : keyOf(from ?? to) }
  if (!to) return ['DELETE', item, {}]
  // PVE edits the comment of a set or group by renaming it to its own name.
  if (isContainer(section))
    return ['POST', {}, { ...item, ...(from && { rename: keyOf(from), comment: '' }), ...withoutKeys(to, ['name']) }]
  if (!from) return ['POST', {}, withoutKeys(to, ['error'])]
  // Aliases and addresses are replaced as a whole.
  if (!rule) return ['PUT', item, withoutKeys(to, [idKey, 'error'])]
  const { position, newPosition } = rule
  if (position === newPosition) return ['PUT', item, changedParameters(from, to)]
  // `moveto` is a position in the list that still contains the rule.
  return ['PUT', item, { moveto: String(newPosition > position ? newPosition + 1 : newPosition) }]
}

export function actOf(target: FirewallTarget, write: FirewallWrite): PveAct {
  const [method, item, parameters] = callOf(write)
  const { path, values } = locateSection(target, write.section)
  const call = `${method} ${[path, ...Object.keys(item).map((key) => `{${key}}`)].join('/')}`
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- all scopes have the same calls below their paths
  return pveshAct(call as 'POST /cluster/firewall/rules', { path: { ...values, ...item }, parameters })
}

/** PVE ignores or refuses a digest when it adds an entry, and when it removes a set or group. */
export const takesDigest = ({ section, from, to }: FirewallWrite): boolean =>
  from !== null && (to !== null || !isContainer(section))
