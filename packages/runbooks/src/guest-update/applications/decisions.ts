import type { RollbackCoverage, RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, inform, listChecks, noImpact, warn, type NextRun } from '../../define-runbook.ts'
import { Vmid } from '../../form/fields.ts'
import { readRollback, rollbackChecks } from '../../guest/snapshot/rollback.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { guestExistsCheck } from '../../shared/guest/checks.ts'
import { requireGuest } from '../../shared/guest/read-guest.ts'
import { execPrivilege } from '../../shared/guest/vm-privileges.ts'
import type { Step } from '../../step.ts'
import { applicationObstacle, execPermissions } from '../access.ts'
import { checkStep } from '../check-steps.ts'
import { obstacleChecks } from '../checks.ts'
import { awaitJobStep } from '../job-steps.ts'
import { keepDays } from '../order.ts'
import { mayExecuteIn, UpdateLabel, type SharedReadings } from '../readings.ts'
import { guestRollbackSteps, rollbackWithinSec } from '../recovery-steps.ts'
import { isRolledBack, joinSome, lastInstalling, mayHaveDamaged, mayHaveInstalled } from '../report.ts'
import { resultStep } from '../result-step.ts'
import { snapshotNameOf } from '../save-steps.ts'
import { addToReport, reportOf, when } from '../update-context.ts'
import { coverageChecks } from './checks.ts'
import { jobOf, withApplication, type ProjectUpdate } from './jobs.ts'
import { ProjectName } from './readings.ts'
import { applicationScope, guestScope } from './scopes.ts'
import { noteStep, relistStep, revertSteps } from './steps.ts'

const Target = z.object({ vmid: Vmid, name: ProjectName, label: UpdateLabel })
type Target = z.infer<typeof Target>

type Readings = SharedReadings & {
  obstacle: TranslatableMessage | null
  /** The user may not look inside the guest. The plan lists the missing permission by itself. */
  isHidden: boolean
  update: {
    isLatest: boolean
    followsFailure: boolean
    savedAt: number
    coverage: RollbackCoverage
    isUndecided: boolean
    rollback: 'guest' | 'images' | null
    isCleaned: boolean
    /** The applications that were updated since; empty for the packages. */
    later: readonly string[]
  } | null
}

async function read({ vmid, name, label }: Target, pve: PveReader): Promise<Readings> {
  const [readings, reports, stored] = await Promise.all([
    readRollback(vmid, pve),
    pve.guestUpdate.reports(vmid),
    pve.applications.stored(vmid),
  ])
  const { guest } = readings
  const mayAsk = guest?.kind === 'lxc' || mayExecuteIn(vmid, pve)
  const mayEnter = guest?.kind === 'lxc' ? pve.guestUpdate.mayEnterContainers : mayAsk
  const report = reports.find((candidate) => candidate.label === label && candidate.application?.name === name)
  const isLatest = (lastInstalling(reports, name)?.label ?? '') <= label
  const application = mayEnter && !report?.wasReverted && report?.application?.images.length ? report.application : null
  const later = reports.filter(
    (it) => it.label > label && mayHaveInstalled(it) && it.rollback === null && !it.wasReverted,
  )
  const listed = stored?.listing?.projects.find((project) => project.name === name)
  return {
    ...readings,
    today: label,
    readAt: pve.now(),
    save: { kind: 'snapshot' },
    webPage: null,
    isHidden: !mayEnter,
    obstacle: guest && mayAsk ? await applicationObstacle(guest, pve) : null,
    update:
      report && application
        ? {
            isLatest,
            followsFailure: application.followsFailure === true,
            savedAt: report.savedAt ?? pve.now(),
            // What else runs may have changed since the update.
            coverage: { ...application.coverage, ...(listed && { others: listed.coverage.others }) },
            isUndecided: isLatest && report.rollback !== 'begun' && mayHaveDamaged(report),
            rollback: report.rollback === 'done' ? (application.isImagesOnly ? 'images' : 'guest') : null,
            isCleaned: application.isCleaned === true,
            later: [...new Set(later.map((it) => it.application?.name ?? ''))],
          }
        : null,
  }
}

const updateOf = ({ name, label }: Target, readings: Readings): ProjectUpdate => ({
  name,
  label,
  readings,
  guest: requireGuest(readings),
})

/** The update has scheduled its clean-up, but that leaves an undecided one alone. */
const lateCleanUp = ({ vmid, label }: Target, { update, readAt }: Readings) =>
  update && readAt > update.savedAt + (keepDays - 0.1) * 86_400
    ? { runbook: 'guest-update-clean-up' as const, input: { vmid, label }, at: readAt + keepDays * 86_400 }
    : null

