import type { StoredSettings } from '@steward/pve-format'
import { entriesOf, isRuleOn, optionsOf, ruleKeys, type FirewallConfig, type FirewallEntry } from './config.ts'

const withComment = (text: string, { comment }: FirewallEntry): string =>
  comment ? `${text} # ${comment}`.trimStart() : text

function splitComment(line: string): [text: string, comment: FirewallEntry] {
  const [text = '', ...rest] = line.split('#')
  const comment = rest.join('#').trim()
  // PVE drops the comment "0", which is false in Perl.
  return [text.trim(), comment && comment !== '0' ? { comment } : {}]
}

const optionKeys = ruleKeys.filter((key) => !['type', 'action', 'macro', 'enable', 'comment'].includes(key))

/** A rule as one line of a `.fw` file. */
export function formatRule(rule: FirewallEntry): string {
  const head = `${isRuleOn(rule) ? '' : '|'}${rule.type?.toUpperCase()} ${rule.macro ? `${rule.macro}(${rule.action})` : rule.action}`
  return withComment(
    [head, ...optionKeys.flatMap((key) => (rule[key] ? `-${key === 'iface' ? 'i' : key} ${rule[key]}` : []))].join(' '),
    rule,
  )
}

export function parseRule(line: string): FirewallEntry | null {
  const [text, comment] = splitComment(line)
  const [, off, type, name, action, rest = ''] =
    /^(\|?)(IN|OUT|FORWARD|GROUP) ([\w/-]+)(?:\((\w+)\))?((?: -\S+ \S+)*)$/.exec(text) ?? []
  const options = [...rest.matchAll(/ -(\S+) (\S+)/g)].map(
    ([, key = '', value = '']) => [key === 'i' ? 'iface' : key, value] as const,
  )
  if (!type || !name || !options.every(([key]) => optionKeys.some((known) => known === key))) return null
  return {
    type: type.toLowerCase(),
    action: action ?? name,
    ...(action && { macro: name }),
    ...Object.fromEntries(options),
    enable: off ? '0' : '1',
    ...comment,
  }
}

/** An alias's value or an entry of an IP set. `!` marks an exception. */
export const formatAddress = (entry: FirewallEntry): string =>
  withComment(`${entry.nomatch === '1' ? '!' : ''}${entry.cidr ?? ''}`, entry)

export function parseAddressLine(line: string): FirewallEntry | null {
  const [text, comment] = splitComment(line)
  const [, nomatch, cidr] = /^(!?)\s*([\w.:/-]+)$/.exec(text) ?? []
  return cidr === undefined ? null : { cidr, ...(nomatch && { nomatch: '1' }), ...comment }
}

/** FNV-1a */
export function checksumOf(line: string): string {
  let hash = 0x81_1c_9d_c5
  for (let at = 0; at < line.length; at++) hash = Math.imul(hash ^ line.charCodeAt(at), 0x01_00_01_93)
  return (hash >>> 0).toString(16).padStart(8, '0')
}

/** Identifies a rule by position and content, so that an edit never reaches a rule that has taken its place. */
export const ruleId = (rule: FirewallEntry, position: number): string => `${position}-${checksumOf(formatRule(rule))}`

const containers = [
  { word: 'ipset', section: 'ipset', format: formatAddress, parse: parseAddressLine },
  { word: 'group', section: 'groups', format: formatRule, parse: parseRule },
] as const

/** A configuration as it is kept in versions: the options, `rules`, `alias.NAME`, `ipset.NAME` and `group.NAME`. */
export function toVersionSettings(config: FirewallConfig): StoredSettings {
  const rules = entriesOf(config, 'rules').map(formatRule).join('\n')
  const lists = containers.flatMap(({ word, section, format }) =>
    entriesOf(config, section).map((entry) => [
      `${word}.${entry.name}`,
      [withComment(`[${entry.name}]`, entry), ...entriesOf(config, `${section}/${entry.name}`).map(format)].join('\n'),
    ]),
  )
  const aliases = entriesOf(config, 'aliases').map((alias) => [`alias.${alias.name}`, formatAddress(alias)])
  return { ...optionsOf(config), ...(rules && { rules }), ...Object.fromEntries([...aliases, ...lists]) }
}

/** The reverse of `toVersionSettings`; null if a line cannot be parsed. */
export function fromVersionSettings(settings: StoredSettings): FirewallConfig | null {
  const options: Record<string, string> = {}
  const sections: Record<string, (FirewallEntry | null)[]> = {
    options: [options],
    rules: [],
    aliases: [],
    ipset: [],
    groups: [],
  }
  for (const [key, value] of Object.entries(settings)) {
    const [word, name = ''] = key.split('.')
    const [first = '', ...lines] = value.split(/\r?\n/)
    const container = containers.find((candidate) => candidate.word === word)
    if (container) {
      sections[container.section]?.push(first.startsWith('[') ? { name, ...splitComment(first)[1] } : null)
      sections[`${container.section}/${name}`] = lines.map(container.parse)
    } else if (word === 'alias') {
      const alias = parseAddressLine(first)
      sections['aliases']?.push(alias && { name, ...alias })
    } else if (word === 'rules') sections['rules'] = [first, ...lines].map(parseRule)
    else options[key] = value
  }
  if (Object.values(sections).flat().includes(null)) return null
  return Object.fromEntries(
    Object.entries(sections).map(([section, entries]) => [section, entries.filter((entry) => entry !== null)]),
  )
}
