import { scriptAct, type Act } from '../../acts.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import type { ApplicationAction, ApplicationJob } from '../../reader/application-reports.ts'
import type { ApplicationUpdate, UpdateReport } from '../../reader/guest-update.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { awaitJobStep, jobIdOf, startJobStep, type Job } from '../job-steps.ts'
import { addToReport, reportOf, type Update } from '../update-context.ts'

/** The update of one application. */
export type ProjectUpdate = Update & { name: string }
type Target = Pick<ProjectUpdate, 'guest' | 'label' | 'name'>

export function applicationOf({ application }: UpdateReport): ApplicationUpdate {
  if (!application) throw new Error('this is the record of an update of packages')
  return application
}

export const withApplication = (report: UpdateReport, changes: Partial<ApplicationUpdate>): Partial<UpdateReport> => ({
  application: { ...applicationOf(report), ...changes },
})

export async function addToApplication(
  update: Update,
  pve: PveReader,
  changes: Partial<ApplicationUpdate>,
): Promise<void> {
  await addToReport(update, pve, withApplication(await reportOf(update, pve), changes))
}

export function jobAct({ guest: { kind, node, vmid }, label, name }: Target, action: ApplicationAction): Act {
  const id = jobIdOf(label)
  if (kind === 'lxc')
    return { kind: 'shell', node, command: { name: 'guest-applications-start', vmid, id, project: name, action } }
  return scriptAct({ node, vmid }, 'steward-applications.sh', ['app-start', id, name, action].join('\n'))
}

type Recorded = Exclude<ApplicationAction, 'clean'>

/** What a job's state means for the report. */
function changesOf(action: Recorded, { state, log, images, tags }: ApplicationJob, report: UpdateReport) {
  const logged = log === '' ? {} : { log }
  if (action === 'up') return { install: { state, remaining: null, needsReboot: null, log } }
  if (action === 'revert') return withApplication(report, { revert: state, areTagsBack: tags === 'old', ...logged })
  if (state !== 'succeeded') return withApplication(report, { pull: state, ...logged })
  const position = (service: string) => (report.packages.findIndex(({ name }) => name === service) + 999) % 999
  const pulled = images.toSorted((a, b) => position(a.service) - position(b.service))
  return {
    ...withApplication(report, { pull: state, images: pulled, ...logged }),
    packages: pulled.map(({ service, from, to }) => ({
      name: service,
      from: from.version,
      // The next count compares the registry's digest with this one.
      to: to.digest ?? report.packages.find(({ name }) => name === service)?.to ?? to.id,
      isSecurity: null,
    })),
  }
}

export const jobOf = (update: ProjectUpdate, action: Recorded): Job => ({
  act: jobAct(update, action),
  // A job that was cut off may be started again.
  unstarted: ['none', 'cut-off'],
  assumed(report, pve) {
    const changes = changesOf(action, { state: 'running', log: '', images: [], tags: null }, report)
    const startedAt = applicationOf(report).startedAt ?? pve.now()
    return action === 'up' ? { ...changes, ...withApplication(report, { startedAt }) } : changes
  },
  async watch(guest: GuestNow, pve: PveReader) {
    const job = await pve.applications.job(guest, jobIdOf(update.label), action)
    const report = await reportOf(update, pve)
    // A second attempt that does nothing leaves the guest as the first one has.
    const isStillCutOff = action === 'up' && report.wasResumed && (job?.state === 'none' || job?.state === 'changed')
    if (job)
      await addToReport(update, pve, changesOf(action, isStillCutOff ? { ...job, state: 'cut-off' } : job, report))
    return job
  },
})

type Names = 'pull' | 'install' | 'resume' | 'revert' | 'reset-tags'

/** The step `id` that starts a job, and the step `wait-id` that waits for its end. */
export function jobSteps(
  update: ProjectUpdate,
  { id, job, isNeeded }: { id: Names; job: Job; isNeeded: NonNullable<Step['isNeeded']> },
): [Step, Step] {
  return [
    { ...startJobStep(update, job), id, title: say(`application.step-${id}`), isNeeded },
    { ...awaitJobStep(update, job), id: `wait-${id}`, title: say(`application.step-wait-${id}`), isNeeded },
  ]
}