export const rollbackRun = (target: Target, { imagesOnly = false } = {}): NextRun => ({
  runbook: 'application-rollback',
  input: { ...target, ...(imagesOnly && { imagesOnly }) },
  title: say(imagesOnly ? 'application.offer-old-images' : 'guest-update.offer-rollback'),
})

const undecidedKeys = [
  'result-broken',
  'result-undecided',
  'result-unseen',
  'result-install-failed',
  'result-job-failed',
  'result-not-repaired',
  'cancelled',
]

/** What a user can do about an update that has not passed its check. */
export function decisionsAfter(target: Target, remarks: ReadonlySet<string>, waysBack: readonly NextRun[]): NextRun[] {
  if (remarks.has('application.result-rollback-failed')) return [...waysBack]
  if (remarks.has('application.result-tags-not-back')) return [rollbackRun(target, { imagesOnly: true })]
  const recheck: NextRun = { runbook: 'application-recheck', input: target, title: say('application.offer-recheck') }
  if (remarks.has('application.result-rollback-unchecked') || remarks.has('application.result-still-broken'))
    return [recheck]
  if (!undecidedKeys.some((key) => remarks.has(`application.${key}`))) return []
  return [...waysBack, recheck, { runbook: 'application-keep', input: target, title: say('application.offer-keep') }]
}

const isRootOnly = ({ obstacle }: Readings): boolean => obstacle?.key === 'guest-update.root-only'

function undecidedChecks(
  readings: Readings,
  says: TranslatableMessage,
  isOpen = readings.update?.isUndecided,
): RunCheck[] {
  if (!readings.guest) return [guestExistsCheck(readings)]
  if (isRootOnly(readings)) return [block('access', say('guest-update.root-only'))]
  if (readings.isHidden) return []
  return [isOpen ? inform('update', says) : block('update', say('application.nothing-to-decide'))]
}

const permissions = [execPrivilege, (_: Target, { guest }: Readings) => execPermissions(guest)]

/** Compares the application with what worked before its update once more, for one that was only slow to start. */
export const applicationRecheck = defineRunbook<Target, Readings>({
  id: 'application-recheck',
  input: Target,
  read,
  title: ({ name }) => say('application.title-recheck', { name }),
  checks: (_, readings) =>
    readings.obstacle
      ? obstacleChecks(readings.obstacle, readings)
      : undecidedChecks(readings, say('application.check-only')),
  steps(input, readings) {
    const update = updateOf(input, readings)
    const rollback = readings.update?.rollback
    if (rollback) return rollbackCheckSteps(update, rollback === 'images')
    return [
      {
        ...awaitJobStep(update, jobOf(update, 'up')),
        id: 'wait-install',
        title: say('application.step-wait-install'),
        isNeeded: when(update, ({ install }) => install?.state === 'running'),
      },
      checkStep(update, 'check', () => true, applicationScope(input.name)),
      relistStep(update),
      resultStep(update),
    ]
  },
  impact: () => noImpact,
  permissions,
  alternatives: (target, { update }, remarks) =>
    decisionsAfter(target, remarks, [
      ...(update?.coverage.method === 'snapshot' ? [rollbackRun(target)] : []),
      rollbackRun(target, { imagesOnly: true }),
    ]),
  cleanUp: lateCleanUp,
})

/** Accepts an update that has not passed its check. Nothing changes in the guest. */
export const applicationKeep = defineRunbook<Target, Readings>({
  id: 'application-keep',
  input: Target,
  read,
  title: ({ name }) => say('application.title-keep', { name }),
  checks: (_, readings) =>
    undecidedChecks(readings, say('application.keep-only'), readings.update?.isUndecided && !readings.update.rollback),
  steps: (input, readings) => [
    noteStep(updateOf(input, readings), { id: 'keep', title: say('application.step-keep') }, { isKept: true }),
  ],
  impact: () => noImpact,
  permissions,
  cleanUp: lateCleanUp,
})

const RollbackInput = Target.extend({ imagesOnly: z.boolean().default(false) })
type RollbackInput = z.infer<typeof RollbackInput>

function applicationRollbackChecks({ label, imagesOnly }: RollbackInput, readings: Readings): RunCheck[] {
  const { guest, update, obstacle } = readings
  if (!guest) return [guestExistsCheck(readings)]
  // A guest that is off or hangs can still be rolled back.
  if (obstacle && (imagesOnly || isRootOnly(readings))) return obstacleChecks(obstacle, readings)
  if (readings.isHidden) return []
  if (!update || update.isCleaned || (imagesOnly && !update.isLatest))
    return [block('update', say('application.no-way-back'))]
  if (imagesOnly) return [warn('data', say('application.old-images-new-data'))]
  if (update.rollback === 'guest') return [block('update', say('application.already-rolled-back'))]
  const others = update.later.filter((name) => name !== '')
  return listChecks(
    rollbackChecks({ name: snapshotNameOf(label) }, readings),
    inform('loses', say('application.loses', { name: guest.name, minutes: minutesLost(readings) })),
    update.followsFailure && warn('earlier', say('application.snapshot-holds-failure')),
    coverageChecks(update.coverage),
    others.length > 0 && warn('later', say('application.undoes-later', { names: joinSome(others) })),
    update.later.includes('') && warn('later-packages', say('application.undoes-packages')),
  )
}

