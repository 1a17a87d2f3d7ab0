import type { GuestInspection } from '@steward/pve-format'
import { serviceStateOf, servicesOf, stateOf } from '../../applications/describe.ts'
import { shortName, type Frame } from '../frame.ts'
import { readContainers } from './parse-containers.ts'
import { projectNameOf } from './parse-listing.ts'

type Failure = NonNullable<GuestInspection['failedServices']>[number]

/** One that has exited may have done so long ago, so it comes last. */
const faults = ['restarting', 'unhealthy', 'exited'] as const

/** The failing Compose services in the report of `inspect`, and the names of all containers that Compose has made. */
export function readComposeFailures(frame: Frame): { failures: Failure[]; names: Set<string> } {
  const all = (readContainers(frame) ?? []).filter(projectNameOf)
  const failures = [...Map.groupBy(all, (one) => shortName(projectNameOf(one) ?? ''))].flatMap(([project, members]) => {
    const containers = members.map(({ container }) => container)
    const services = servicesOf({ name: project, containers })
    // An application's row also counts a main service that has stopped beside its database.
    const { fault } = stateOf(services)
    return services.flatMap(({ name: service, state: seen, logLine }) => {
      const state = fault?.service === service ? fault.state : faults.find((one) => one === seen)
      const container = containers.find((one) => one.service === service && serviceStateOf(one) === seen)
      if (!state || !container) return []
      const { exitCode, log } = container
      // Docker reports a signal as shells do.
      const isSignal = exitCode > 128 && exitCode < 160
      return {
        name: service === project ? service : `${service} (${project})`,
        exitStatus: isSignal || container.state === 'running' ? null : exitCode,
        signal: isSignal ? exitCode - 128 : null,
        log,
        compose: { project, service, state, logLine },
      }
    })
  })
  return {
    failures: failures.toSorted((a, b) => faults.indexOf(a.compose.state) - faults.indexOf(b.compose.state)),
    names: new Set(all.map(({ container }) => container.name)),
  }
}
