import type { GuestHealth } from './script/reports.ts'

/** What worked before an update. Only this has to work afterwards. */
export type Baseline = {
  units: string[]
  ports: number[]
  containers: { name: string; isHealthy: boolean }[]
  webPage: string | null
}

/** `unreachable`: the cause may lie outside the guest, in DNS, the network or a reverse proxy. */
export type PageState = 'up' | 'error' | 'unreachable'

/** One look at a guest. `health` is null if the guest did not answer. */
export type Sample = { health: GuestHealth | null; page: { url: string; state: PageState } | null }

export type Verdict =
  | { kind: 'works' | 'nothing-recorded' | 'unknown' }
  | {
      kind: 'broken'
      /** Names that read the same in every language. */
      lost: string[]
    }

/** What worked in both samples, so that a short-lived process is not missed later. */
export function baselineOf(first: Sample, second: Sample): Baseline {
  const [a, b] = [first.health, second.health]
  return {
    units: (a?.units?.active ?? []).filter((unit) => b?.units?.active.includes(unit)),
    ports: (a?.ports ?? []).filter((port) => b?.ports?.includes(port)),
    containers: (a?.containers ?? []).flatMap(({ name, isHealthy }) => {
      const later = b?.containers?.find((one) => one.name === name)
      // A container that already fails its health check does not work, whether it runs or not.
      if (!later || isHealthy === false || later.isHealthy === false) return []
      return [{ name, isHealthy: isHealthy === true && later.isHealthy === true }]
    }),
    webPage: first.page?.state === 'up' && second.page?.state === 'up' ? first.page.url : null,
  }
}

/** Whether the service manager has given up on a unit that worked before, so that waiting will not bring it back. */
export const hasGivenUp = (before: Baseline, { health }: Sample): boolean =>
  health?.isBooting === false && before.units.some((unit) => health.units?.failed.includes(unit))

export const isEmptyBaseline = ({ units, ports, containers, webPage }: Baseline): boolean =>
  units.length + ports.length + containers.length === 0 && webPage === null

/** Anything that is seen not to work makes the guest broken. Otherwise, anything that cannot be seen makes it unknown. */
export function compareWithBaseline(before: Baseline, { health, page }: Sample): Verdict {
  const { units = null, ports = null, containers = null } = health ?? {}
  const isWorking = ({ name, isHealthy }: Baseline['containers'][number]) =>
    containers?.some((one) => one.name === name && (!isHealthy || one.isHealthy !== false))
  const lost = [
    ...(units ? before.units.filter((unit) => !units.active.includes(unit)) : []),
    ...(ports ? before.ports.filter((port) => !ports.includes(port)).map((port) => `TCP ${port}`) : []),
    ...(containers ? before.containers.filter((one) => !isWorking(one)).map(({ name }) => `Docker ${name}`) : []),
  ]
  const lostPage = before.webPage !== null && page?.state !== 'up' ? [before.webPage] : []
  if (lost.length > 0 || (lostPage.length > 0 && page?.state === 'error'))
    return { kind: 'broken', lost: [...lost, ...lostPage] }
  const isUnseen =
    lostPage.length > 0 ||
    (before.units.length > 0 && !units) ||
    (before.ports.length > 0 && !ports) ||
    (before.containers.length > 0 && !containers)
  return { kind: isUnseen ? 'unknown' : 'works' }
}
