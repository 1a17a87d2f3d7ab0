import type { TranslatableMessage } from '@steward/contracts'
import type { GuestNow, PveReader, StoredCount } from '../pve-reader.ts'
import { say } from '../say.ts'
import { accessObstacle } from './access.ts'
import { isEmptyBaseline } from './health.ts'
import { lastInstalling, needsUser, resultOfUpdate } from './report.ts'
import { judgeSample, wholeGuest, type Scope } from './sample.ts'
import type { UpdateCount } from '../reader/guest-reports.ts'

export type CountResult = { count: StoredCount } | { obstacle: TranslatableMessage }

/** Checks a guest for updates, and stores the result. A failure keeps the last count, with its age. */
export async function countUpdates(guest: GuestNow, pve: PveReader): Promise<CountResult> {
  const { guestUpdate } = pve
  const found = (await accessObstacle(guest, pve)) ?? (await guestUpdate.count(guest)) ?? say('guest-update.no-answer')
  const before = (await guestUpdate.stored(guest.vmid))?.count ?? null
  if ('key' in found || found.kind !== 'counted') {
    const obstacle = 'key' in found ? found : explain(found)
    await guestUpdate.saveCheck(guest.vmid, {
      count: before,
      obstacle,
      ...('words' in found && { output: found.words.slice(-400) }),
    })
    return { obstacle }
  }
  const at = pve.now()
  const securitySince = found.packages.some(({ isSecurity }) => isSecurity) ? (before?.securitySince ?? at) : null
  const count = { ...found, at, securitySince }
  await guestUpdate.saveCheck(guest.vmid, { count, obstacle: null })
  return { count }
}

const explain = (found: Exclude<UpdateCount, { kind: 'counted' }>): TranslatableMessage =>
  found.kind === 'unsupported'
    ? say(`guest-update.${found.reason}`, { system: found.system?.name ?? '?' })
    : say(`guest-update.count-${found.reason}`)

const unsupportedKeys: ReadonlySet<string> = new Set(
  ['windows', 'oci', 'appliance', 'no-package-manager', 'read-only'].map((reason) => `guest-update.${reason}`),
)
/** Whether an obstacle lies in the kind of system, so that checking again is pointless. */
export const isUnsupported = ({ key }: TranslatableMessage): boolean => unsupportedKeys.has(key)

/** The guest's own daily update holds the package manager's lock for a few minutes, and a backup the guest's. */
export const isPassing = (obstacle: TranslatableMessage | null): boolean =>
  obstacle?.key === 'guest-update.count-locked' || obstacle?.key === 'guest-update.waits-for-lock'

/** Removals and a new release are only accepted by a user who has seen them in the guest's own plan. */
export const needsReview = ({ removals, newRelease }: StoredCount): boolean =>
  removals.length > 0 || newRelease !== null

/** Ends the problem of a failed update once everything works again, however the user has repaired it. */
export async function resolveIfRepaired(
  guest: GuestNow,
  waiting: number,
  pve: PveReader,
  { name, scope = wholeGuest }: { name?: string; scope?: Scope } = {},
): Promise<void> {
  const report = lastInstalling(await pve.guestUpdate.reports(guest.vmid), name)
  const before = report && scope.baselineIn(report)
  if (!report || !before || !needsUser(report)) return
  // With nothing broken or nothing to compare, only a finished installation shows the repair.
  const needsInstall = resultOfUpdate(report).outcome === 'install-failed' || isEmptyBaseline(before)
  if (needsInstall && waiting > 0) return
  const sample = await scope.sample(guest, before.webPage, pve)
  const { kind } = await judgeSample(guest, { before, sample, hasBooted: true }, pve)
  // A rollback may have begun while the sample was taken.
  const current = (await pve.guestUpdate.reports(guest.vmid)).find(({ label }) => label === report.label)
  if (kind === 'works' && current?.rollback === report.rollback)
    await pve.guestUpdate.saveReport(guest.vmid, { ...current, isResolved: true })
}
