import type { TranslatableMessage } from '@steward/contracts'
import { scriptAct, type Act } from '../acts.ts'
import { guestMovedReason } from '../guest/power/step.ts'
import type { PveReader, StoredCount } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { output, text } from '../text.ts'
import { countUpdates, isPassing, resolveIfRepaired } from './count.ts'
import { interruptionRemark } from './interruptions.ts'
import { awaitJobStep, jobIdOf, startJobStep, type Job } from './job-steps.ts'
import { hasInstallEnded, hasWork, holdsBack, joinSome, lastInstalling, newReport, wasCutOff } from './report.ts'
import { findInheritedDamage, wasReverted } from './review.ts'
import { missingSnapshotReason } from './save-steps.ts'
import type { InstallState } from '../reader/guest-reports.ts'
import { addToReport, polled, reportOf, when, type PackageUpdate, type Update } from './update-context.ts'

const digest = output('count', 'digest')

export function countStep(update: PackageUpdate): Step {
  const { guest, input, label } = update
  let obstacle: TranslatableMessage | null = null
  async function count(pve: PveReader): Promise<TranslatableMessage | null> {
    const now = await pve.guest.find(guest.vmid)
    if (!now) return say('power.gone')
    const found = await countUpdates(now, pve)
    if ('obstacle' in found) return found.obstacle
    const { packages } = found.count
    await resolveIfRepaired(now, packages.length, pve)
    const last = lastInstalling(await pve.guestUpdate.reports(guest.vmid))
    const isHeldBack = input.by !== 'user' && holdsBack(last, packages)
    const unseen = isHeldBack ? null : unseenChange(update, found.count)
    if (unseen) return unseen
    await pve.guestUpdate.saveReport(guest.vmid, newReport({ label, packages, isHeldBack, digest: found.count.digest }))
    return null
  }
  return {
    id: 'count',
    title: say('guest-update.step-count'),
    act: null,
    verify: polled(async (pve) => (obstacle = await count(pve))),
    abortReason: async () => (isPassing(obstacle) ? null : obstacle),
    waitSec: 600,
    outputs: { digest: async (pve) => (await reportOf(update, pve)).digest },
    undo: 'nothing-to-undo',
  }
}

/** A change in the fresh list that only a user may accept, and that this plan has not shown. */
function unseenChange({ input, readings }: PackageUpdate, fresh: StoredCount): TranslatableMessage | null {
  if (fresh.manager === 'pacman' && input.by === 'schedule') return say('guest-update.pacman-by-hand')
  const seen = input.by === 'user' ? readings.count : null
  const removals = fresh.removals.filter((name) => !seen?.removals.includes(name))
  if (removals.length > 0) return say('guest-update.review-removals', { names: joinSome(removals) })
  return fresh.newRelease !== null && fresh.newRelease !== seen?.newRelease
    ? say('guest-update.review-release', { release: fresh.newRelease })
    : null
}

function startAct({ guest: { kind, node, vmid }, label }: PackageUpdate, isResumed = false): Act {
  const id = jobIdOf(label, isResumed)
  if (kind === 'lxc') return { kind: 'shell', node, command: { name: 'guest-updates-start', vmid, id, digest } }
  return scriptAct({ node, vmid }, 'steward-updates.sh', text`start\n${id}\n${digest}`)
}

/** Reads the installation's state, and keeps it with its log. Returns null if the guest does not answer. */
async function watchInstall(update: PackageUpdate, pve: PveReader) {
  const { packages, wasResumed } = await reportOf(update, pve)
  const install = await pve.guestUpdate.installState(update.guest, jobIdOf(update.label, wasResumed))
  if (!install) return null
  // The lock may have been taken between two packages.
  const isPartial = install.state === 'locked' && (install.remaining ?? Infinity) < packages.length
  // A second attempt that installs nothing leaves the guest as the first one has.
  const isStillCutOff = wasResumed && ['none', 'locked', 'changed'].includes(install.state)
  const state = isStillCutOff ? 'cut-off' : isPartial ? 'failed' : install.state
  await addToReport(update, pve, { install: { ...install, state } })
  return install
}

const running: InstallState = { state: 'running', remaining: null, needsReboot: null, log: '' }

const installation = (update: PackageUpdate, isResumed = false): Job => ({
  act: startAct(update, isResumed),
  assumed: () => ({ install: running, ...(isResumed && { wasResumed: true }) }),
  watch: (guest, pve) => watchInstall({ ...update, guest }, pve),
})

/** The last check before anything in the guest is replaced. */
export const installGuard = (update: Update) => async (pve: PveReader) =>
  (await guestMovedReason(pve, update.guest)) ?? missingSnapshotReason(update, pve)

export function startStep(update: PackageUpdate): Step {
  const seen = update.input.by === 'user' ? update.readings.count : null
  return {
    ...startJobStep(update, installation(update)),
    id: 'install',
    title: say('guest-update.step-install'),
    deletes: [...(seen?.removals ?? []), ...(seen?.newRelease ? [`release ${seen.newRelease}`] : [])],
    isNeeded: when(update, hasWork),
    guard: installGuard(update),
  }
}

export const waitStep = (update: PackageUpdate): Step => ({
  ...awaitJobStep(update, installation(update)),
  id: 'wait',
  title: say('guest-update.step-wait'),
  isNeeded: when(update, ({ install }) => install !== null),
  async remark(pve) {
    const report = await reportOf(update, pve)
    const { state = 'none' } = report.install ?? {}
    return interruptionRemark(report) ?? (state === 'succeeded' ? null : say(`guest-update.install-${state}`))
  },
})

/** With the digest of an unfinished installation, the script completes it, and installs nothing else. */
export const resumeSteps = (update: PackageUpdate): Step[] => [
  {
    ...startJobStep(update, installation(update, true)),
    id: 'resume',
    title: say('guest-update.step-resume'),
    guard: installGuard(update),
    // A restart of Steward may come between `capture` and the write.
    isNeeded: when(update, (report) => report.wasResumed === true || wasCutOff(report)),
  },
  {
    ...waitStep(update),
    id: 'wait-resume',
    title: say('guest-update.step-wait-resume'),
    isNeeded: when(update, ({ wasResumed }) => wasResumed === true),
  },
]

/** Brings the Updates page up to date. A failure is stored like that of any other check. */
export const recountStep = (update: PackageUpdate): Step => ({
  id: 'recount',
  title: say('guest-update.step-recount'),
  act: null,
  isNeeded: when(update, hasInstallEnded),
  async verify(pve) {
    const now = await pve.guest.find(update.guest.vmid)
    const found = now && (await countUpdates(now, pve))
    const { install, interruption, wasResumed } = await reportOf(update, pve)
    if (wasResumed && install?.state === 'failed') return null
    // The interruption may have come after the last package.
    if (interruption && install && found && 'count' in found && found.count.packages.length === 0)
      await addToReport(update, pve, { install: { ...install, state: 'succeeded', remaining: 0 } })
    const report = await reportOf(update, pve)
    if (found && 'count' in found && wasReverted(report, found.count.packages))
      await addToReport(update, pve, { wasReverted: true })
    const inherited = now && (await findInheritedDamage(now, report, pve))
    if (inherited) await addToReport(update, pve, inherited)
    return null
  },
  undo: 'nothing-to-undo',
})
