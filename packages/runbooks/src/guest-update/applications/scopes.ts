import type { GuestNow, PveReader } from '../../pve-reader.ts'
import type { DockerContainer } from '../../reader/application-reports.ts'
import type { GuestHealth } from '../../reader/guest-reports.ts'
import type { Sample } from '../health.ts'
import type { Scope } from '../sample.ts'
import { isActive, serviceNameOf, serviceStateOf } from './describe.ts'

/** Docker picks such a port anew for each container. */
const isRandomPort = (port: number): boolean => port >= 32_768 && port <= 60_999

/** An application in the form of a guest's health, so that one comparison serves both. */
export function healthOf(containers: readonly DockerContainer[]): GuestHealth {
  const working = containers.filter((container) => ['running', 'starting'].includes(serviceStateOf(container)))
  const ports = working.flatMap((container) => container.ports).filter(({ port }) => !isRandomPort(port))
  return {
    isBooting: false,
    units: null,
    ports: [...new Set(ports.map(({ port }) => port))],
    // Healthy also without a health check, so that one which only the new image has is awaited.
    containers: working.map((container) => ({
      name: serviceNameOf(container),
      ...(container.health === 'starting' ? { isHealthy: null, isStarting: true as const } : { isHealthy: true }),
    })),
    webPorts: ports.flatMap(({ port, status }) => (status === null ? [] : { port, status })),
    errors: containers.flatMap((container) =>
      container.log.map((text) => ({ source: working.includes(container) ? 'web' : serviceNameOf(container), text })),
    ),
  }
}

const crashesInARow = 5
const settledSec = 120

/** A service may crash while its database starts, so its crashes only count once the others have run for a while. */
export function givenUpOf(containers: readonly DockerContainer[]): string[] {
  const isCrashing = (container: DockerContainer) => serviceStateOf(container) === 'restarting'
  const areOthersSettled = containers
    .filter((container) => isActive(container) && !isCrashing(container))
    .every(({ uptimeSec }) => (uptimeSec ?? 0) >= settledSec)
  const hasGivenUp = (container: DockerContainer) =>
    ['exited', 'stopped'].includes(serviceStateOf(container)) ||
    (isCrashing(container) && container.restarts >= crashesInARow && areOthersSettled)
  return containers.filter(hasGivenUp).map(serviceNameOf)
}

async function look(name: string, { guest, url }: { guest: GuestNow; url: string | null }, pve: PveReader) {
  const [containers, page] = await Promise.all([
    pve.applications.health(guest, name),
    url === null ? null : pve.applications.pageState(guest.vmid, name).then((state) => ({ url, state })),
  ])
  return { containers, page }
}

/** Only this application: the others are not touched by its update. */
export const applicationScope = (name: string): Scope => ({
  async sample(guest, url, pve): Promise<Sample> {
    const { containers, page } = await look(name, { guest, url }, pve)
    return { health: containers && healthOf(containers), page, givenUp: givenUpOf(containers ?? []) }
  },
  baselineIn: ({ before }) => before,
  withBaseline: (before) => ({ before }),
})

function withApplication(guest: GuestHealth, containers: readonly DockerContainer[], project: string): GuestHealth {
  const own = healthOf(containers)
  const names = containers.map(({ name }) => name)
  const qualified = (service: string) => (service === project ? service : `${project}/${service}`)
  const others = guest.containers?.filter(({ name }) => !names.includes(name))
  const isOwnPort = (port: number) => own.ports?.includes(port) === true
  return {
    ...guest,
    containers: others
      ? [...others, ...(own.containers ?? []).map((it) => ({ ...it, name: qualified(it.name) }))]
      : null,
    ports: guest.ports && [...new Set([...guest.ports, ...(own.ports ?? [])])],
    webPorts: [...(guest.webPorts ?? []).filter(({ port }) => !isOwnPort(port)), ...(own.webPorts ?? [])],
    errors: [
      ...(guest.errors ?? []),
      ...(own.errors ?? []).flatMap((it) => [it, { ...it, source: qualified(it.source) }]),
    ],
  }
}

/** The whole guest, which a rollback restarts, with the closer look at this application. */
export const guestScope = (name: string): Scope => ({
  async sample(guest, url, pve): Promise<Sample> {
    const [health, { containers, page }] = await Promise.all([
      pve.guestUpdate.health(guest),
      look(name, { guest, url }, pve),
    ])
    return { health: health && containers && withApplication(health, containers, name), page }
  },
  baselineIn: ({ application }) => application?.guestBefore ?? null,
  withBaseline: (guestBefore, { application }) => (application ? { application: { ...application, guestBefore } } : {}),
})
