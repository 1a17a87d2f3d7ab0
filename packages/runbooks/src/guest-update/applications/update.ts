import { defineRunbook, type NextRun } from '../../define-runbook.ts'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { say } from '../../say.ts'
import { requireGuest } from '../../shared/guest/read-guest.ts'
import { checkStep, recordStep } from '../check-steps.ts'
import { updateLocks, updatePermissions } from '../needs.ts'
import { keepDays } from '../order.ts'
import { automaticRollbackSteps } from '../recovery-steps.ts'
import { hasInstallEnded, isRolledBack } from '../report.ts'
import { resultStep } from '../result-step.ts'
import { mayRollBack } from '../rollback-rule.ts'
import { discardSnapshotStep, snapshotOrBackupStep, wayBack } from '../save-steps.ts'
import { relocated, when } from '../update-context.ts'
import { applicationChecks } from './checks.ts'
import { decisionsAfter, rollbackRun } from './decisions.ts'
import { applicationOf } from './jobs.ts'
import { ApplicationInput, onFailureOf, readForApplication, type ApplicationReadings } from './readings.ts'
import { applicationScope, guestScope } from './scopes.ts'
import {
  countStep,
  hasPulled,
  installSteps,
  pullSteps,
  relistStep,
  resetTagsSteps,
  resumeSteps,
  revertSteps,
  type NewUpdate,
} from './steps.ts'

const callsForRollback = (report: UpdateReport): boolean =>
  applicationOf(report).rollsBack && report.verdicts.check?.kind === 'broken'

/** Gives a Compose project its newer images, checks that it still works, and rolls its guest back if not. */
export const applicationUpdate = defineRunbook<ApplicationInput, ApplicationReadings>({
  id: 'application-update',
  input: ApplicationInput,
  traits: { keepsSignIn: true },
  read: readForApplication,
  title: ({ name }) => say('application.title', { name }),
  checks: applicationChecks,
  summary(input, readings) {
    const { guest, project, webPage } = readings
    if (!guest || !project || project.leftAlone) return {}
    const { services, coverage, sharedTags } = project
    const recovery = { onFailure: onFailureOf(input, readings), mayRollBack: mayRollBack(readings) }
    return { application: { guest: guest.name, services, coverage, sharedTags, webPage, ...recovery } }
  },
  locks: ({ by }, readings) => updateLocks(by, readings),
  steps(input, readings, known) {
    const { name } = input
    const update: NewUpdate = { input, readings, name, label: readings.today, guest: requireGuest(readings) }
    const pulled = relocated(update, 'wait-pull', known)
    const interrupted = relocated(pulled, 'wait-install', known)
    const installed = relocated(interrupted, 'wait-resume', known)
    const checked = relocated(installed, 'check', known)
    const isNeeded = when(update, hasPulled)
    const recovery = [
      ...automaticRollbackSteps(checked, callsForRollback),
      ...revertSteps(checked, when(update, isRolledBack)),
      checkStep(checked, 'check-rollback', isRolledBack, guestScope(name)),
    ]
    return [
      countStep(update),
      ...pullSteps(update),
      {
        ...recordStep(pulled, guestScope(name)),
        id: 'record-guest',
        title: say('application.step-record-guest'),
        isNeeded,
      },
      { ...recordStep(pulled, applicationScope(name)), isNeeded },
      { ...snapshotOrBackupStep(pulled), isNeeded },
      ...installSteps(pulled),
      ...resumeSteps(interrupted),
      ...resetTagsSteps(installed),
      checkStep(update, 'check', hasInstallEnded, applicationScope(name)),
      ...(onFailureOf(input, readings) === 'roll-back' ? recovery : []),
      relistStep(update),
      resultStep(update),
      ...(readings.save.kind === 'snapshot' ? [discardSnapshotStep(installed)] : []),
    ]
  },
  impact: (input, readings) => ({
    downtime: 'maybe',
    data: onFailureOf(input, readings) === 'roll-back' ? 'if-rolled-back' : 'none',
    says: say('application.costs'),
  }),
  permissions: updatePermissions,
  next({ vmid, name }, readings, remarks) {
    const hasUpdated = ['updated', 'unchecked', 'still-failing'].some((end) => remarks.has(`application.result-${end}`))
    return hasUpdated ? waysBack({ vmid, name, label: readings.today }, readings).slice(0, 1) : []
  },
  cancelNotice: (_, hasSent) => (hasSent('install') ? say('application.cancelled') : null),
  alternatives({ vmid, name }, readings, remarks) {
    const has = (...names: string[]) => names.some((key) => remarks.has(`application.${key}`))
    if (has('coverage-changed', 'result-changed'))
      return [{ runbook: 'application-update', input: { vmid, name }, title: say('guest-update.review') }]
    const target = { vmid, name, label: readings.today }
    if (has('result-refused-tags')) return [rollbackRun(target, { imagesOnly: true })]
    return decisionsAfter(target, remarks, waysBack(target, readings))
  },
  cleanUp: ({ vmid }, { today: label, readAt }) => ({
    runbook: 'guest-update-clean-up',
    input: { vmid, label },
    at: readAt + keepDays * 86_400,
  }),
})

const waysBack = (target: Parameters<typeof rollbackRun>[0], readings: ApplicationReadings): NextRun[] => [
  readings.save.kind === 'snapshot' ? rollbackRun(target) : wayBack(readings),
  rollbackRun(target, { imagesOnly: true }),
]
