import { forceStop, forceStopAndStart, stopGuest, when } from '@steward/causes/repairs'
import { shutdownHangAfterSec, type TaskRow } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { findIgnoredShutdown } from '../../helpers/ignored-shutdown.ts'

/** A container's reboot task goes on after it has shut down, and a poll may miss the moment in which it is off. */
const rebootSec = 90

/**
 * PVE gives up on a shutdown after 60 s, and only its task list shows that. The problem therefore remains until the
 * guest has been stopped, restarted or shut down.
 */
export const shutdownStuck = defineRule({
  id: 'shutdown-stuck',
  area: 'power',
  severity: 'warning',
  traits: { urgency: 5, isNeverGrouped: true },
  causedBy: ['guest-agent'],
  needs: ['tasks', 'guests'],
  settings: {
    patience: { unit: 'seconds', home: shutdownHangAfterSec, production: shutdownHangAfterSec, min: 15, max: 3600 },
    told: { unit: 'hours', home: 24, production: 24, min: 1, max: 720 },
  },
  atOnce: true,
  fix: 'shut-down-otherwise',
  repairs: [
    when(({ values }) => values['context'] === 'ended', stopGuest),
    ...[forceStop, forceStopAndStart].map((repair) => when(({ values }) => values['context'] !== 'ended', repair)),
  ],
  check: ({ tasks, guests }, { now, passed, settings }) =>
    guests.value.flatMap((guest) => {
      if (guest.state === 'stopped' || guest.template) return []
      const last = findIgnoredShutdown(guest, tasks.value)
      if (!last) return []
      const waited = now - last.startedAt
      const isRebooting = last.state === 'running' && last.type === 'vzreboot'
      const patience = isRebooting ? Math.max(settings.patience, rebootSec) : settings.patience
      if (!passed(last.startedAt, patience) || waited > settings.told * 3600) return []
      return [
        {
          subject: guestSubject(guest),
          began: last.startedAt,
          params: {
            ...guestParams(guest),
            minutes: Math.max(1, Math.floor(waited / 60)),
            user: last.user,
            type: last.type,
            ...contextOf(last, waited),
          },
          evidence: [
            evidenceFrom(tasks, 'task', last.id),
            evidenceFrom(tasks, 'its end', last.exit),
            evidenceFrom(guests, 'state', guest.rawState),
          ],
        },
      ]
    }),
})

function contextOf({ state, type }: TaskRow, waitedSec: number): { context?: string } {
  if (state !== 'running') return { context: 'ended' }
  if (type.endsWith('reboot')) return { context: 'reboot' }
  return waitedSec < 60 ? { context: 'first' } : {}
}
