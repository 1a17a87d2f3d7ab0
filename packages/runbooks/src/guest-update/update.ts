import { defineRunbook, type NextRun } from '../define-runbook.ts'
import { displayName, guestTitleParams, requireGuest } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { checkStep, recordStep } from './check-steps.ts'
import { updateChecks } from './checks.ts'
import { keepDays } from './order.ts'
import { countStep, recountStep, resumeSteps, startStep, waitStep } from './install-steps.ts'
import { updateLocks, updatePermissions } from './needs.ts'
import { readForUpdate, UpdateInput, type UpdateReadings } from './readings.ts'
import { automaticRollbackSteps, rebootStep, restartSteps } from './recovery-steps.ts'
import { hasInstallEnded, isRolledBack } from './report.ts'
import { rollsBackPackages } from './rollback-rule.ts'
import { resultStep } from './result-step.ts'
import { discardSnapshotStep, snapshotOrBackupStep, wayBack } from './save-steps.ts'
import { relocated, type PackageUpdate } from './update-context.ts'

/** Updates the packages in a guest, checks that it still works, and rolls it back if not. */
export const guestUpdate = defineRunbook<UpdateInput, UpdateReadings>({
  id: 'guest-update',
  input: UpdateInput,
  traits: { keepsSignIn: true },
  read: readForUpdate,
  stored: { ...upgradeWithDefaults<UpdateReadings>(2, { canResume: false }), beforeStart: { canResume: true } },
  title: ({ vmid }, { guest }) => say('guest-update.title', guestTitleParams(vmid, guest)),
  checks: updateChecks,
  locks: ({ by }, readings) => updateLocks(by, readings, readings.settings?.isCritical),
  steps(input, readings, known) {
    const { self, settings, save, today: label } = readings
    const update: PackageUpdate = { input, readings, label, guest: requireGuest(readings) }
    const interrupted = relocated(update, 'wait', known)
    const installed = readings.canResume ? relocated(interrupted, 'wait-resume', known) : interrupted
    const checked = relocated(installed, 'check', known)
    const restarted = relocated(checked, 'check-restart', known)
    return [
      countStep(update),
      recordStep(update),
      snapshotOrBackupStep(update),
      startStep(update),
      waitStep(update),
      ...(readings.canResume ? resumeSteps(interrupted) : []),
      ...(settings?.reboot && !self ? [rebootStep(installed)] : []),
      checkStep(update, 'check', hasInstallEnded),
      ...(self ? [] : restartSteps(checked)),
      ...(rollsBackPackages(readings)
        ? [...automaticRollbackSteps(restarted), checkStep(restarted, 'check-rollback', isRolledBack)]
        : []),
      recountStep(update),
      resultStep(update),
      ...(save.kind === 'snapshot' ? [discardSnapshotStep(installed)] : []),
    ]
  },
  impact: (_, readings) => ({
    downtime: 'maybe',
    data: rollsBackPackages(readings) ? 'if-rolled-back' : removesPackages(readings) ? 'settings' : 'none',
    says: say('guest-update.costs'),
  }),
  confirm: ({ vmid, by }, readings) =>
    by === 'user' && removesPackages(readings) ? displayName(vmid, readings.guest) : null,
  permissions: updatePermissions,
  next: (_, readings, remarks) => [
    ...(remarks.has('guest-update.result-needs-reboot') || remarks.has('guest-update.result-outdated')
      ? [rebootRun(readings)]
      : []),
    ...(remarks.has('guest-update.result-unchecked') ? [wayBack(readings)] : []),
  ],
  cancelNotice: (_, hasSent) => (hasSent('install') ? say('guest-update.cancelled-unchecked') : null),
  alternatives({ vmid }, readings, remarks) {
    const has = (...names: string[]) => names.some((name) => remarks.has(`guest-update.${name}`))
    if (has('review-removals', 'review-release', 'result-changed', 'result-locked', 'pacman-by-hand'))
      return [{ runbook: 'guest-update', input: { vmid }, title: say('guest-update.review') }]
    if (has('cancelled-unchecked')) {
      const title = say('guest-update.title-check', { count: 1, name: requireGuest(readings).name })
      return [{ runbook: 'guest-update-check', input: { vmids: [vmid] }, title }, wayBack(readings)]
    }
    return has(
      'result-broken',
      'result-check-failed',
      'result-undecided',
      'result-install-failed',
      'result-rollback-failed',
    )
      ? [wayBack(readings)]
      : []
  },
  cleanUp: ({ vmid }, { today: label, readAt }) => ({
    runbook: 'guest-update-clean-up',
    input: { vmid, label },
    at: readAt + keepDays * 86_400,
  }),
})

const removesPackages = ({ count }: UpdateReadings): boolean =>
  count !== null && (count.removals.length > 0 || count.newRelease !== null)

function rebootRun(readings: UpdateReadings): NextRun {
  const guest = requireGuest(readings)
  const title = say('power.title-reboot', guestTitleParams(guest.vmid, guest))
  return { runbook: 'guest-power', input: { vmid: guest.vmid, action: 'reboot' }, title }
}
