import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { block, listChecks, inform, ok, warn } from '../define-runbook.ts'
import { excludedDiskChecks } from '../shared/guest/excluded-volumes.ts'
import { guestExistsCheck, notTemplateChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { requireGuest, type GuestReadings } from '../shared/guest/read-guest.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { keepDays } from './order.ts'
import type { SharedReadings, UpdateInput, UpdateReadings } from './readings.ts'
import { rollbackWithinSec } from './recovery-steps.ts'
import { joinSome } from './report.ts'
import { rollsBackPackages } from './rollback-rule.ts'

export function updateChecks(input: UpdateInput, readings: UpdateReadings): RunCheck[] {
  const { guest, settings, obstacle, webPage, pending, self } = readings
  if (!guest) return [guestExistsCheck(readings)]
  if (!settings) return [block('settings', say('guest-update.off'))]
  if (obstacle) return obstacleChecks(obstacle, readings)
  return listChecks(
    quorateCheck(readings),
    unlockedChecks(readings),
    packageChecks(input, readings),
    readings.hasCheckFailed === true &&
      input.by !== 'schedule' &&
      warn('last-check', say('guest-update.last-check-failed')),
    historyChecks(input, readings),
    saveChecks(readings),
    ok('check', webPage === null ? say('guest-update.will-check') : say('guest-update.will-check-page', { webPage })),
    recoveryChecks(readings),
    pending.length > 0 && !self && warn('pending', say('guest-update.pending', { names: joinSome(pending) })),
  )
}

export function obstacleChecks(obstacle: TranslatableMessage, readings: GuestReadings): RunCheck[] {
  const guest = requireGuest(readings)
  // The agent starts some time after its VM, for example after the reboot of a node.
  const isBooting = obstacle.key === 'guest-update.agent-silent' && guest.uptime < 300
  return listChecks(
    notTemplateChecks(readings),
    guest.lock
      ? unlockedChecks(readings)
      : { ...block('access', obstacle, 'guest-updates'), ...(isBooting && { passes: true as const }) },
  )
}

function packageChecks({ by }: UpdateInput, { count }: UpdateReadings): RunCheck[] {
  if (count?.manager === 'pacman' && by === 'schedule') return [block('packages', say('guest-update.pacman-by-hand'))]
  // A schedule decides by the fresh list, in its first step.
  if (by === 'schedule' || !count || count.packages.length === 0)
    return [ok('packages', say('guest-update.will-count'))]
  const { packages, removals, newRelease } = count
  const review = listChecks(
    removals.length > 0 &&
      (by === 'user'
        ? removals.map((name) => warn(`removes-${name}`, say('guest-update.removes', { name })))
        : block('removals', say('guest-update.review-removals', { names: joinSome(removals) }))),
    newRelease !== null &&
      (by === 'user'
        ? warn('release', say('guest-update.changes-release', { release: newRelease }))
        : block('release', say('guest-update.review-release', { release: newRelease }))),
  )
  return [
    inform('packages', say('guest-update.packages', { count: packages.length, names: joinSome(packages) })),
    ...review,
  ]
}

function historyChecks({ by }: UpdateInput, { brokeBefore }: UpdateReadings): RunCheck[] {
  if (!brokeBefore || by === 'schedule') return []
  return by === 'user'
    ? [warn('broke-before', say('guest-update.broke-before'))]
    : [block('broke-before', say('guest-update.broke-before-batch'))]
}

export function saveChecks({ save }: SharedReadings): RunCheck[] {
  if (save.kind === 'snapshot') return [inform('save', say('guest-update.will-snapshot', { days: keepDays }))]
  if (save.storage === null) return [block('save', say('guest-update.no-way-back'))]
  if (save.protectedLimit !== null)
    return [block('save', say('guest-update.protected-limit', { storage: save.storage, limit: save.protectedLimit }))]
  return listChecks(
    inform('save', say('guest-update.will-back-up', { storage: save.storage, days: keepDays })),
    excludedDiskChecks(save),
    save.suspends && warn('suspend', say('backup.suspends')),
  )
}

function recoveryChecks(readings: UpdateReadings): RunCheck[] {
  const { self, save, outsideSnapshot } = readings
  if (self) return [warn('recovery', say('guest-update.own-guest'))]
  if (!rollsBackPackages(readings))
    return [
      inform('recovery', say(save.kind === 'backup' ? 'guest-update.will-offer-restore' : 'guest-update.will-ask')),
    ]
  return listChecks(
    inform('recovery', say('guest-update.will-roll-back', { minutes: rollbackWithinSec / 60 })),
    inform('not-rolled-back', say('guest-update.not-rolled-back')),
    outsideSnapshot.length > 0 &&
      warn('outside', say('guest-update.outside-snapshot', { names: outsideSnapshot.join(', ') })),
  )
}
