import { isSafeCorosyncText } from '../channel/allowed-file-contents.ts'

/** A member as requested for corosync.conf: its votes, and its address on each link by the link's number. */
export type LinkedMember = { name: string; votes: number; links: Readonly<Record<string, string>> }

type Section = { name: string; lines: (string | Section)[] }

/** The sections of a corosync.conf; null if a brace is missing (corosync: man/corosync.conf.5). */
function parse(text: string): Section | null {
  const open: Section[] = [{ name: '', lines: [] }]
  for (const line of text.split('\n').map((other) => other.trim())) {
    const here = open.at(-1)
    if (!here) return null
    // A whole section may be commented out.
    if (line.startsWith('#')) here.lines.push(line)
    else if (line.endsWith('{')) {
      const section = { name: line.slice(0, -1).trim(), lines: [] }
      here.lines.push(section)
      open.push(section)
    } else if (line === '}') open.pop()
    else if (line !== '') here.lines.push(line)
  }
  return open.length === 1 ? (open[0] ?? null) : null
}

/** Formats as PVE does: two spaces for each level, and an empty line after each top-level section. */
const print = ({ lines }: Section, indent = ''): string =>
  lines
    .map((line) =>
      typeof line === 'string'
        ? `${indent}${line}\n`
        : `${indent}${line.name} {\n${print(line, `${indent}  `)}${indent}}\n${indent === '' ? '\n' : ''}`,
    )
    .join('')

const isSection = (line: string | Section): line is Section => typeof line !== 'string'
const valueOf = ({ lines }: Section, key: string): string | null => {
  const line = lines.find((candidate) => typeof candidate === 'string' && candidate.startsWith(`${key}:`))
  return typeof line === 'string' ? line.slice(key.length + 1).trim() : null
}
const findSection = ({ lines }: Section, name: string): Section | null =>
  lines.filter(isSection).find((line) => line.name === name) ?? null

/** Files from before corosync 3 have `ringnumber`, which PVE still reads (pve-cluster: src/PVE/Corosync.pm). */
const linkOf = (section: Section): string => valueOf(section, 'linknumber') ?? valueOf(section, 'ringnumber') ?? '0'

export const corosyncConfigVersion = (text: string): number =>
  Number(/^\s*config_version:\s*(\d+)\s*$/m.exec(text)?.[1])

/**
 * Returns corosync.conf with these addresses and votes and the next version; everything else is kept. null if it cannot
 * be parsed, or lacks a member.
 */
export function editCorosync(
  text: string,
  members: readonly LinkedMember[],
  version = corosyncConfigVersion(text) + 1,
): string | null {
  const root = parse(text)
  const list = root && findSection(root, 'nodelist')
  const totem = root && findSection(root, 'totem')
  if (!list || !totem || !(corosyncConfigVersion(text) > 0)) return null
  const nodes = list.lines.filter(isSection)
  for (const member of members) {
    const node = nodes.find((candidate) => valueOf(candidate, 'name') === member.name)
    if (!node) return null
    const own = node.lines.filter((line) => typeof line !== 'string' || !/^(quorum_votes|ring\d_addr):/.test(line))
    const addresses = memberLinkEntries(member).map(([link, address]) => `ring${link}_addr: ${address}`)
    node.lines = [...own, `quorum_votes: ${member.votes}`, ...addresses]
  }
  const used = new Set(members.flatMap((member) => memberLinkEntries(member).map(([link]) => link)))
  const isGone = (line: string | Section) => isSection(line) && line.name === 'interface' && !used.has(linkOf(line))
  totem.lines = totem.lines
    .filter((line) => !isGone(line))
    .map((line) =>
      typeof line === 'string' && line.startsWith('config_version:') ? `config_version: ${version}` : line,
    )
  const there = new Set(totem.lines.filter(isSection).map(linkOf))
  for (const link of used) if (!there.has(link)) totem.lines.push({ name: 'interface', lines: [`linknumber: ${link}`] })
  return print(root)
}

/**
 * Whether the file has a line that may not be written over SSH, such as the path of a log file. The user then has to
 * edit it.
 */
export function needsEditByHand(text: string): boolean {
  const root = parse(text)
  return root !== null && corosyncConfigVersion(text) > 0 && !isSafeCorosyncText(print(root))
}

export const memberLinkEntries = ({ links }: LinkedMember): [string, string][] =>
  Object.entries(links)
    .filter(([, address]) => address !== '')
    .toSorted(([a], [b]) => Number(a) - Number(b))
