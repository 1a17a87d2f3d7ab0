import type { GuestHealth, GuestNetwork, WebPort } from '../reader/guest-reports.ts'
import type { PageState, Baseline, Verdict } from '../reader/guest-update.ts'

/** One look at a guest. `health` is null if the guest did not answer. */
export type Sample = {
  health: GuestHealth | null
  page: { url: string; state: PageState } | null
  /** The Docker containers that waiting will not bring back. */
  givenUp?: readonly string[]
}

/** What worked in both samples, so that a short-lived process is not missed later. */
export function baselineOf(first: Sample, second: Sample): Baseline {
  const [a, b] = [first.health, second.health]
  const isSteady = ({ port, status }: WebPort) =>
    status < 500 && b?.webPorts?.some((later) => later.port === port && later.status === status)
  return {
    units: (a?.units?.active ?? []).filter((unit) => b?.units?.active.includes(unit)),
    ports: (a?.ports ?? []).filter((port) => b?.ports?.includes(port)),
    containers: (a?.containers ?? []).flatMap(({ name, isHealthy }) => {
      const later = b?.containers?.find((container) => container.name === name)
      // A container that already fails its health check does not work, whether it runs or not.
      if (!later || isHealthy === false || later.isHealthy === false) return []
      return [{ name, isHealthy: isHealthy === true && later.isHealthy === true }]
    }),
    webPage: first.page?.state === 'up' && second.page?.state === 'up' ? first.page.url : null,
    ...(a?.network &&
      b?.network && {
        network: { ...b.network, fixed: b.network.fixed.filter((address) => a.network?.fixed.includes(address)) },
      }),
    ...(a?.webPorts && b?.webPorts && { webPorts: a.webPorts.filter(isSteady) }),
    ...(b?.startedByHand && { startedByHand: b.startedByHand }),
  }
}

/** Whether the service manager has given up on a unit that worked before, so that waiting will not bring it back. */
export const hasGivenUp = (before: Baseline, { health, givenUp }: Sample): boolean =>
  health?.isBooting === false &&
  (before.units.some((unit) => health.units?.failed.includes(unit)) ||
    before.containers.some(({ name }) => givenUp?.includes(name)))

/** An address alone does not show that a guest works. */
export const isEmptyBaseline = ({ units, ports, containers, webPage }: Baseline): boolean =>
  units.length + ports.length + containers.length === 0 && webPage === null

/** Names what a check compares, shortened for one sentence. */
export function describeBaseline({ units, ports, containers, webPage, network, webPorts = [] }: Baseline): string {
  const group = (prefix: string, names: readonly (string | number)[], maxNames: number) =>
    names.length === 0
      ? []
      : `${prefix}${names.slice(0, maxNames).join('/')}${names.length > maxNames ? ` +${names.length - maxNames}` : ''}`
  const [containerNames, httpPorts] = [containers.map(({ name }) => name), webPorts.map(({ port }) => port)]
  return [
    group('', units, 1),
    group('Docker ', containerNames, 1),
    group('TCP ', ports, 3),
    group('HTTP :', httpPorts, 3),
    webPage ?? [],
    group('', network?.fixed ?? [], 1),
    network?.routes[0]?.name ?? [],
  ]
    .flat()
    .join(', ')
}

/** A difference from the baseline. `isLost` is false if something else than the update may have caused it. */
type Difference = { name: string; isLost: boolean }

export type Circumstances = {
  hasBooted?: boolean
  /** The addresses in the guest's configuration, which a user may have changed, or a boot may have applied. */
  configured?: readonly string[]
}

function serviceDifferences(before: Baseline, health: GuestHealth, { hasBooted }: Circumstances): Difference[] {
  const { units, ports, containers } = health
  const missing = (name: string): Difference => ({
    name,
    isLost: !hasBooted || !before.startedByHand?.includes(name) || (units?.failed.includes(name) ?? false),
  })
  const ofUnits = before.units.filter((unit) => units && !units.active.includes(unit)).map(missing)
  const ofContainers = (containers ? before.containers : []).flatMap(({ name, isHealthy }): Difference[] => {
    const replicas = containers?.filter((container) => container.name === name) ?? []
    if (replicas.length === 0) return [missing(`Docker ${name}`)]
    if (!isHealthy || replicas.some((replica) => replica.isHealthy !== false && !replica.isStarting)) return []
    return [{ name: `Docker ${name}`, isLost: !replicas.some(({ isStarting }) => isStarting) }]
  })
  // A closed port may belong to the service that is undecided.
  const isLost = [...ofUnits, ...ofContainers].every((difference) => difference.isLost)
  const closed = before.ports.filter((port) => ports && !ports.includes(port))
  return [...ofUnits, ...closed.map((port) => ({ name: `TCP ${port}`, isLost })), ...ofContainers]
}

