import { readFrame, shortName, type Frame } from './frame.ts'
import type { GuestHealth } from './reports.ts'

const maxEntries = 300

/** A list that is too long counts as unread: of a shortened one, an entry could seem to be gone after the update. */
const whole = <Entry>(entries: Entry[]): Entry[] | null => (entries.length > maxEntries ? null : entries)

const sortedNames = (names: string[]) => whole([...new Set(names.map(shortName))].toSorted())

type Unit = Map<string, string>

/** Logins, consoles, one instance for each connection, and the update itself. */
const passingUnit =
  /^(?:user@|user-runtime-dir@|(?:serial-|container-|console-)?getty[@.]|autovt@|steward-update-)|@\d+-.*[:-]\d+\.service$/

const isPassing = (unit: Unit) =>
  unit.get('Type') === 'oneshot' || unit.get('Transient') === 'yes' || passingUnit.test(unit.get('Id') ?? '')

/** Such a service may exit when it is idle. If it matters, its port or its containers show that it works. */
const isOnDemand = (unit: Unit) =>
  Boolean(unit.get('TriggeredBy')) || (Boolean(unit.get('BusName')) && unit.get('UnitFileState') !== 'enabled')

function systemdUnits(lines: string[]): { active: string[]; failed: string[] } {
  const units: Unit[] = [new Map()]
  for (const line of lines) {
    const [, key, value = ''] = /^(\w+)=(.*)$/.exec(line) ?? []
    if (key) units.at(-1)?.set(key, value)
    else if (line === '') units.push(new Map())
  }
  const lasting = units.filter((unit) => !isPassing(unit))
  const named = (states: string[], among: Unit[]) =>
    among.filter((unit) => states.includes(unit.get('ActiveState') ?? '')).flatMap((unit) => unit.get('Id') || [])
  const permanent = lasting.filter((unit) => !isOnDemand(unit))
  return { active: named(['active', 'reloading'], permanent), failed: named(['failed'], lasting) }
}

function openRcUnits(lines: string[]): { active: string[]; failed: string[] } {
  const named = (pattern: RegExp) => lines.flatMap((line) => pattern.exec(line)?.[1] ?? [])
  return { active: named(/^ ?(\S+) \[ ?started/), failed: named(/^ ?(\S+) \[ ?(?:crashed|failed)/) }
}

function unitsOf(frame: Frame): GuestHealth['units'] {
  const [systemd, openRc] = [frame.section('systemd'), frame.section('openrc')]
  const units = systemd ? systemdUnits(systemd) : openRc && openRcUnits(openRc)
  const [active, failed] = units ? [sortedNames(units.active), sortedNames(units.failed)] : []
  return active && failed ? { active, failed } : null
}

/** Linux's default for the ports that it picks at random. */
const usualRandomPorts = [32_768, 60_999]
/** sshd opens one of these on loopback for each login that forwards X11. */
const isX11Forwarding = (address: string, port: number) =>
  port >= 6010 && port < 6100 && /^(?:0100007F|0{24}01000000)$/.test(address)

function portsOf(frame: Frame): number[] | null {
  const lines = frame.section('ports')
  if (!lines) return null
  const range = /^(\d+)\s+(\d+)$/.exec(frame.section('random-ports')?.[0] ?? '')
  const [low = 0, high = 0] = range?.slice(1).map(Number) ?? usualRandomPorts
  const ports = lines.flatMap((line) => {
    const [, address = '', hex = '0'] = /^([0-9A-F]+):([0-9A-F]{4})$/.exec(line) ?? []
    const port = Number.parseInt(hex, 16)
    return port === 0 || (port >= low && port <= high) || isX11Forwarding(address, port) ? [] : [port]
  })
  return whole([...new Set(ports)].toSorted((a, b) => a - b))
}

function containersOf(frame: Frame): GuestHealth['containers'] {
  const containers = frame.section('docker')?.flatMap((line) => {
    // "false": a container that removes itself when it ends is a passing job.
    const [, name, health] = /^\/(\S+) running false ?(\w*)$/.exec(line) ?? []
    return name ? [{ name: shortName(name), isHealthy: health ? health === 'healthy' : null }] : []
  })
  return containers ? whole(containers.toSorted((a, b) => (a.name < b.name ? -1 : 1))) : null
}

/** Reads the output of the verb `health`, without what comes and goes by itself; null if it is no whole report. */
export function parseGuestHealth(output: string): GuestHealth | null {
  const frame = readFrame(output, 'health')
  return (
    frame && {
      isBooting: frame.fact('booting') !== undefined,
      units: unitsOf(frame),
      ports: portsOf(frame),
      containers: containersOf(frame),
    }
  )
}
