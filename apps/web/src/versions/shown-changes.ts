import type { SettingChange } from '@steward/contracts'
import { isNetworkKey, isRawLxcKey, parseNetwork, parseProperty } from '@steward/pve-format'

/** `what`: a setting, or one option of it, as in "net0 bridge". */
export type ShownChange = { what: string; from: string | null; to: string | null }

/**
 * Prepares changes for display. Of a line with several options, such as a network card's, only those that differ are
 * kept.
 */
export function shownChanges(changes: readonly SettingChange[]): ShownChange[] {
  const keys = new Set(changes.map(({ key }) => key))
  return changes.filter(({ key }) => !isRepeated(key, keys)).flatMap(splitByOption)
}

/** PVE reports an interface's address three times. */
const isRepeated = (key: string, keys: ReadonlySet<string>) =>
  /\.(address|netmask)6?$/.test(key) && keys.has(key.replace(/(address|netmask)(6?)$/, 'cidr$2'))

const isFirewallList = (key: string) => /^(rules$|ipset\.|group\.)/.test(key)

function splitByOption({ key, from, to }: SettingChange): ShownChange[] {
  const whole = [{ what: key, from, to }]
  if (isRawLxcKey(key) || isFirewallList(key)) return rawLinesOf({ key, from, to })
  if (from === null || to === null || !hasOptions(key, from) || !hasOptions(key, to)) return whole
  const [was, is] = [optionsOf(key, from), optionsOf(key, to)]
  const names = [...new Set([...Object.keys(was), ...Object.keys(is)])].filter((name) => was[name] !== is[name])
  // Only their order differs.
  if (names.length === 0) return whole
  return names.map((name) => ({
    what: name === '' ? key : `${key} ${name}`,
    from: was[name] ?? null,
    to: is[name] ?? null,
  }))
}

/** Of the lines with the same key, those that were removed or added; all of them if only their order differs. */
function rawLinesOf({ key, from, to }: SettingChange): ShownChange[] {
  const [was, is] = [from?.split('\n') ?? [], to?.split('\n') ?? []]
  const [removed, added] = [was.filter((line) => !is.includes(line)), is.filter((line) => !was.includes(line))]
  const length = Math.max(removed.length, added.length)
  if (length === 0) return [{ what: key, from, to }]
  return Array.from({ length }, (_, at) => ({ what: key, from: removed[at] ?? null, to: added[at] ?? null }))
}

const freeText = new Set(['description', 'args', 'entrypoint'])
const hasOptions = (key: string, line: string): boolean =>
  !freeText.has(key) && line.includes('=') && !/\s/.test(line) && /^[^,]+(,[\w-]+=[^,]*)*$/.test(line)

/** A value without a name has the name ''. */
function optionsOf(key: string, line: string): Record<string, string> {
  const { first, options } = parseProperty(line)
  const card = isNetworkKey(key) ? parseNetwork(key, line) : null
  // A VM's card is "virtio=BC:24:…", where PVE's name for "virtio" is model.
  if (card?.model && card.mac && options[card.model]?.toUpperCase() === card.mac) {
    const { [card.model]: _, ...others } = options
    return { model: card.model, macaddr: card.mac, ...others }
  }
  return { ...(first !== null && { '': first }), ...options }
}

/** All settings of two versions beside each other, by their names. */
export const settingsSideBySide = (
  older: Readonly<Record<string, string>>,
  newer: Readonly<Record<string, string>>,
): SettingChange[] =>
  [...new Set([...Object.keys(older), ...Object.keys(newer)])]
    .toSorted()
    .map((key) => ({ key, from: older[key] ?? null, to: newer[key] ?? null }))
