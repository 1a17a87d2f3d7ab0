import type { TranslatableMessage } from '@steward/contracts'
import type { Effect } from '../effect.ts'
import { linesAtNextStart } from '../guest/config/config-change.ts'
import { ReadRefused } from '../reader/errors.ts'
import type { UpdateReport } from '../reader/guest-update.ts'
import { readStartProblems } from '../shared/guest/next-start.ts'
import { powerStep } from '../guest/power/step.ts'
import { rollbackSteps } from '../guest/snapshot/rollback.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { checkStep } from './check-steps.ts'
import { joinSome } from './report.ts'
import { snapshotNameOf } from './save-steps.ts'
import { addToReport, notingBeforeWrite, reportOf, when, type Update } from './update-context.ts'

/** A rollback loses what was written since the snapshot, so after this time the user decides. */
export const rollbackWithinSec = 30 * 60

/** PVE's default of 60 s is short for a guest that has just been updated, and a VM that takes longer stays off. */
const shutdownSec = 300

/** Why a reboot would leave the guest off. The plan only warns of it, and nobody reads the plan of a schedule. */
async function readStartObstacle({ guest }: Update, pve: PveReader): Promise<TranslatableMessage | null> {
  const problems = await readStartProblems(linesAtNextStart(await pve.guest.config(guest)), guest, pve)
  return problems.find(({ isSure }) => isSure)?.says ?? null
}

/** A reboot or start that fails is no reason to stop: the check that follows sees what it has left. */
function bootStep(update: Update, action: 'reboot' | 'start', success: Partial<UpdateReport>): Step {
  const step = powerStep(action, update.guest, { config: 'present', optional: true })
  const { act } = step
  const patient = action === 'reboot' && act?.kind === 'pve'
  return {
    ...notingBeforeWrite(update, step, () => ({ hasTriedBoot: true })),
    ...(patient && {
      act: {
        ...act,
        parameters: { timeout: shutdownSec },
        shell: [...(act.shell ?? []), '--timeout', String(shutdownSec)],
      },
    }),
    async guard(pve) {
      const isLocked = Boolean((await pve.guest.find(update.guest.vmid))?.lock)
      if (isLocked) return say('guest-update.waits-for-lock')
      return (await step.guard?.(pve)) ?? (action === 'reboot' ? readStartObstacle(update, pve) : null)
    },
    async remark(pve) {
      await addToReport(update, pve, success)
      return null
    },
    continuesAfterFailure: true,
    undo: 'nothing-to-undo',
  }
}

export const rebootStep = (update: Update): Step => ({
  ...bootStep(update, 'reboot', { wasRebooted: true }),
  title: say('guest-update.step-reboot'),
  isNeeded: when(update, ({ install }) => install?.state === 'succeeded' && install.needsReboot === true),
})

export function restartSteps(update: Update): Step[] {
  const isBroken = ({ verdicts }: UpdateReport) => verdicts.check?.kind === 'broken'
  const whenBrokenAnd = (status: string) => async (pve: PveReader) =>
    isBroken(await reportOf(update, pve)) && (await pve.guest.find(update.guest.vmid))?.status === status
  const success = { wasRebooted: true, wasRestarted: true }
  return [
    {
      ...bootStep(update, 'reboot', success),
      id: 'restart',
      title: say('guest-update.step-restart'),
      isNeeded: whenBrokenAnd('running'),
    },
    {
      ...bootStep(update, 'start', success),
      id: 'restart-off',
      title: say('guest-update.step-restart-off'),
      isNeeded: whenBrokenAnd('stopped'),
    },
    checkStep(update, 'check-restart', isBroken),
  ]
}

const isInTime = ({ savedAt }: UpdateReport, pve: PveReader): boolean =>
  savedAt !== null && pve.now() >= savedAt && pve.now() - savedAt <= rollbackWithinSec

/** The snapshot does not exist when the plan is made, so nothing can be checked against it. */
function withoutSnapshot(effect: Effect): Effect {
  if (effect.kind === 'rolls-back-snapshot') return { ...effect, isTakenByRun: true }
  return effect.kind === 'starts-guest' ? { kind: effect.kind, node: effect.node, guest: effect.guest } : effect
}

/** Rolls the guest back to the update's snapshot and starts it, and records that in the report. */
export function guestRollbackSteps(update: Update): Step[] {
  const { guest, readings, label } = update
  const start = readings.byHa === true
  const planned = [
    ...rollbackSteps({ vmid: guest.vmid, name: snapshotNameOf(label), start }, readings),
    ...(start ? [] : [powerStep('start', guest)]),
  ]
  // Replication can wait until the guest runs again.
  const steps = planned.toSorted((a, b) => Number(a.optional ?? false) - Number(b.optional ?? false))
  return steps.map((step) => {
    const noting = notingBeforeWrite(update, step, (pve, { rollback, rolledBackAt }) => ({
      rollback: rollback ?? 'begun',
      rolledBackAt: step.id === 'rollback' ? pve.now() : (rolledBackAt ?? pve.now()),
    }))
    return { ...noting, ...(step.id === 'rollback' && rollbackMembers(update, noting)) }
  })
}

const isStillBroken = ({ verdicts }: UpdateReport): boolean => verdicts['check-restart']?.kind === 'broken'

export function automaticRollbackSteps(update: Update, isCalledFor = isStillBroken): Step[] {
  const isDue = when(update, (report, pve) => isCalledFor(report) && isInTime(report, pve))
  const hasBegun = when(update, ({ rollback }) => rollback !== null)
  const guard = async (pve: PveReader) => ((await isDue(pve)) ? null : say('guest-update.too-late'))
  return guestRollbackSteps(update).map((step) => ({
    ...step,
    ...(step.id in titles && { title: titles[step.id] }),
    ...(step.id === 'rollback' && { guard }),
    effects: (step.effects ?? []).map(withoutSnapshot),
    isNeeded: step.id === 'stop' || step.id === 'rollback' ? isDue : hasBegun,
    continuesAfterFailure: true,
    undo: 'nothing-to-undo',
  }))
}

const titles: Readonly<Record<string, Step['title']>> = {
  stop: say('guest-update.step-ha-stop'),
  rollback: say('guest-update.step-rollback'),
  start: say('guest-update.step-start'),
}

/** PVE writes these itself, or shows them differently in a snapshot. */
const notCompared = /^(?:description|digest|meta|parent|lock|snap\w+|vmgenid|cipassword|unused\d+|lxc.*)$/

async function readEditedSettings({ guest, label }: Update, pve: PveReader): Promise<string[]> {
  try {
    const saved = await pve.guest.snapshotConfig(guest, snapshotNameOf(label))
    if (!saved) return []
    const { values } = await pve.guest.config(guest)
    return Object.keys({ ...saved, ...values })
      .filter((key) => !notCompared.test(key) && saved[key] !== values[key])
      .toSorted()
  } catch (error) {
    if (error instanceof ReadRefused) return []
    throw error
  }
}

const rollbackMembers = (update: Update, step: Step): Partial<Step> => ({
  async capture(pve) {
    const editedSettings = await readEditedSettings(update, pve)
    if (editedSettings.length > 0) await addToReport(update, pve, { editedSettings })
    return (await step.capture?.(pve)) ?? null
  },
  async remark(pve) {
    await addToReport(update, pve, { rollback: 'done' })
    const { editedSettings } = await reportOf(update, pve)
    return editedSettings ? say('guest-update.settings-rolled-back', { names: joinSome(editedSettings) }) : null
  },
})
