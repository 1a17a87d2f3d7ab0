import type { RollbackCoverage, TranslatableMessage } from '@steward/contracts'
import type { PveReader, StoredListing } from '../../pve-reader.ts'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { isPassing } from '../count.ts'
import { installGuard } from '../install-steps.ts'
import { interruptionRemark } from '../interruptions.ts'
import { hasWork, holdsBack, lastInstalling, mayHaveInstalled, needsUser, newReport, wasCutOff } from '../report.ts'
import { addToReport, polled, reportOf, when } from '../update-context.ts'
import { refusalOf } from './checks.ts'
import { isActive, newerImagesOf, serviceNameOf, updateOf } from './describe.ts'
import { addToApplication, applicationOf, jobOf, jobSteps, withApplication, type ProjectUpdate } from './jobs.ts'
import { failedJobOf, failingServiceOf, listApplications, reviewUpdates, wasReverted } from './listing.ts'
import { factsOf, onFailureOf, undecidedBeside, type ApplicationInput, type ApplicationReadings } from './readings.ts'

export type NewUpdate = ProjectUpdate & { input: ApplicationInput; readings: ApplicationReadings }

const freshSec = 15 * 60

/**
 * Registries limit their requests. A newer image need not be confirmed, because the pull asks anyway. That there is
 * none is only taken from the update of another application, as in one batch.
 */
async function mayReuseCount({ guest, name, input }: NewUpdate, pve: PveReader): Promise<boolean> {
  const { listing, obstacle } = (await pve.applications.stored(guest.vmid)) ?? {}
  const { checkedAt, projects = [] } = listing ?? {}
  const known = projects.find((project) => project.name === name)
  if (
    obstacle ||
    !known ||
    updateOf(known).update === 'not-checked' ||
    Math.abs(pve.now() - (checkedAt ?? 0)) > freshSec
  )
    return false
  const reports = await pve.guestUpdate.reports(guest.vmid)
  const users = reports.flatMap(({ application }) =>
    application?.countedAt === checkedAt ? (application?.name ?? []) : [],
  )
  const isOfSibling = users.length > 0 && !users.includes(name)
  const newer = newerImagesOf(known)
  return (newer.length > 0 && !holdsBack(lastInstalling(reports, name), newer)) || (input.by !== 'user' && isOfSibling)
}

/**
 * Whether a rollback would now leave more, or take more with it, than the plan has said. Processes come and go, so a
 * new one only makes Steward ask before a rollback.
 */
function isWorse(now: RollbackCoverage, planned: RollbackCoverage | undefined): boolean {
  const lasting = { ...now, others: now.others.filter(({ kind }) => kind !== 'process') }
  const isNew = (list: 'outside' | 'others') =>
    lasting[list].some(({ name }) => !planned?.[list].some((known) => known.name === name))
  return now.method !== planned?.method || isNew('outside') || isNew('others')
}

async function begin(update: NewUpdate, listing: StoredListing, pve: PveReader): Promise<TranslatableMessage | null> {
  const { guest, name, input, readings, label } = update
  const project = listing.projects.find((candidate) => candidate.name === name)
  if (!project) return say('application.not-listed', { name })
  const refusal = refusalOf(factsOf(project, listing))
  if (refusal) return refusal.says
  const { update: state, reason } = updateOf(project)
  if (state === 'not-checked') return reason
  const { coverage } = project
  const packages = newerImagesOf(project)
  if (input.by === 'user' && packages.length > 0 && isWorse(coverage, readings.project?.coverage))
    return say('application.coverage-changed')
  const reports = (await pve.guestUpdate.reports(guest.vmid)).filter((report) => report.label !== label)
  const last = lastInstalling(reports, name)
  const isInTheWay = holdsBack(last, packages) || undecidedBeside(reports, name) !== null
  const rollsBack = onFailureOf(input, readings, coverage) === 'roll-back'
  await pve.guestUpdate.saveReport(guest.vmid, {
    ...newReport({ label, packages, digest: '', isHeldBack: input.by !== 'user' && isInTheWay }),
    application: {
      name,
      coverage,
      ...(last && needsUser(last) && { followsFailure: true }),
      rollsBack,
      countedAt: listing.checkedAt ?? 0,
      pull: null,
      revert: null,
      images: [],
      log: '',
    },
  })
  return null
}

const isCounted = ({ projects }: StoredListing, name: string): boolean =>
  projects.every((project) => project.name !== name || updateOf(project).update !== 'not-checked')

export function countStep(update: NewUpdate): Step {
  const { vmid } = update.guest
  let obstacle: TranslatableMessage | null = null
  async function count(pve: PveReader): Promise<TranslatableMessage | null> {
    const guest = await pve.guest.find(vmid)
    if (!guest) return say('power.gone')
    const listed = (await mayReuseCount(update, pve)) && (await listApplications(guest, pve, { asksRegistries: false }))
    // Another image may run than the one about which the registry was asked.
    const isEnough = listed && ('obstacle' in listed || isCounted(listed.listing, update.name))
    const found = isEnough ? listed : await listApplications(guest, pve, { asksRegistries: true })
    if ('obstacle' in found) return found.obstacle
    await reviewUpdates(guest, found.listing, pve)
    return begin(update, found.listing, pve)
  }
  return {
    id: 'count',
    title: say('application.step-count'),
    act: null,
    verify: polled(async (pve) => (obstacle = await count(pve))),
    abortReason: async () => (isPassing(obstacle) ? null : obstacle),
    waitSec: 600,
    undo: 'nothing-to-undo',
  }
}

