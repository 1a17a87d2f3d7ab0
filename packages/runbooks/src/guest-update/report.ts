import type { GuestUpdateOutcome, TranslatableMessage } from '@steward/contracts'
import type { UpdateReport } from '../reader/guest-update.ts'
import { say, type RunMessageKey } from '../say.ts'
import { applicationResultOf, type UpdateResult } from './application-result.ts'
import { describeBaseline } from './health.ts'
import type { GuestPackage } from '../reader/guest-reports.ts'

export const newReport = (found: Pick<UpdateReport, 'label' | 'packages' | 'digest' | 'isHeldBack'>): UpdateReport => ({
  ...found,
  before: null,
  savedAt: null,
  backup: null,
  install: null,
  hasTriedBoot: false,
  wasRebooted: false,
  wasRestarted: false,
  rollback: null,
  verdicts: {},
  isResolved: false,
})

export const hasWork = ({ packages, isHeldBack }: UpdateReport): boolean => packages.length > 0 && !isHeldBack

export const mayHaveInstalled = ({ install }: UpdateReport): boolean =>
  install !== null && !['none', 'locked', 'changed'].includes(install.state)

export const hasInstallEnded = (report: UpdateReport): boolean =>
  mayHaveInstalled(report) && report.install?.state !== 'running'

export const isRolledBack = ({ rollback }: UpdateReport): boolean => rollback === 'done'

/** A shutdown may end the package manager before the script, which then records a failure. */
export const wasCutOff = ({ install, disturbedAt }: UpdateReport): boolean =>
  install?.state === 'cut-off' || (install?.state === 'failed' && disturbedAt !== undefined)

export function joinSome(names: readonly string[], maxNames = 8): string {
  const some = names.slice(0, maxNames).join(', ')
  return names.length > maxNames ? `${some} +${names.length - maxNames}` : some
}

/** What the update broke, as last seen before any rollback. */
export function brokenBy({ verdicts, stillLost, application }: UpdateReport): string[] {
  if (stillLost) return stillLost
  const verdict = [verdicts['check-restart'], verdicts.check].find((candidate) => candidate?.kind === 'broken')
  const lost = verdict?.kind === 'broken' ? verdict.lost : []
  return application ? servicesAmong(lost) : lost
}

/** The ports and the web page of an application only fail with its services, so these are named alone. */
export function servicesAmong(lost: readonly string[]): string[] {
  const services = lost.flatMap((name) => /^Docker (.+)/.exec(name)?.[1] ?? [])
  return services.length > 0 ? services : [...lost]
}

/** What the broken service has logged, as read before any rollback. */
export const serviceErrorOf = ({ verdicts }: UpdateReport): string | null =>
  [verdicts['check-restart'], verdicts.check].flatMap((verdict) =>
    verdict?.kind === 'broken' ? (verdict.error ?? []) : [],
  )[0] ?? null

/** What the last check found changed, without being able to blame the update. */
export function undecidedIn({ verdicts }: UpdateReport): string[] {
  const verdict = verdicts['check-restart'] ?? verdicts.check
  return (verdict?.kind === 'unknown' && verdict.undecided) || []
}

/** The result of an update that has stopped, at whichever step. */
export function resultOfUpdate(report: UpdateReport): UpdateResult {
  if (!report.application) return packageResultOf(report)
  return applicationResultOf(report, report.application, {
    hasInstalled: mayHaveInstalled(report),
    broken: joinSome(brokenBy(report)),
    undecided: joinSome(undecidedIn(report)),
  })
}

