import type { GuestRow, RunCheck, ScheduleAction } from '@steward/contracts'
import { joinSome, listChecks, say, warn, whyLeftAlone, type ListedProject } from '@steward/runbooks'
import type { ApplicationHost } from '../../data/store/tables/guest-updates.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { UpdateRecords } from '../guests/records.ts'
import { maySeePackages } from '../guests/rows.ts'
import { joinNames } from '../../changes/schedules/guests.ts'

type Action = Extract<ScheduleAction, { kind: 'application-updates' }>

/** One that is named counts even if Steward leaves it alone, so that the schedule reports why. A stopped one waits. */
export function selectedApplications(host: ApplicationHost | null, { applications }: Action): ListedProject[] {
  const { projects = [], hasCompose = false } = host?.listing ?? {}
  return projects.filter((project) => {
    const reason = whyLeftAlone(project, hasCompose)
    return applications ? applications.includes(project.name) && reason !== 'stopped' : reason === null
  })
}

export function applicationChecks(
  actor: Actor,
  { action, guests }: { action: Action; guests: readonly GuestRow[] },
  records: UpdateRecords,
): RunCheck[] {
  const hostOf = ({ vmid }: GuestRow) => records.host(actor.cluster, vmid)
  const off = 'vmids' in action.guests ? guests.filter((guest) => !hostOf(guest)) : []
  const listed = guests.flatMap((guest) => hostOf(guest)?.listing?.projects ?? [])
  const unknown = (action.applications ?? []).filter((name) => !listed.some((project) => project.name === name))
  const selected = guests
    .filter(({ vmid }) => maySeePackages(actor, vmid))
    .flatMap((guest) => selectedApplications(hostOf(guest), action))
  const partly = selected.filter(({ coverage }) => coverage.outside.length > 0)
  const namesOf = (projects: readonly ListedProject[]) => ({ names: joinSome(projects.map(({ name }) => name)) })
  return listChecks(
    off.length > 0 && warn('off', say('schedule.applications-off', { names: joinNames(off) })),
    unknown.length > 0 && warn('unknown', say('schedule.applications-unknown', { names: joinSome(unknown) })),
    selected.length > 0 && { id: 'applications', level: 'ok', says: say('application.order', namesOf(selected)) },
    partly.length > 0 && warn('outside', say('application.many-leave', namesOf(partly))),
  )
}
