import { createHash } from 'node:crypto'
import { isBooted, type Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { distributionOf, planSections } from './distributions.ts'
import { containersOf } from './docker/containers.ts'
import { hasDocker } from './docker/in-guest.ts'
import { brokenNames, needsReboot } from './state.ts'

/** The reports of Steward's update script (docs/dev/guest-update-script.md), without their first and last line. */

export const fact = (name: string, value: string) => `@${name} ${value}\n`
export const section = (name: string, lines: readonly string[]) =>
  `@${name}\n|${lines.join('\n').replaceAll('\n', '\n|')}\n`

export const planDigest = (guest: Guest): string =>
  createHash('sha256')
    .update(`${planSections(guest).plan.join('\n')}\n`)
    .digest('hex')

export const lockWords =
  'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 812 (unattended-upgr)'

const refreshFailures = {
  fails: [
    'refresh',
    "E: Failed to fetch http://deb.debian.org/debian/dists/trixie/InRelease  Temporary failure resolving 'deb.debian.org'",
  ],
  'repository-changed': [
    'refresh',
    "E: Repository 'https://packages.example.org/debian stable InRelease' changed its 'Origin' value from 'Example' to 'Example Inc.'",
  ],
  interrupted: [
    'interrupted',
    "E: dpkg was interrupted, you must manually run 'dpkg --configure -a' to correct the problem.",
  ],
} as const

const outdatedProcesses = ({ system, startedAt }: Guest): string[] =>
  system.libraryReplacedIn === startedAt ? (system.services ?? usualServices).map(({ name }) => name) : []

const rebootFact = (guest: Guest) =>
  section('outdated', outdatedProcesses(guest)) + fact('reboot', needsReboot(guest) ? 'yes' : 'no')

export function countReport(guest: Guest): string {
  const { id, name, version, manager } = distributionOf(guest)
  const unfinished = Object.values(guest.system.installations).find(
    (installation) => installation.isUnpacking && !installation.result,
  )
  const locked = guest.system.locked || unfinished?.boot === guest.startedAt
  const refresh = unfinished ? 'interrupted' : (guest.system.refresh ?? 'works')
  const system = section('system', [`NAME="${name}"`, ...(version ? [`VERSION_ID="${version}"`] : []), `ID=${id}`])
  if (!manager) return system + fact('unsupported', id === 'haos' ? 'appliance' : 'no-package-manager')
  const failure = locked ? ['locked', lockWords] : refresh === 'works' ? undefined : refreshFailures[refresh]
  if (failure) return system + fact('failed', failure[0]) + section('words', [failure[1]])
  return [
    system,
    fact('manager', manager),
    fact('digest', planDigest(guest)),
    ...Object.entries(planSections(guest)).map(([title, lines]) => section(title, lines)),
    rebootFact(guest),
  ].join('')
}

export const usualServices = [{ name: 'ssh', port: 22 }, { name: 'cron' }]

function networkSections(guest: Guest): string {
  const line = `${guest.config.net0 ?? ''},${guest.config.ipconfig0 ?? ''}`
  const fixed = /\bip=([\d./]+)/.exec(line)?.[1]
  const gateway = /\bgw=([\d.]+)/.exec(line)?.[1] ?? '192.168.1.1'
  const isChanged = brokenNames(guest, 'address').length > 0
  // Each boot gets another lease.
  const address = isChanged ? '198.51.100.9/24' : (fixed ?? `192.168.1.${100 + (Math.floor(guest.startedAt) % 100)}/24`)
  return (
    section('addresses', [`2: eth0 inet ${address} scope global ${fixed ? '' : 'dynamic '}eth0`]) +
    section('routes', isChanged ? [] : [`default via ${gateway} dev eth0`])
  )
}

export const socketOf = (port: number, address = '00000000'): string =>
  `${address}:${port.toString(16).toUpperCase().padStart(4, '0')}`

export function healthReport(world: World, guest: Guest): string {
  if (guest.system.recordsNothing) return ''
  const isBooting = !isBooted(guest, world.now(), world.scheduler.speed)
  const containers = containersOf(world, guest)
  const published = containers.flatMap(({ service: { port }, status }) => (port && status ? { port, status } : []))
  const broken = brokenNames(guest, 'crash')
  const erring = brokenNames(guest, 'http-500')
  const described: NonNullable<Guest['system']['services']> = guest.system.services ?? usualServices
  const services = isBooting
    ? []
    : described.map((service) => ({ ...service, failed: service.failed || broken.includes(service.name) }))
  const units =
    distributionOf(guest).id === 'alpine'
      ? section(
          'openrc',
          services.map(({ name, failed }) => ` ${name} [ ${failed ? 'crashed' : 'started'} ]`),
        )
      : section(
          'systemd',
          services.map(
            ({ name, failed }) => `Type=simple\nId=${name}.service\nActiveState=${failed ? 'failed' : 'active'}\n`,
          ),
        )
  const listening = [
    ...services.flatMap(({ name, port, failed }) =>
      port && !failed ? { port, status: erring.includes(name) ? 500 : 200 } : [],
    ),
    ...published,
  ]
  const ports = listening.map(({ port }) => socketOf(port))
  const running = containers
    .filter(({ state }) => state !== 'exited')
    .map(
      ({ name, state, health = '', service }) =>
        `/${name} ${state} false ${health} restart=${service.isStartedByHand ? 'no' : 'unless-stopped'}`,
    )
  const web = listening
    .filter(({ port }) => /^(?:80|443|3000|8\d{3})$/.test(String(port)))
    .map(({ port, status }) => `${port} ${status}`)
  const suffix = distributionOf(guest).id === 'alpine' ? '' : '.service'
  const errors = [
    ...broken.map((name) => `${name}${suffix} ${name}: cannot open database`),
    ...erring.map((name) => `web ${name}: Fatal error: call to undefined function`),
    ...containers.flatMap(({ name, project, state, error }) =>
      project && error && state !== 'running' ? `${name} ${error}` : [],
    ),
  ]
  return [
    isBooting ? fact('booting', 'yes') : '',
    units,
    section('random-ports', ['32768\t60999']),
    section('ports', ports),
    section('web', web),
    networkSections(guest),
    hasDocker(guest) ? section('docker', running) : '',
    section('errors', errors),
  ].join('')
}

export const resultReport = (guest: Guest, state: 'succeeded' | 'failed' | 'changed' | 'locked'): string =>
  fact('state', state) +
  fact('manager', distributionOf(guest).manager ?? '') +
  section('plan', planSections(guest).plan) +
  rebootFact(guest)

export function stateReport(guest: Guest, id: string): string {
  const installation = guest.system.installations[id]
  const unfinished = !installation ? 'none' : installation.boot === guest.startedAt ? 'running' : 'cut-off'
  return (installation?.result ?? fact('state', unfinished)) + section('log', installation?.log ?? [])
}