export const hasPulled = (report: UpdateReport): boolean =>
  hasWork(report) && applicationOf(report).pull === 'succeeded'

export const pullSteps = (update: ProjectUpdate): Step[] =>
  jobSteps(update, { id: 'pull', job: jobOf(update, 'pull'), isNeeded: when(update, hasWork) })

export function installSteps(update: ProjectUpdate): Step[] {
  const job = jobOf(update, 'up')
  const [start, wait] = jobSteps(update, { id: 'install', job, isNeeded: when(update, hasPulled) })
  return [
    { ...start, guard: installGuard(update) },
    { ...wait, remark: async (pve) => interruptionRemark(await reportOf(update, pve)) },
  ]
}

/** A reboot in the middle may have left some services old, and others new or missing. */
export function resumeSteps(update: ProjectUpdate): Step[] {
  const job = jobOf(update, 'up')
  const [start, wait] = jobSteps(update, {
    id: 'resume',
    job: { ...job, assumed: (report, pve) => ({ ...job.assumed(report, pve), wasResumed: true }) },
    // A restart of Steward may come between `capture` and the write.
    isNeeded: when(update, (report) => report.wasResumed === true || wasCutOff(report)),
  })
  return [{ ...start, guard: installGuard(update) }, wait]
}

/** Compose may refuse before it replaces anything. Then no data is at stake, and only the tags have to go back. */
export function resetTagsSteps(update: ProjectUpdate): Step[] {
  async function isUntouched(pve: PveReader): Promise<boolean> {
    const report = await reportOf(update, pve)
    const { images, isUntouched: isKnown } = applicationOf(report)
    if (isKnown || report.install?.state !== 'failed') return isKnown === true
    const containers = (await pve.applications.health(update.guest, update.name)) ?? []
    const isAsBefore = images.every(({ service, from }) => {
      const replicas = containers.filter((container) => serviceNameOf(container) === service)
      return replicas.length > 0 && replicas.every((it) => isActive(it) && it.imageId === from.id)
    })
    if (!isAsBefore) return false
    const changes = withApplication(report, { isUntouched: true })
    await addToReport(update, pve, { ...changes, install: { ...report.install, state: 'none' } })
    return true
  }
  return jobSteps(update, { id: 'reset-tags', job: jobOf(update, 'revert'), isNeeded: isUntouched })
}

/** The snapshot has the old tags, but Docker's data may lie outside it, and a boot may not start every service. */
export function revertSteps(update: ProjectUpdate, isNeeded: NonNullable<Step['isNeeded']>): Step[] {
  const answers = async (pve: PveReader) => (await pve.applications.health(update.guest, update.name)) !== null
  return [
    {
      id: 'wait-docker',
      title: say('application.step-wait-docker'),
      act: null,
      isNeeded,
      verify: polled(async (pve) => ((await answers(pve)) ? null : say('guest-update.no-answer'))),
      waitSec: 600,
      optional: true,
      undo: 'nothing-to-undo',
    },
    ...jobSteps(update, { id: 'revert', job: jobOf(update, 'revert'), isNeeded }),
  ]
}

/** Brings the lists up to date. A failure is stored like that of any other check. */
export const relistStep = (update: ProjectUpdate): Step => ({
  id: 'recount',
  title: say('application.step-recount'),
  act: null,
  isNeeded: when(update, mayHaveInstalled),
  async verify(pve) {
    const guest = await pve.guest.find(update.guest.vmid)
    const { verdicts, rollback } = await reportOf(update, pve)
    // While the user has to decide, each minute is one more that a rollback loses.
    const asksRegistries = verdicts.check?.kind === 'works' || rollback !== null
    const found = guest && (await listApplications(guest, pve, { asksRegistries }))
    const project = found && 'listing' in found && found.listing.projects.find(({ name }) => name === update.name)
    const report = await reportOf(update, pve)
    const { images, stillFailing: _, failedJob: __, ...rest } = applicationOf(report)
    if (!project) return null
    const failedJob = failedJobOf(report, project)
    const isExplained = (rollback === 'done' ? verdicts['check-rollback'] : verdicts.check)?.kind === 'broken'
    const stillFailing = !isExplained && failingServiceOf(report, project)
    await addToReport(update, pve, {
      application: { ...rest, images, ...(stillFailing && { stillFailing }), ...(failedJob && { failedJob }) },
      ...(wasReverted(report, project) && { wasReverted: true }),
    })
    return null
  },
  undo: 'nothing-to-undo',
})

export const noteStep = (
  update: ProjectUpdate,
  step: Pick<Step, 'id' | 'title'>,
  changes: Parameters<typeof addToApplication>[2],
): Step => ({
  ...step,
  act: null,
  async verify(pve) {
    await addToApplication(update, pve, changes)
    return null
  },
  undo: 'nothing-to-undo',
})