const minutesLost = ({ update, readAt }: Readings): number =>
  Math.max(1, Math.ceil((readAt - (update?.savedAt ?? readAt)) / 60))

const rollbackCheckSteps = (update: ProjectUpdate, isImagesOnly: boolean): Step[] => [
  checkStep(update, 'check-rollback', isRolledBack, (isImagesOnly ? applicationScope : guestScope)(update.name)),
  relistStep(update),
  resultStep(update, ['rolled-back']),
]

/** The guest has lost every later update of an application too, and with it the record that would undo that one. */
const notingLaterUpdates =
  ({ guest, label }: ProjectUpdate, step: Step): NonNullable<Step['remark']> =>
  async (pve, upid) => {
    for (const report of await pve.guestUpdate.reports(guest.vmid))
      if (report.application && report.label > label && mayHaveInstalled(report))
        await pve.guestUpdate.saveReport(guest.vmid, { ...report, wasReverted: true })
    return (await step.remark?.(pve, upid)) ?? null
  }

function userRollbackSteps(input: RollbackInput, readings: Readings): Step[] {
  const update = updateOf(input, readings)
  const { imagesOnly } = input
  const ofGuest = guestRollbackSteps(update).map((step) =>
    step.id === 'rollback' ? { ...step, remark: notingLaterUpdates(update, step) } : step,
  )
  // A user is there to retry a write that has failed.
  const reverting = revertSteps(update, async () => true).map((step): Step => {
    const { continuesAfterFailure: _, ...stopping } = step
    return stopping
  })
  const [first, ...rest] = imagesOnly ? reverting.slice(1) : [...ofGuest, ...reverting]
  if (!first) return []
  const noting: Step = {
    ...first,
    async capture(pve) {
      const report = await reportOf(update, pve)
      // After the guest's rollback, the old images only complete it.
      const isImagesOnly = imagesOnly && (report.rollback !== 'done' || report.application?.isImagesOnly === true)
      const { 'check-rollback': _, ...verdicts } = report.verdicts
      await addToReport(update, pve, {
        ...withApplication(report, { isRolledBackByUser: true, isImagesOnly, isKept: false }),
        // A rollback of the guest may follow one of the images alone.
        rollback: imagesOnly ? 'done' : 'begun',
        verdicts,
        isResolved: false,
      })
      return (await first.capture?.(pve)) ?? null
    },
  }
  return [noting, ...rest, ...rollbackCheckSteps(update, imagesOnly)]
}

/** Takes an application's guest back to the snapshot of its update, or only runs its old images again. */
export const applicationRollback = defineRunbook<RollbackInput, Readings>({
  id: 'application-rollback',
  input: RollbackInput,
  traits: { keepsSignIn: true },
  read,
  title: ({ name, imagesOnly }) =>
    say(imagesOnly ? 'application.title-old-images' : 'application.title-rollback', { name }),
  checks: applicationRollbackChecks,
  steps: userRollbackSteps,
  impact: ({ imagesOnly }) =>
    imagesOnly
      ? { downtime: 'maybe', data: 'none', says: say('application.costs') }
      : { downtime: 'restart', data: 'lost', says: say('snapshot.rollback-costs') },
  // Right after the update, the user is deciding about minutes that the result has named.
  confirm: ({ imagesOnly }, readings) =>
    !imagesOnly && minutesLost(readings) > rollbackWithinSec / 60 ? (readings.guest?.name ?? null) : null,
  permissions: [
    execPrivilege,
    ({ vmid, imagesOnly }, { guest }) => [
      ...execPermissions(guest),
      { path: `/vms/${vmid}`, privilege: 'VM.PowerMgmt' },
      ...(imagesOnly ? [] : [{ path: `/vms/${vmid}`, privilege: 'VM.Snapshot.Rollback', or: 'VM.Snapshot' }]),
    ],
  ],
  alternatives: ({ vmid, name, label }, _, remarks) => {
    const target = { vmid, name, label }
    return decisionsAfter(target, remarks, [rollbackRun(target), rollbackRun(target, { imagesOnly: true })])
  },
  cleanUp: lateCleanUp,
})
