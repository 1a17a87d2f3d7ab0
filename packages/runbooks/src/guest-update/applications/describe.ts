import type {
  ApplicationRow,
  ApplicationService,
  ImageState,
  LeftAloneReason,
  TranslatableMessage,
} from '@steward/contracts'
import { applicationNamePattern } from '@steward/contracts'
import type { ComposeProject, DockerContainer } from '../../reader/application-reports.ts'
import type { GuestPackage } from '../../reader/guest-reports.ts'
import { say } from '../../say.ts'
import { mostRelevantLogLine } from '../health.ts'

/** Docker calls a crashing container "running" between its crashes. */
const steadySec = 30
/** A clean end, SIGKILL and SIGTERM: what `docker stop` leaves. */
const stopCodes = [0, 137, 143]

export function serviceStateOf(container: DockerContainer): ApplicationService['state'] {
  const { state, health, restarts, uptimeSec, exitCode } = container
  if (state === 'restarting') return state
  if (container.isOutOfMemory || container.isKilled) return 'exited'
  // One that Docker could not start is still "created", with the code 128.
  if (state !== 'running') return state !== 'paused' && !stopCodes.includes(exitCode) ? 'exited' : 'stopped'
  if (restarts > 0 && (uptimeSec ?? steadySec) < steadySec) return 'restarting'
  return health === 'unhealthy' || health === 'starting' ? health : 'running'
}

export const isActive = ({ state }: DockerContainer): boolean => state === 'running' || state === 'restarting'
export const serviceNameOf = ({ service, name }: DockerContainer): string => service ?? name

/** null if the reference is an ID, or has only a digest. */
export function tagOf(image: string): string | null {
  if (/^(?:sha256:)?[0-9a-f]{12,64}$/.test(image)) return null
  const [named = '', digest] = image.split('@')
  return /:([^:/]+)$/.exec(named)?.[1] ?? (digest === undefined ? 'latest' : null)
}

/** A tag with a version in it is rebuilt now and then, but never moves on to the next release. */
const isFixed = (tag: string): boolean => /\d/.test(tag.replaceAll(/a(?:md|rm|arch)\d+(?:v\d)?/g, ''))

export function imageStateOf(container: DockerContainer): ImageState {
  const { image, registry } = container
  const tag = tagOf(image)
  if (tag === null || image.includes('@')) return 'pinned'
  if (!registry || registry.kind === 'failed' || !isActive(container)) return 'not-checked'
  if (registry.kind === 'built') return 'built'
  return registry.isNewer ? 'available' : isFixed(tag) ? 'pinned' : 'up-to-date'
}

const supporting =
  /postgres|pgvect|mariadb|mysql|mongo|redis|valkey|memcached|elastic|meilisearch|rabbitmq|mosquitto|gotenberg|tika|socket-proxy|gluetun/

/** The containers of a project, first the one that its users would call the application. */
export function mainFirst({ name, containers }: Pick<ComposeProject, 'name' | 'containers'>): DockerContainer[] {
  const rank = (container: DockerContainer) =>
    (supporting.test(container.image) ? 0 : 8) +
    (container.state === 'exited' && container.exitCode === 0 && !container.startsAtBoot ? 0 : 4) +
    (serviceNameOf(container) === name ? 2 : 0) +
    (container.ports.length > 0 ? 1 : 0)
  return containers.toSorted((a, b) => rank(b) - rank(a) || (a.name < b.name ? -1 : 1))
}

const worstFirst: readonly ApplicationService['state'][] = ['restarting', 'unhealthy', 'exited', 'starting', 'running']
const severity = (container: DockerContainer): number => (worstFirst.indexOf(serviceStateOf(container)) + 9) % 9

/** One entry for each service, the main one first. Of its replicas, the worst counts. */
export const servicesOf = (project: Pick<ComposeProject, 'name' | 'containers'>): ApplicationService[] =>
  [...Map.groupBy(mainFirst(project), serviceNameOf)].flatMap(([name, replicas]) =>
    replicas
      .toSorted((a, b) => severity(a) - severity(b))
      .slice(0, 1)
      .map((container) => ({
        name,
        image: container.image,
        tag: tagOf(container.image),
        version: container.version,
        state: serviceStateOf(container),
        update: replicas.map(imageStateOf).includes('available') ? 'available' : imageStateOf(container),
        logLine: mostRelevantLogLine(container.log) ?? null,
      })),
  )

export function stateOf(services: readonly ApplicationService[]): Pick<ApplicationRow, 'state' | 'fault'> {
  for (const state of ['restarting', 'unhealthy', 'exited'] as const) {
    const service = services.find((candidate) => candidate.state === state)?.name
    if (service !== undefined) return { state: 'failing', fault: { service, state } }
  }
  const [main] = services
  if (!main || services.every(({ state }) => state === 'stopped')) return { state: 'stopped', fault: null }
  // An application needs both its program and its database. Any other service may be a job that has finished.
  const kindOf = ({ image }: ApplicationService) => supporting.exec(image)?.[0]
  const running = services.filter(({ state }) => state !== 'stopped').map(kindOf)
  const stopped = services.find(
    (it) => it.state === 'stopped' && (it === main || (kindOf(it) !== undefined && !running.includes(kindOf(it)))),
  )
  if (stopped) return { state: 'failing', fault: { service: stopped.name, state: 'exited' } }
  return { state: services.some(({ state }) => state === 'starting') ? 'starting' : 'running', fault: null }
}

/** The running services with a newer image, in the form in which a report has its packages. */
export const newerImagesOf = (project: ComposeProject): GuestPackage[] =>
  [...Map.groupBy(mainFirst(project).filter(isActive), serviceNameOf)].flatMap(([name, replicas]) =>
    replicas
      .flatMap(({ registry, version }) =>
        registry?.kind === 'digest' && registry.isNewer
          ? { name, from: version, to: registry.digest, isSecurity: null }
          : [],
      )
      .slice(0, 1),
  )

export function whyLeftAlone(project: ComposeProject, hasCompose: boolean): LeftAloneReason | null {
  const active = project.containers.filter(isActive)
  if (project.isSteward) return 'steward'
  if (project.tool !== null || project.files === 'missing') return 'other-tool'
  if (!hasCompose) return 'no-compose'
  if (active.length === 0) return 'stopped'
  if (project.files !== 'unchanged') return project.files
  if (!applicationNamePattern.test(project.name)) return 'unreadable'
  const states = mainFirst({ ...project, containers: active }).map(imageStateOf)
  return states[0] === 'built' && !states.includes('available') ? 'built' : null
}

export const leftAloneMessage = (reason: LeftAloneReason, tool: string | null): TranslatableMessage =>
  say(`application.left-${reason}`, reason === 'other-tool' && tool !== null ? { context: 'named', tool } : {})

/** Whether an update waits for a project that Steward may update, and if that is unknown, why. */
export function updateOf(project: ComposeProject): Pick<ApplicationRow, 'update' | 'reason'> {
  const active = mainFirst(project).filter(isActive)
  const states = active.map(imageStateOf)
  if (states.includes('available')) return { update: 'available', reason: null }
  const unchecked = active[states.indexOf('not-checked')]
  if (!unchecked) return { update: states[0] === 'pinned' ? 'pinned' : 'up-to-date', reason: null }
  const why = unchecked.registry?.kind === 'failed' ? unchecked.registry.reason : 'not-asked'
  return { update: 'not-checked', reason: say(`application.registry-${why}`, { service: serviceNameOf(unchecked) }) }
}
