import { oneOf, shortName, type Frame } from './frame.ts'
import type { GuestPackage, PackageManager } from '../../reader/guest-reports.ts'

/** A package with the repositories that it comes from, where the package manager names them. */
export type PlannedPackage = GuestPackage & { origins?: string }
export type PackagePlan = { manager: PackageManager; packages: PlannedPackage[]; removals: string[]; held: string[] }

type Changes = Omit<PackagePlan, 'manager'>
/** Returns null for a line that it does not know, because skipping it could hide a removal. */
type Parser = (plan: string[], frame: Frame) => Changes | null

const maxPackages = 3000

const wordsOf = (line: string) => line.split(/\s+/).filter(Boolean)

/** Packages that are installed in several versions, such as kernels, have null. */
function installedVersions(frame: Frame): Map<string, string | null> {
  const versions = new Map<string, string | null>()
  for (const [name, version] of (frame.section('installed') ?? []).map(wordsOf))
    if (name && version) versions.set(name, versions.has(name) && versions.get(name) !== version ? null : version)
  return versions
}

const apt: Parser = (plan, frame) => {
  const changes: Changes = { packages: [], removals: [], held: [] }
  for (const line of plan) {
    const [, removed] = /^Remv (\S+)$/.exec(line) ?? []
    const [, name, from = null, to, origins = ''] = /^Inst (\S+) (?:\[(\S+)\] )?\((\S+) (.*)\)$/.exec(line) ?? []
    if (removed) changes.removals.push(removed)
    // Only the origins are searched, because names of packages contain the word too.
    else if (name && to) changes.packages.push({ name, from, to, origins, isSecurity: /security/i.test(origins) })
    else return null
  }
  let isHeld = false
  for (const line of frame.section('held') ?? [])
    if (!line.startsWith(' ')) isHeld = /(?:kept back|phasing):$/.test(line)
    else if (isHeld) changes.held.push(...wordsOf(line))
  return changes
}

const withoutArchitecture = (name: string) => name.replace(/\.[^.]*$/, '')

/** Reads the transaction table of dnf 4 and 5. */
const dnf: Parser = (plan, frame) => {
  const changes: Changes = { packages: [], removals: [], held: [] }
  const installed = installedVersions(frame)
  const security = frame.section('security')
  const fixes = security && new Set(security.map(withoutArchitecture))
  let heading = ''
  // The table's head takes several lines if a name is long.
  const first = plan.findIndex((line) => !line.startsWith(' '))
  for (const line of plan.slice(Math.max(0, first))) {
    const [name = '', second = '', version] = wordsOf(line)
    // The second line of the heading "Skipping packages with conflicts".
    if (line.startsWith('(add ')) continue
    if (!line.startsWith(' ')) heading = line
    // dnf 4 prints "replacing name.arch version", dnf 5 "replacing name arch version repository size".
    else if (name === 'replacing')
      changes.removals.push(wordsOf(line).length > 3 ? second : withoutArchitecture(second))
    else if (/(?:groups|modules|streams|profiles):$/i.test(heading)) continue
    else if (version === undefined) return null
    else if (heading.startsWith('Removing')) changes.removals.push(name)
    else if (heading.startsWith('Skipping')) changes.held.push(name)
    else if (/^(?:Installing|Upgrading|Downgrading|Reinstalling)/.test(heading)) {
      const from = heading.startsWith('Installing') ? null : (installed.get(name) ?? null)
      changes.packages.push({ name, from, to: version.replace(/^0:/, ''), isSecurity: fixes?.has(name) ?? null })
    } else return null
  }
  // The oldest kernel makes room for a new one, and dnf 5 lists each old version as replaced.
  const staying = new Set(changes.packages.map(({ name }) => name))
  return { ...changes, removals: changes.removals.filter((name) => !staying.has(name)) }
}

const attribute = (line: string, name: string) => new RegExp(` ${name}="([^"]+)"`).exec(line)?.[1]

const zypper: Parser = (plan, frame) => {
  const changes: Changes = { packages: [], removals: [], held: frame.section('held') ?? [] }
  const security = frame.section('security')
  const fixes = security && new Set(security.map((line) => attribute(line, 'name')))
  let heading = ''
  for (const line of plan) {
    const [name, to, from = null] = ['name', 'edition', 'edition-old'].map((key) => attribute(line, key))
    if (line.startsWith('<to-')) heading = line
    else if (!name || !to) return null
    else if (heading === '<to-remove>') changes.removals.push(name)
    else changes.packages.push({ name, from, to, isSecurity: fixes?.has(name) ?? null })
  }
  return changes
}

const apk: Parser = (plan, frame) => {
  const held = (frame.section('held') ?? []).flatMap((line) => /^(\S+)-[^-\s]+-r\d+ </.exec(line)?.[1] ?? [])
  const changes: Changes = { packages: [], removals: [], held }
  for (const line of plan) {
    // A package from a tagged repository is followed by "@tag".
    const [, action, name, from = null, to] =
      /^([A-Za-z -]+?) ([^\s@]+)(?:@\S+)? \((?:(\S+) -> )?(\S+)\)$/.exec(line) ?? []
    if (!name || !to) return null
    if (action === 'Purging') changes.removals.push(name)
    else changes.packages.push({ name, from, to, isSecurity: null })
  }
  return changes
}

/** Each line has a name, a version, and the packages that it replaces. */
const pacman: Parser = (plan, frame) => {
  if (!frame.section('installed') && plan.length > 0 && frame.fact('digest') !== undefined) return null
  const changes: Changes = { packages: [], removals: [], held: frame.section('held') ?? [] }
  const installed = installedVersions(frame)
  for (const [name, to, ...replaced] of plan.map(wordsOf)) {
    if (!name || !to) return null
    changes.packages.push({ name, from: installed.get(name) ?? null, to, isSecurity: null })
    const names = installed.has(name) ? [] : replaced.map((other) => other.replace(/[<=>].*/, ''))
    changes.removals.push(...names.filter((candidate) => installed.has(candidate)))
  }
  return changes
}

const parsers: Record<PackageManager, Parser> = { apt, dnf, zypper, apk, pacman }

const namesOf = (names: string[]) => [...new Set(names.filter(Boolean).map(shortName))].slice(0, maxPackages)

/** The changes that the package manager would make; null if they are missing or cannot be read. */
export function parsePlan(frame: Frame): PackagePlan | null {
  const manager = oneOf(['apt', 'dnf', 'zypper', 'apk', 'pacman'], frame.fact('manager'))
  const plan = frame.section('plan')?.filter((line) => line.trim() !== '')
  const changes = manager && plan && parsers[manager](plan, frame)
  if (!manager || !changes) return null
  const planned = new Set(changes.packages.map(({ name }) => name))
  return {
    manager,
    packages: changes.packages.slice(0, maxPackages).map((pkg) => ({
      ...pkg,
      name: shortName(pkg.name),
      from: pkg.from === null ? null : shortName(pkg.from),
      to: shortName(pkg.to),
    })),
    removals: namesOf(changes.removals),
    // Some package managers can only list everything that has a newer version.
    held: namesOf(changes.held.filter((name) => !planned.has(name))),
  }
}
