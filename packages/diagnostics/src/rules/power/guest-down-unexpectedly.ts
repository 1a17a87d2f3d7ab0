import { startGuest } from '@steward/causes/repairs'
import type { GuestWithoutMetrics } from '@steward/contracts'
import { isPveTrue } from '@steward/pve-format'
import { whenStarted } from '../../engine/absence.ts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { RuleInput } from '../../engine/rule-input.ts'
import { guestParams, guestsDownFor, guestSubject } from '../../helpers/guests.ts'
import { isConsoleTask, isStartTask, taskMayLockGuest } from '../../helpers/task-kinds.ts'

/**
 * The grace period for a guest that was not seen stopping by itself. Its node, which starts guests one after another,
 * or a user may still start it.
 */
const slowSec = 600

/**
 * Reports a guest that no user has stopped, and that starts at boot or has a web page or a tile. It either stopped by
 * itself or was never started.
 */
export const guestDownUnexpectedly = defineRule({
  id: 'guest-down-unexpectedly',
  area: 'power',
  severity: 'warning',
  causedBy: ['guest-autostart', 'guest-memory'],
  needs: ['guests', 'guestConfigs', 'nodes', 'tasks', 'observed'],
  // During a restart, the guest is off for a few seconds after the task has ended.
  confirmSec: 120,
  impact: 'outage',
  fix: 'check-start',
  repairs: [startGuest],
  alsoRepairedBy: ['guest-repair-start'],
  whenAbsent: whenStarted,
  check: ({ guests, guestConfigs, nodes, tasks, observed }, { passed }) => {
    const bootedAt = new Map(nodes.value.map(({ name, startedAt }) => [name, startedAt]))
    return guestsDownFor('stopped', guests).flatMap((guest) => {
      // HA decides for itself which guests run, and the HA rules cover those.
      if (guest.ha !== null) return []
      const config = guestConfigs.read.get(guest.id)
      const startsAtBoot = isPveTrue(config?.value.values['onboot'])
      if (!config || (!startsAtBoot && (guest.downSince === null || guest.lostWithNode))) return []
      const offSince = observed.value.stateSince.get(`${guest.id}:stopped`) ?? guests.readAt
      if (hasTask(guest, { tasks, observed, offSince })) return []
      if (!startsAtBoot && hasOnlyFailedToStart(guest, { tasks, observed, offSince })) return []
      const lastWork = lastWorkOn(guest, tasks, offSince)
      const booted = bootedAt.get(guest.node) ?? null
      // A new guest, such as a clone, is not expected to run before its node boots again.
      if ((observed.value.stateSince.get(`${guest.id}:new`) ?? 0) > (booted ?? 0)) return []
      const crashed =
        observed.value.wentOff.has(guest.id) && lastWork === 0 && booted !== null && passed(booted, slowSec)
      return [
        {
          subject: guestSubject(guest),
          began: offSince,
          unsure: !crashed && !passed(Math.max(offSince, lastWork, booted ?? 0), slowSec),
          params: {
            ...guestParams(guest),
            ...(guest.kind === 'lxc' && { context: 'container' }),
            ...(!startsAtBoot && { context: 'service' }),
            ...(hasBrokenMigration(guest, tasks) && { context: 'migration' }),
          },
          evidence: [
            evidenceFrom(guests, 'state', guest.rawState),
            evidenceFrom(config, 'onboot', config.value.values['onboot']),
          ],
        },
      ]
    })
  },
})

type Work = Pick<RuleInput, 'tasks' | 'observed'> & { offSince: number }

/** Whether a task has stopped the guest temporarily, or is about to start it. Leftover locks have their own rules. */
function hasTask(guest: GuestWithoutMetrics, { tasks, observed, offSince }: Work): boolean {
  // A backup of a guest that was off before does not change its state.
  if (guest.lock === 'backup') return (observed.value.lockSince.get(`${guest.id}:backup`) ?? offSince) <= offSince
  if (guest.lock !== null) return true
  return tasks.value.some((task) => task.state === 'running' && !task.unconfirmed && taskMayLockGuest(task, guest))
}

/** A guest may be listed as running while its start fails, so only a stop before that start counts. */
function hasOnlyFailedToStart({ id }: GuestWithoutMetrics, { tasks, observed, offSince }: Work): boolean {
  const starts = tasks.value
    .filter(({ subject, type }) => subject === id && isStartTask(type))
    .toSorted((a, b) => b.startedAt - a.startedAt)
  // A start also fails if the guest is running already.
  const last = starts.find(({ exit }) => !exit?.includes('already running'))
  return last?.state === 'failed' && !(observed.value.wentOff.has(id) && offSince < last.startedAt)
}

/** Whether the guest's newest task is a migration that failed, or whose node was lost. */
function hasBrokenMigration({ id }: GuestWithoutMetrics, tasks: RuleInput['tasks']): boolean {
  const [last] = tasks.value
    .filter(({ subject, type }) => subject === id && !isIdle(type))
    .toSorted((a, b) => b.startedAt - a.startedAt)
  return last !== undefined && last.type.endsWith('migrate') && (last.unconfirmed || last.state === 'failed')
}

/** The time of the last task on the guest since it stopped, such as a restore (Unix seconds); 0 if there was none. */
const lastWorkOn = ({ id }: GuestWithoutMetrics, tasks: RuleInput['tasks'], offSince: number): number =>
  Math.max(
    0,
    ...tasks.value
      .filter(({ subject, type, startedAt }) => subject === id && startedAt > offSince && !isIdle(type))
      .map(({ startedAt, endedAt }) => endedAt ?? startedAt),
  )
const isIdle = (type: string) => type === 'vzdump' || isConsoleTask(type)