/** What a reverse proxy answers for another guest, and an application while it starts. */
const gatewayErrors = [502, 503, 504]

function webDifferences(before: Baseline, { health, page }: Sample): Difference[] {
  const listening = (before.webPorts ?? []).filter(({ port }) => health?.ports?.includes(port))
  const ofPorts = listening.flatMap(({ port, status: former }): Difference[] => {
    const status = health?.webPorts?.find((now) => now.port === port)?.status
    if (status === undefined) return [{ name: `HTTP :${port}`, isLost: false }]
    if (status < (former < 400 ? 400 : 500)) return []
    return [{ name: `HTTP :${port} (${former} → ${status})`, isLost: status >= 500 && !gatewayErrors.includes(status) }]
  })
  const { webPage } = before
  return webPage === null || page?.state === 'up'
    ? ofPorts
    : [...ofPorts, { name: webPage, isLost: page?.state === 'error' }]
}

function networkDifferences(before: GuestNetwork, now: GuestNetwork, { configured = [] }: Circumstances): Difference[] {
  const isIntended = now.addresses.some(
    (address) => configured.includes(address) && !before.addresses.includes(address),
  )
  if (isIntended) return []
  const families = now.addresses.map((address) => (address.includes(':') ? 'IPv6' : 'IPv4'))
  const isNewlyLeased = now.leased.includes('IPv4') && !before.leased.includes('IPv4')
  return [
    ...before.fixed
      .filter((address) => !now.addresses.includes(address))
      .map((name) => ({ name, isLost: !isNewlyLeased })),
    ...before.leased.filter((family) => !families.includes(family)).map((name) => ({ name, isLost: false })),
    ...before.routes
      .filter(({ family }) => !now.routes.some((route) => route.family === family))
      .map(({ name, isLeased }) => ({ name, isLost: !isLeased })),
  ]
}

/** Whether all services run, and a web server answers with an error all the same. Waiting rarely helps then. */
export const hasOnlyWebErrors = (before: Baseline, sample: Sample): boolean =>
  sample.health?.isBooting === false &&
  serviceDifferences(before, sample.health, {}).length === 0 &&
  webDifferences(before, sample).some(({ isLost }) => isLost)

export const mostRelevantLogLine = (lines: readonly string[]): string | undefined =>
  lines.findLast((line) => /error|fatal|emerg|panic|cannot|can't|unable|denied/i.test(line)) ?? lines.at(-1)

/** The log line that best explains why these services or web pages fail. */
function errorOf(lost: readonly string[], { health }: Sample): string | undefined {
  const isWebLost = lost.some((name) => /^http/i.test(name))
  const lines = (health?.errors ?? [])
    .filter(
      ({ source }) => lost.includes(source) || lost.includes(`Docker ${source}`) || (isWebLost && source === 'web'),
    )
    .map(({ text }) => text)
  return mostRelevantLogLine(lines)
}

/** Anything that is seen not to work makes the guest broken. Otherwise, anything that cannot be seen makes it unknown. */
export function compareWithBaseline(before: Baseline, sample: Sample, circumstances: Circumstances = {}): Verdict {
  const { health } = sample
  const ofServices = health ? serviceDifferences(before, health, circumstances) : []
  // A web page may need the service that is undecided.
  const areServicesDecided = ofServices.every(({ isLost }) => isLost)
  const differences = [
    ...ofServices,
    ...webDifferences(before, sample).map(({ name, isLost }) => ({ name, isLost: isLost && areServicesDecided })),
    ...(before.network && health?.network ? networkDifferences(before.network, health.network, circumstances) : []),
  ]
  const lost = [...new Set(differences.flatMap(({ name, isLost }) => (isLost ? name : [])))]
  if (lost.length > 0) {
    const error = errorOf(lost, sample)
    return { kind: 'broken', lost, ...(error !== undefined && { error }) }
  }
  if (differences.length > 0) return { kind: 'unknown', undecided: [...new Set(differences.map(({ name }) => name))] }
  const isUnseen =
    (before.units.length > 0 && !health?.units) ||
    (before.ports.length > 0 && !health?.ports) ||
    (before.containers.length > 0 && !health?.containers) ||
    (before.network !== undefined && !health?.network)
  return { kind: isUnseen ? 'unknown' : 'works' }
}
