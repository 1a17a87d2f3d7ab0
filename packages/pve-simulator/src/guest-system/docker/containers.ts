import { isBooted, type Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { brokenNames } from '../state.ts'
import { migrate, migrationsOf } from './data.ts'
import { changeService, dockerOf } from './in-guest.ts'
import { firstImageOf, type Image, type Project, type Service } from './state.ts'

const healthCheckSec = 4
const crashEverySec = 4

/** A container as Docker would show it now. */
export interface Container {
  readonly name: string
  readonly project: Project | undefined
  readonly service: Service
  readonly state: 'running' | 'restarting' | 'exited'
  readonly exitCode: number
  readonly health: 'healthy' | 'unhealthy' | 'starting' | undefined
  readonly restarts: number
  /** In milliseconds. */
  readonly startedAt: number
  /** The HTTP status on its port, while it runs. */
  readonly status: number | undefined
  /** The last line in its log, while it fails. */
  readonly error: string | undefined
}

export const isDockerRunning = (world: World, guest: Guest): boolean =>
  isBooted(guest, world.now(), world.scheduler.speed) &&
  !brokenNames(guest, 'crash').includes('docker') &&
  !guest.system.services?.some(({ name, failed }) => name === 'docker' && failed)

/** Whether only data that a later image has migrated is left for the application. */
function isDataTooNew(world: World, guest: Guest, project: Project, service: Service): boolean {
  const replacedBy = Object.values(dockerOf(guest).updates).flatMap(({ images }) =>
    images.flatMap(({ from, to }) => (from.id === service.runs.id ? to.id : [])),
  )
  const isFirst = service.runs.id === firstImageOf(service).id
  return (
    service === project.services[0] &&
    Object.values(migrationsOf(world, guest, project)).every((ids) =>
      ids.some((id) => isFirst || replacedBy.includes(id)),
    )
  )
}

function faultOf(world: World, guest: Guest, project: Project | undefined, service: Service, ageSec: number) {
  const { fails, failsSeconds = Infinity, error = 'Error: the application could not start' } = service.runs
  if (service.isStartedByHand && service.startedAt < guest.startedAt) return { fault: 'stopped' as const }
  if (service.fault) return { fault: service.fault, error: service.error ?? error }
  if (fails && ageSec < failsSeconds) return { fault: fails, error }
  if (project && isDataTooNew(world, guest, project, service))
    return { fault: 'restarting' as const, error: 'Error: the database was created by a newer version' }
  return {}
}

function containerOf(world: World, guest: Guest, project: Project | undefined, service: Service): Container {
  const name = project ? `${project.name}-${service.name}-1` : service.name
  const startedAt = Math.max(service.startedAt, guest.startedAt)
  const ageSec = world.age(startedAt)
  const { fault, error } = brokenNames(guest, 'crash').includes(name)
    ? { fault: 'exited' as const, error: `${name}: cannot open database` }
    : faultOf(world, guest, project, service, ageSec)
  const state = fault === 'restarting' ? fault : fault === 'exited' || fault === 'stopped' ? 'exited' : 'running'
  const isStarting = project !== undefined && ageSec < healthCheckSec
  const health = fault === 'unhealthy' ? fault : isStarting ? 'starting' : 'healthy'
  return {
    name,
    project,
    service,
    state,
    exitCode: fault === 'restarting' || fault === 'exited' ? 1 : 0,
    health: state === 'running' && (service.hasHealthCheck || fault === 'unhealthy') ? health : undefined,
    restarts: fault === 'restarting' ? 1 + Math.floor(ageSec / crashEverySec) : 0,
    startedAt,
    status: state === 'running' && service.port ? (fault === 'http-500' ? 500 : 200) : undefined,
    error: fault === 'stopped' ? undefined : error,
  }
}

export const containersIn = (world: World, guest: Guest, project: Project): Container[] =>
  project.services.map((service) => containerOf(world, guest, project, service))

/** Those of all projects, and those outside Compose. Empty while Docker does not run. */
export function containersOf(world: World, guest: Guest): Container[] {
  if (!isDockerRunning(world, guest)) return []
  const single = (guest.system.containers ?? []).map(({ name, healthy, image = `${name}:latest` }) =>
    containerOf(world, guest, undefined, {
      name,
      image,
      runs: firstImageOf({ name, image }),
      startedAt: guest.startedAt,
      hasHealthCheck: healthy !== undefined,
      fault: healthy === false ? 'unhealthy' : undefined,
    }),
  )
  return [...dockerOf(guest).projects.flatMap((project) => containersIn(world, guest, project)), ...single]
}

/** Starts or restarts a service's container, and recreates it if `runs` is another image. */
export function startService(world: World, guest: Guest, project: Project, service: Service, runs: Image): void {
  const fault = service.fault === 'restarting' || service.fault === 'http-500' ? service.fault : undefined
  changeService(guest, project.name, service.name, { runs, fault, startedAt: world.now() })
  if (runs.migrates) migrate(world, guest, project, runs)
}
