import type { GuestUpdateOutcome, TranslatableMessage } from '@steward/contracts'
import { defineRunbook, type NextRun } from '../define-runbook.ts'
import { displayName, guestTitleParams, requireGuest } from '../shared/guest/read-guest.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { output, type OutputLookup } from '../text.ts'
import { execPermissions } from './access.ts'
import { checkStep, recordStep } from './check-steps.ts'
import { updateChecks } from './checks.ts'
import { keepDays } from './clean-up.ts'
import { countStep, recountStep, resumeSteps, startStep, waitStep } from './install-steps.ts'
import { readForUpdate, rollsBackByItself, UpdateInput, type UpdateReadings } from './readings.ts'
import { automaticRollbackSteps, rebootStep, restartSteps } from './recovery-steps.ts'
import { hasInstallEnded, isUpdateFailure, resultOfUpdate } from './report.ts'
import { discardSnapshotStep, snapshotOrBackupStep, snapshotNameOf } from './save-steps.ts'
import { reportOf, type Update } from './update-context.ts'

/** Updates the packages in a guest, checks that it still works, and rolls it back if not. */
export const guestUpdate = defineRunbook<UpdateInput, UpdateReadings>({
  id: 'guest-update',
  input: UpdateInput,
  read: readForUpdate,
  stored: { ...upgradeWithDefaults<UpdateReadings>(2, { canResume: false }), beforeStart: { canResume: true } },
  title: ({ vmid }, { guest }) => say('guest-update.title', guestTitleParams(vmid, guest)),
  checks: updateChecks,
  locks: ({ by }, readings) => [
    // A reboot of the node would interrupt the installation, and make the guest look broken.
    { kind: 'node', id: requireGuest(readings).node, shared: true },
    // A guest that others depend on is updated alone, also if several batches run.
    ...(by === 'user'
      ? []
      : [
          {
            kind: 'bulk' as const,
            id: 'guest-updates',
            ...(!readings.settings?.isCritical && !readings.self && { shared: true as const }),
          },
        ]),
  ],
  steps(input, readings, known) {
    const { self, settings, save, today: label } = readings
    const update: Update = { input, readings, label, guest: requireGuest(readings) }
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
      ...(rollsBackByItself(readings) ? automaticRollbackSteps(restarted) : []),
      recountStep(update),
      resultStep(update),
      ...(save.kind === 'snapshot' ? [discardSnapshotStep(installed)] : []),
    ]
  },
  impact: (_, readings) => ({
    downtime: 'maybe',
    data: rollsBackByItself(readings) ? 'if-rolled-back' : 'none',
    says: say('guest-update.costs'),
  }),
  confirm: ({ vmid, by }, { guest, count }) =>
    by === 'user' && count && (count.removals.length > 0 || count.newRelease !== null)
      ? displayName(vmid, guest)
      : null,
  permissions: [
    { privilege: 'VM.PowerMgmt', on: ({ vmid }) => `/vms/${vmid}` },
    ({ vmid }, { guest, save }) => [
      ...execPermissions(guest),
      { path: `/vms/${vmid}`, privilege: save.kind === 'snapshot' ? 'VM.Snapshot' : 'VM.Backup' },
    ],
  ],
  next: (_, readings, remarks) => [
    ...(remarks.has('guest-update.result-needs-reboot') || remarks.has('guest-update.result-outdated')
      ? [rebootRun(readings)]
      : []),
    ...(remarks.has('guest-update.result-unchecked') ? [wayBack(readings)] : []),
  ],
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

/** The update with its guest on the node where a step has last seen it. */
function relocated(update: Update, step: string, known: OutputLookup): Update {
  const guest = { ...update.guest, node: known(output(step, 'node', update.guest.node)) }
  return { ...update, guest, readings: { ...update.readings, guest } }
}

function rebootRun(readings: UpdateReadings): NextRun {
  const guest = requireGuest(readings)
  const title = say('power.title-reboot', guestTitleParams(guest.vmid, guest))
  return { runbook: 'guest-power', input: { vmid: guest.vmid, action: 'reboot' }, title }
}

function wayBack(readings: UpdateReadings): NextRun {
  const { vmid, node } = requireGuest(readings)
  return readings.save.kind === 'snapshot'
    ? {
        runbook: 'guest-rollback',
        input: { vmid, name: snapshotNameOf(readings.today), start: true },
        title: say('guest-update.offer-rollback'),
      }
    : {
        runbook: 'guest-restore',
        input: { vmid, archive: output('backup', 'volume'), from: node, over: true },
        title: say('guest-update.offer-restore'),
      }
}

const successes: readonly GuestUpdateOutcome[] = ['updated', 'up-to-date']
/** The run succeeds, but with a warning. */
const warnings: readonly GuestUpdateOutcome[] = ['updated-unchecked', 'held-back']

/** The run's page and lists show this step's message as the result. */
function resultStep(update: Update): Step {
  const unless =
    (outcomes: readonly GuestUpdateOutcome[]) =>
    async (pve: PveReader): Promise<TranslatableMessage | null> => {
      const { outcome, says } = resultOfUpdate(await reportOf(update, pve))
      return outcomes.includes(outcome) ? null : says
    }
  return {
    id: 'result',
    title: say('guest-update.step-result'),
    act: null,
    verify: unless(successes),
    abortReason: unless([...successes, ...warnings]),
    waitSec: 0,
    optional: true,
    remark: unless([]),
    endsAs: (problem) =>
      problem.key === 'guest-update.result-rolled-back' ? 'undone' : isUpdateFailure(problem) ? 'partly' : null,
    undo: 'nothing-to-undo',
  }
}
