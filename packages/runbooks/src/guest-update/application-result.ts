import type { GuestUpdateOutcome, TranslatableMessage } from '@steward/contracts'
import type { ApplicationUpdate, UpdateReport } from '../reader/guest-update.ts'
import { say, type RunMessageKey } from '../say.ts'

export type UpdateResult = { outcome: GuestUpdateOutcome; says: TranslatableMessage }

type Found = { hasInstalled: boolean; broken: string; undecided: string }
type Ending = [GuestUpdateOutcome, RunMessageKey]

/** The result of an application's update. Its messages name no version, because everyone who sees the guest gets them. */
export function applicationResultOf(report: UpdateReport, application: ApplicationUpdate, found: Found): UpdateResult {
  const [outcome, key] = endingOf(report, application, found)
  const { name } = application
  const after = report.verdicts['check-rollback']
  const names =
    after?.kind === 'broken'
      ? after.lost.slice(0, 8).join(', ')
      : (application.stillFailing ?? (found.broken || found.undecided || (application.failedJob ?? '')))
  return {
    outcome,
    says: say(key, { name, names, ...(key === 'application.result-broken' && names === name && { context: 'whole' }) }),
  }
}

function endingOf(report: UpdateReport, application: ApplicationUpdate, found: Found): Ending {
  if (!found.hasInstalled) return withoutInstall(report, application)
  if (report.wasReverted) return ['not-installed', 'application.result-reverted']
  return (report.rollback === 'done' ? afterRollback : afterInstall)(report, application, found)
}

function withoutInstall({ packages, isHeldBack, install }: UpdateReport, application: ApplicationUpdate): Ending {
  if (packages.length === 0) return ['up-to-date', 'application.result-up-to-date']
  if (isHeldBack) return ['held-back', 'application.result-held-back']
  if (application.pull === 'changed' || install?.state === 'changed')
    return ['not-installed', 'application.result-changed']
  if (application.pull === 'failed') return ['not-installed', 'application.result-pull-failed']
  if (!application.isUntouched) return ['not-installed', 'application.result-not-installed']
  return ['not-installed', application.areTagsBack ? 'application.result-refused' : 'application.result-refused-tags']
}

function afterRollback({ verdicts }: UpdateReport, application: ApplicationUpdate, { broken }: Found): Ending {
  const after = verdicts['check-rollback']?.kind
  if (after === 'broken') return ['broken', 'application.result-still-broken']
  if (application.stillFailing) return ['broken', 'application.result-failed-before']
  if (after !== 'works') return ['check-failed', 'application.result-rollback-unchecked']
  if (!application.areTagsBack) return ['check-failed', 'application.result-tags-not-back']
  if (application.isImagesOnly) return ['rolled-back', 'application.result-old-images']
  return ['rolled-back', broken ? 'application.result-rolled-back' : 'application.result-undone']
}

function afterInstall(report: UpdateReport, application: ApplicationUpdate, { undecided }: Found): Ending {
  const { verdicts, install, rollback } = report
  const kind = verdicts.check?.kind ?? 'unknown'
  if (rollback) return [kind === 'broken' ? 'broken' : 'check-failed', 'application.result-rollback-failed']
  if (application.isKept) return ['updated-unchecked', 'application.result-kept']
  if (kind === 'broken') return ['broken', 'application.result-broken']
  if (kind === 'unknown')
    return ['check-failed', undecided ? 'application.result-undecided' : 'application.result-unseen']
  if (install?.state !== 'succeeded') return ['install-failed', 'application.result-install-failed']
  if (application.failedJob) return ['install-failed', 'application.result-job-failed']
  if (application.stillFailing && application.followsFailure) return ['broken', 'application.result-not-repaired']
  if (application.stillFailing) return ['updated-unchecked', 'application.result-still-failing']
  return kind === 'works'
    ? ['updated', 'application.result-updated']
    : ['updated-unchecked', 'application.result-unchecked']
}
