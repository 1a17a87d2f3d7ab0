import type { TranslatableMessage } from '@steward/contracts'
import type { GuestNow, ListedProject, PveReader, StoredListing } from '../../pve-reader.ts'
import type { ComposeProject, DockerContainer, DockerInventory } from '../../reader/application-reports.ts'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { say } from '../../say.ts'
import { applicationObstacle } from '../access.ts'
import { resolveIfRepaired } from '../count.ts'
import { lastInstalling, mayHaveDamaged } from '../report.ts'
import { judgeSample } from '../sample.ts'
import { coverageOf } from './coverage.ts'
import { isActive, newerImagesOf, servicesOf, serviceStateOf, stateOf } from './describe.ts'
import { applicationScope, guestScope } from './scopes.ts'

export type ListingResult = { listing: StoredListing } | { obstacle: TranslatableMessage }

/** A registry's answer holds for as long as the same image runs under the same reference. */
function withEarlierAnswers(before: StoredListing | null) {
  const earlier = before?.projects.flatMap(({ containers }) => containers) ?? []
  return (container: DockerContainer): DockerContainer => {
    const { registry } =
      earlier.find(
        (other) => other.registry && other.image === container.image && other.imageId === container.imageId,
      ) ?? {}
    return { ...(registry && { registry }), ...container }
  }
}

const withoutMounts = <Container extends DockerContainer>(container: Container): Container => ({
  ...container,
  mounts: [],
})

/** Reads a guest's applications, and stores them. A failure keeps the last listing, with its age. */
export async function listApplications(
  guest: GuestNow,
  pve: PveReader,
  { asksRegistries }: { asksRegistries: boolean },
): Promise<ListingResult> {
  const { applications } = pve
  const found =
    (await applicationObstacle(guest, pve)) ??
    (await (asksRegistries ? applications.count(guest) : applications.list(guest))) ??
    say('guest-update.no-answer')
  const before = (await applications.stored(guest.vmid))?.listing ?? null
  if ('key' in found || found.kind === 'failed') {
    const obstacle = 'key' in found ? found : say(`application.${found.reason}`)
    const isGone = obstacle.key === 'application.no-docker'
    await applications.saveListing(guest.vmid, { listing: isGone ? null : before, obstacle })
    return { obstacle }
  }
  const { kind: _, ...inventory } = found
  const listing = {
    ...inventory,
    projects: await listProjects(guest, inventory, withEarlierAnswers(before), pve),
    containers: inventory.containers.map(withoutMounts),
    listedAt: pve.now(),
    checkedAt: asksRegistries ? pve.now() : (before?.checkedAt ?? null),
  }
  await applications.saveListing(guest.vmid, { listing, obstacle: null })
  return { listing }
}

async function listProjects(
  guest: GuestNow,
  inventory: DockerInventory,
  complete: (container: DockerContainer) => DockerContainer,
  pve: PveReader,
): Promise<ListedProject[]> {
  const method = (await pve.guest.canSnapshot(guest)) ? 'snapshot' : 'backup'
  const { values: config } = await pve.guest.config(guest)
  return inventory.projects.map((project) => ({
    ...project,
    containers: project.containers.map(complete).map(withoutMounts),
    coverage: coverageOf(project, inventory, { kind: guest.kind, config, method }),
  }))
}

/** Whether the project runs its old images although its update has succeeded, as after a rollback in PVE. */
export function wasReverted({ application, rollback, install }: UpdateReport, { containers }: ComposeProject): boolean {
  const running = containers.filter(isActive).map(({ imageId }) => imageId)
  const runsOld = application?.images.every(({ from, to }) => running.includes(from.id) && !running.includes(to.id))
  return runsOld === true && rollback === null && install?.state === 'succeeded'
}

/** The replaced service that fails now, whatever the check has compared. */
export function failingServiceOf({ application }: UpdateReport, project: ComposeProject): string | undefined {
  const isReplaced = ({ name }: { name: string }) => application?.images.some(({ service }) => service === name)
  return stateOf(servicesOf(project).filter(isReplaced)).fault?.service
}

/** A job did not run before the update, so the check does not look at it. */
export function failedJobOf({ application }: UpdateReport, { containers }: ComposeProject): string | undefined {
  const { images = [] } = application ?? {}
  const isJob = (it: DockerContainer) =>
    images.some(({ to }) => to.id === it.imageId) && !images.some(({ service }) => service === it.service)
  return containers.find((it) => isJob(it) && serviceStateOf(it) === 'exited')?.service ?? undefined
}

/** If a restore has undone a failed update and the guest works as before it, that counts as the update's rollback. */
async function noteReverted(guest: GuestNow, report: UpdateReport, pve: PveReader): Promise<void> {
  const { wasReverted: isKnown, ...rest } = report
  const { application, wentBackAt } = report
  const before = wentBackAt !== undefined && mayHaveDamaged(rest) ? application?.guestBefore : undefined
  const sample = application && before && (await guestScope(application.name).sample(guest, before.webPage, pve))
  const verdict = before && sample && (await judgeSample(guest, { before, sample, hasBooted: true }, pve))
  if (!application || wentBackAt === undefined || verdict?.kind !== 'works') {
    if (!isKnown) await pve.guestUpdate.saveReport(guest.vmid, { ...report, wasReverted: true })
    return
  }
  const { stillFailing: _, ...own } = application
  await pve.guestUpdate.saveReport(guest.vmid, {
    ...rest,
    rollback: 'done',
    rolledBackAt: wentBackAt,
    verdicts: { ...report.verdicts, 'check-rollback': verdict },
    verdictTimes: { ...report.verdictTimes, 'check-rollback': pve.now() },
    // The tags are in Docker's directory, which has gone back with the old containers.
    application: { ...own, isRolledBackByUser: true, areTagsBack: true },
  })
}

/** Brings the last update of each project up to date with what a user has done since, in Steward or not. */
export async function reviewUpdates(guest: GuestNow, { projects }: StoredListing, pve: PveReader): Promise<void> {
  const reports = await pve.guestUpdate.reports(guest.vmid)
  for (const project of projects) {
    const { name } = project
    const report = lastInstalling(reports, name)
    if (!report) continue
    if (wasReverted(report, project)) await noteReverted(guest, report, pve)
    else if (report.wasReverted) continue
    // The baseline lacks a service that had failed before.
    else if (!(failedJobOf(report, project) ?? failingServiceOf(report, project)))
      await resolveIfRepaired(guest, newerImagesOf(project).length, pve, { name, scope: applicationScope(name) })
  }
}
