import { readFrame, shortName, type Frame } from './frame.ts'
import { maskLogLine } from './mask-log.ts'
import { parseNetwork, parseWebPorts } from './parse-network.ts'
import type { GuestHealth } from '../../reader/guest-reports.ts'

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

function parseUnits(lines: string[]): Unit[] {
  const units: Unit[] = [new Map()]
  for (const line of lines) {
    const [, key, value = ''] = /^(\w+)=(.*)$/.exec(line) ?? []
    if (key) units.at(-1)?.set(key, value)
    else if (line === '') units.push(new Map())
  }
  return units
}

function systemdUnits(lines: string[]): { active: string[]; failed: string[] } {
  const lasting = parseUnits(lines).filter((unit) => !isPassing(unit))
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

/** Each start of a Swarm task gives it a new name: that of its service, its slot or node, and an ID. */
const swarmSuffix = /\.\w+\.[a-z0-9]{25}$/

const parseContainers = (frame: Frame) =>
  frame.section('docker')?.flatMap((line) => {
    // "false": a container that removes itself when it ends is a passing job.
    const [, name, health, restart] = /^\/(\S+) running false ?(\w*)(?: restart=(\S*))?$/.exec(line) ?? []
    if (!name) return []
    const isByHand = ['', 'no', 'on-failure'].includes(restart ?? 'unread') && !swarmSuffix.test(name)
    return [{ name: shortName(name.replace(swarmSuffix, '')), health, isByHand }]
  })

function containersOf(frame: Frame): GuestHealth['containers'] {
  const containers = parseContainers(frame)?.map(({ name, health }) =>
    health === 'starting'
      ? { name, isHealthy: null, isStarting: true as const }
      : { name, isHealthy: health ? health === 'healthy' : null },
  )
  return containers ? whole(containers.toSorted((a, b) => (a.name < b.name ? -1 : 1))) : null
}

const startedByHandOf = (frame: Frame): string[] =>
  sortedNames([
    ...parseUnits(frame.section('systemd') ?? [])
      .filter((unit) => unit.get('UnitFileState') === 'disabled' && !isPassing(unit) && !isOnDemand(unit))
      .flatMap((unit) => unit.get('Id') ?? []),
    ...openRcUnits(frame.section('openrc-manual') ?? []).active,
    ...(parseContainers(frame) ?? []).flatMap(({ name, isByHand }) => (isByHand ? `Docker ${name}` : [])),
  ]) ?? []

const errorsOf = (frame: Frame): GuestHealth['errors'] =>
  frame
    .section('errors')
    ?.slice(-maxEntries)
    .flatMap((line) => {
      const [, source, text] = /^(\S+) (.+)$/.exec(line) ?? []
      return source && text ? [{ source: shortName(source), text: maskLogLine(text).slice(0, 300).toWellFormed() }] : []
    })

/** Reads the output of the verb `health`, without what comes and goes by itself; null if it is no whole report. */
export function parseGuestHealth(output: string): GuestHealth | null {
  const frame = readFrame(output, 'health')
  if (!frame) return null
  const [network, webPorts, errors] = [parseNetwork(frame), parseWebPorts(frame), errorsOf(frame)]
  const startedByHand = startedByHandOf(frame)
  return {
    isBooting: frame.fact('booting') !== undefined,
    units: unitsOf(frame),
    ports: portsOf(frame),
    containers: containersOf(frame),
    ...(startedByHand.length > 0 && { startedByHand }),
    ...(network && { network }),
    ...(webPorts && { webPorts }),
    ...(errors && { errors }),
  }
}
