import { showGuestTasks, startGuest } from '@steward/causes/repairs'
import type { TaskRow } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { isShutdownTask, isStartTask } from '../../helpers/task-kinds.ts'

/**
 * A guest that is started repeatedly is probably crashing. Starts do not count if they follow a stop by a user, or come
 * from a live migration, HA or a node boot.
 */
export const guestRestartsOften = defineRule({
  id: 'guest-restarts-often',
  area: 'power',
  severity: 'warning',
  causedBy: ['guest-start', 'packages'],
  needs: ['tasks', 'guests'],
  settings: {
    starts: { unit: 'count', home: 4, production: 3, min: 2, max: 50 },
    within: { unit: 'hours', home: 6, production: 6, min: 1, max: 168 },
  },
  lasting: true,
  fix: 'check-start',
  repairs: [showGuestTasks, startGuest],
  alsoRepairedBy: ['guest-repair-start'],
  check: ({ tasks, guests }, { now, settings }) => {
    const recent = tasks.value.filter((task) => now - task.startedAt <= settings.within * 3600)
    const byGuest = Map.groupBy(recent, (task) => task.subject)
    const boots = recent.filter((task) => task.type === 'startall' || task.type === 'stopall')
    return guests.value.flatMap((guest) => {
      const own = (byGuest.get(guest.id) ?? []).toSorted((a, b) => a.startedAt - b.startedAt)
      const starts = unexplained(own, boots)
      if (starts.length < settings.starts) return []
      return [
        {
          subject: guestSubject(guest),
          params: { ...guestParams(guest), count: starts.length, hours: settings.within },
          evidence: starts.slice(0, 5).map((task) => evidenceFrom(tasks, task.id, task.exit)),
        },
      ]
    })
  },
})

/** Whether a task stops, moves or restores a guest, and so accounts for the next start. */
const explains = (type: string): boolean =>
  isShutdownTask(type) ||
  /^(qmstop|vzstop|qmsuspend|vzsuspend|qmigrate|vzmigrate|qmrollback|vzrollback|qmrestore|vzrestore|ha)/.test(type)

function unexplained(own: readonly TaskRow[], boots: readonly TaskRow[]): TaskRow[] {
  const starts = own.filter((task) => isStartTask(task.type) && task.state !== 'failed')
  return starts.filter((start, index) => {
    const before = starts[index - 1]
    // HA starts a guest on another node after its own node has failed.
    if (before && before.node !== start.node) return false
    const from = before?.startedAt ?? 0
    const isBetween = (task: TaskRow) => task.startedAt >= from && task.startedAt <= start.startedAt
    return (
      !own.some((task) => explains(task.type) && isBetween(task)) &&
      !boots.some((task) => task.node === start.node && isBetween(task))
    )
  })
}
