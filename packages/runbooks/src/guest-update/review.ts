import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { UpdateReport } from '../reader/guest-update.ts'
import { brokenBy, lastInstalling, mayHaveDamaged, needsUser, resultOfUpdate } from './report.ts'
import { judgeSample, takeSample } from './sample.ts'
import type { GuestPackage } from '../reader/guest-reports.ts'

/** Whether everything that an update has installed is waiting again, as after a rollback or restore in PVE. */
export const wasReverted = ({ packages, install, rollback }: UpdateReport, waiting: readonly GuestPackage[]): boolean =>
  rollback === null &&
  install?.state === 'succeeded' &&
  !install.remaining &&
  packages.every(({ name, to }) => waiting.some((other) => other.name === name && other.from !== to))

/** The same some time later, when the guest may also have installed still newer versions by itself. */
export const isWaitingAgain = (report: UpdateReport, waiting: readonly GuestPackage[]): boolean =>
  wasReverted(report, waiting) &&
  report.packages.every(({ name, from }) => waiting.some((other) => other.name === name && other.from === from))

/**
 * An update only checks what worked before it, so it would call a guest fine that the previous update has broken.
 * Returns that damage if it is still there, with the baseline by which a repair is recognised.
 */
export async function findInheritedDamage(
  guest: GuestNow,
  report: UpdateReport,
  pve: PveReader,
): Promise<Pick<UpdateReport, 'before' | 'stillLost'> | null> {
  const previous = lastInstalling(
    (await pve.guestUpdate.reports(guest.vmid)).filter(({ label }) => label !== report.label),
  )
  if (mayHaveDamaged(report) || !previous?.before) return null
  if (!needsUser(previous) || resultOfUpdate(previous).outcome !== 'broken') return null
  const { before } = previous
  const sample = await takeSample(guest, before.webPage, pve)
  const verdict = await judgeSample(guest, { before, sample, hasBooted: true }, pve)
  return verdict.kind === 'works'
    ? null
    : { before, stillLost: verdict.kind === 'broken' ? verdict.lost : brokenBy(previous) }
}