function packageResultOf(report: UpdateReport): UpdateResult {
  const { packages, install, verdicts, rollback, interruption, before } = report
  const interrupted = interruption && { context: interruption.kind, node: interruption.node }
  const result = (
    outcome: GuestUpdateOutcome,
    key: RunMessageKey,
    more: TranslatableMessage['params'] = interrupted,
  ): UpdateResult => ({
    outcome,
    says: say(key, { count: packages.length, names: joinSome(brokenBy(report)), ...more }),
  })
  if (packages.length === 0) return result('up-to-date', 'guest-update.result-up-to-date')
  if (report.isHeldBack) return result('held-back', 'guest-update.result-held-back')
  if (!install || !mayHaveInstalled(report)) {
    const why = install?.state === 'locked' || install?.state === 'changed' ? install.state : 'not-installed'
    return result('not-installed', `guest-update.result-${why}`)
  }
  if (report.stillLost && rollback === null) return result('broken', 'guest-update.result-not-repaired')
  if (rollback === 'done') {
    const after = report.stillLost ? 'broken' : verdicts['check-rollback']?.kind
    if (after === 'works') return result('rolled-back', 'guest-update.result-rolled-back')
    return after === 'broken'
      ? result('broken', 'guest-update.result-still-broken')
      : result('check-failed', 'guest-update.result-rollback-unchecked')
  }
  const { kind = 'unknown' } = verdicts['check-restart'] ?? verdicts.check ?? {}
  if (kind === 'broken')
    return result('broken', rollback ? 'guest-update.result-rollback-failed' : 'guest-update.result-broken')
  const undecided = joinSome(undecidedIn(report))
  if (undecided) return result('check-failed', 'guest-update.result-undecided', { names: undecided })
  if (kind === 'unknown') return result('check-failed', 'guest-update.result-check-failed')
  if (report.wasReverted) return result('not-installed', 'guest-update.result-reverted')
  if (install.state !== 'succeeded' || (install.remaining ?? 0) > 0)
    return result('install-failed', 'guest-update.result-install-failed')
  if (kind === 'nothing-recorded') return result('updated-unchecked', 'guest-update.result-unchecked')
  if (report.wasRestarted && verdicts.check?.kind === 'broken')
    return result('updated', 'guest-update.result-restarted')
  const checked = before ? { context: 'checked', checked: describeBaseline(before) } : {}
  if (!install.needsReboot || report.wasRebooted)
    return result('updated', 'guest-update.result-updated', { ...checked, ...interrupted })
  return install.outdated
    ? result('updated-unchecked', 'guest-update.result-outdated', { names: joinSome(install.outdated) })
    : result('updated', 'guest-update.result-needs-reboot', checked)
}

/** Whether the update may have left the guest damaged. Its snapshot or backup then stays until a user deletes it. */
export const mayHaveDamaged = (report: UpdateReport): boolean =>
  ['broken', 'check-failed', 'install-failed'].includes(resultOfUpdate(report).outcome)

export const needsUser = (report: UpdateReport): boolean => !report.isResolved && mayHaveDamaged(report)

/** Whether an update broke the guest, and every version that it installed is still on offer; of images, any one. */
export function wouldRepeat(report: UpdateReport, waiting: readonly GuestPackage[]): boolean {
  const broke = (report.verdicts['check-restart'] ?? report.verdicts.check)?.kind === 'broken'
  const offered = new Set(waiting.map(({ name, to }) => `${name} ${to}`))
  const isOffered = ({ name, to }: GuestPackage) => offered.has(`${name} ${to}`)
  if (!report.application) return broke && report.packages.every(isOffered)
  // A newer database beside the same bad image does not help.
  return (report.rollback !== null || (broke && !report.application.isKept)) && report.packages.some(isOffered)
}

/** Another update would take a broken guest for normal, or break it again, so only the guest's own plan may start one. */
export const holdsBack = (last: UpdateReport | null, waiting: readonly GuestPackage[]): boolean =>
  last !== null && (needsUser(last) || wouldRepeat(last, waiting))

/**
 * The newest update of this application, or else of the packages, that reached the guest. Later ones that installed
 * nothing do not change what it did.
 */
export const lastInstalling = (reports: readonly UpdateReport[], application?: string): UpdateReport | null =>
  reports.find((report) => report.application?.name === application && mayHaveInstalled(report)) ?? null

/** `lastInstalling` of the packages and of each application, newest first. */
export const latestInstallations = (reports: readonly UpdateReport[]): UpdateReport[] =>
  reports.filter((report) => report === lastInstalling(reports, report.application?.name))

/** The results after which the same update would probably break the next guest too. */
export const breakageKeys: readonly RunMessageKey[] = [
  'guest-update.result-rolled-back',
  'guest-update.result-still-broken',
  'guest-update.result-rollback-unchecked',
  'guest-update.result-rollback-failed',
  'guest-update.result-broken',
  'guest-update.result-check-failed',
  'guest-update.result-undecided',
]

/** One application says nothing about the next, so its failure does not stop a batch. */
const otherFailureKeys: readonly RunMessageKey[] = [
  'guest-update.result-not-repaired',
  'guest-update.result-install-failed',
  'application.result-rolled-back',
  'application.result-still-broken',
  'application.result-rollback-unchecked',
  'application.result-rollback-failed',
  'application.result-tags-not-back',
  'application.result-broken',
  'application.result-undecided',
  'application.result-unseen',
  'application.result-install-failed',
  'application.result-job-failed',
  'application.result-failed-before',
  'application.result-not-repaired',
]

/** Whether a run's result is also reported as a problem of its guest. */
export const isUpdateFailure = ({ key }: TranslatableMessage): boolean =>
  [...breakageKeys, ...otherFailureKeys].some((known) => known === key)
