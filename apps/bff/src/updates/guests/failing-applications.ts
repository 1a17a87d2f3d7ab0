import type { InternalRuleInput } from '@steward/diagnostics'
import { applicationStateOf, servicesOf } from '@steward/runbooks'
import type { ApplicationHost } from '../../data/store/tables/guest-updates.ts'

type Failing = NonNullable<InternalRuleInput['guestUpdates']['value']['failingApplications']>[number]

/** As of the last listing, however old that is: only a new one shows that an application works again. */
export function failingApplicationsIn(host: ApplicationHost | null): Failing[] {
  if (!host?.listing) return []
  const { projects, containers } = host.listing
  // One outside Compose that has exited is mostly the remains of a command from long ago.
  const single = containers.filter(({ state }) => state === 'running' || state === 'restarting')
  return [...projects, ...single.map((it) => ({ name: it.name, containers: [it] }))].flatMap((application) => {
    const { fault } = applicationStateOf(servicesOf(application))
    return fault ? { vmid: host.vmid, application: application.name, ...fault } : []
  })
}
