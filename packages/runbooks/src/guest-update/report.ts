import type { GuestUpdateOutcome, TranslatableMessage } from '@steward/contracts'
import type { UpdateReport } from '../reader/guest-update.ts'
import { say, type RunMessageKey } from '../say.ts'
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

/** A shutdown may end the package manager before the script, which then records a failure. */
export const wasCutOff = ({ install, disturbedAt }: UpdateReport): boolean =>
  install?.state === 'cut-off' || (install?.state === 'failed' && disturbedAt !== undefined)

export function joinSome(names: readonly string[], maxNames = 8): string {
  const some = names.slice(0, maxNames).join(', ')
  return names.length > maxNames ? `${some} +${names.length - maxNames}` : some
}

/** What the update broke, as last seen before any rollback. */
export function brokenBy({ verdicts, stillLost }: UpdateReport): string[] {
  if (stillLost) return stillLost
  const verdict = [verdicts['check-restart'], verdicts.check].find((candidate) => candidate?.kind === 'broken')
  return verdict?.kind === 'broken' ? verdict.lost : []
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

export type UpdateResult = { outcome: GuestUpdateOutcome; says: TranslatableMessage }

/** The result of an update that has stopped, at whichever step. */
export function resultOfUpdate(report: UpdateReport): UpdateResult {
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

/** Whether an update broke the guest, and every version that it installed is still on offer. */
export function wouldRepeat(report: UpdateReport, waiting: readonly GuestPackage[]): boolean {
  const broke = (report.verdicts['check-restart'] ?? report.verdicts.check)?.kind === 'broken'
  const offered = new Set(waiting.map(({ name, to }) => `${name} ${to}`))
  return broke && report.packages.every(({ name, to }) => offered.has(`${name} ${to}`))
}

/** Another update would take a broken guest for normal, or break it again, so only the guest's own plan may start one. */
export const holdsBack = (last: UpdateReport | null, waiting: readonly GuestPackage[]): boolean =>
  last !== null && (needsUser(last) || wouldRepeat(last, waiting))

/** The newest update that reached the guest. Later ones that installed nothing do not change what it did. */
export const lastInstalling = <Report extends UpdateReport>(reports: readonly Report[]): Report | null =>
  reports.find(mayHaveInstalled) ?? null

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

/** Whether a run's result is also reported as a problem of its guest. */
export const isUpdateFailure = ({ key }: TranslatableMessage): boolean =>
  [...breakageKeys, 'guest-update.result-not-repaired', 'guest-update.result-install-failed'].includes(key)
