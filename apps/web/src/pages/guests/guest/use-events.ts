import { type RunbookTraits, traitsOf, type GuestRow, type RunRow, type TaskRow } from '@steward/contracts'
import type { PveTask } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, useSeesOnlyOwnGuests } from '../../../api/index.ts'
import { isOnUnreachableNode, useClusterId } from '../../../cluster/index.ts'
import { describeConfigChange } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import type { RunRequest } from '../../../runs/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'
import { revertInput } from '../../../versions/index.ts'
import { taskTypeLabel } from '../../activity/index.ts'
import { withoutFormerGuests } from './own-tasks.ts'
import { tasksQuery, useGuestRuns } from './use-guest.ts'
import { useRecentBackups } from './use-recent-backups.ts'

/** Something that has happened to a guest. */
export type GuestEvent = {
  key: string
  time: number
  /** The event's description, which is untrusted. */
  text: string
  user: string | null
  /** The event's label in a chart; without one it is not drawn. */
  label?: string
  task?: PveTask
  /** A change of settings that has no version. */
  run?: RunRow
  /** For a change of settings: the run that reverts it, or null if there is none. */
  undo?: RunRequest | null
}

/** In a node's own list a running task says RUNNING; elsewhere it has no status. */
export function pveTaskStateOf({ status, endtime }: PveTask): TaskRow['state'] {
  if (status === 'RUNNING' || (status === undefined && endtime === undefined)) return 'running'
  if (status === 'OK') return 'ok'
  if (status === undefined || status === 'unexpected status') return 'unknown'
  return status.startsWith('WARNINGS: ') ? 'warnings' : 'failed'
}

/**
 * Whether a task is listed as an event. Backups and setting changes have their own events, and a running shutdown is
 * shown in the header.
 */
function isNews(task: PveTask): boolean {
  const state = pveTaskStateOf(task)
  if (task.type === 'vzdump' || task.type === 'qmconfig') return state !== 'ok'
  return !/proxy|shell/.test(task.type) && !(state === 'running' && /shutdown|reboot/.test(task.type))
}

/** Pool and HA are not in a guest's configuration, and versions are not kept for every connection and user. */
const lacksVersion = ({ result }: RunbookTraits, hasVersions: boolean): boolean =>
  result === 'membership' || (result === 'guest-setting' && !hasVersions)

/** The stored versions of a guest's settings, which cost no call to PVE. */
function useVersions(guest: GuestRow) {
  const cluster = useClusterId()
  return useQuery({
    ...apiQuery('readVersions', { params: { cluster, kind: 'guest' }, query: { id: guest.id } }),
    enabled: !useSeesOnlyOwnGuests(cluster),
    staleTime: 0,
    refetchInterval: 5000,
  })
}

/** A guest's tasks, backups and changes, newest first. */
export function useGuestEvents(guest: GuestRow): { events: GuestEvent[]; isLoading: boolean; isComplete: boolean } {
  const t = useT()
  const tasks = useQuery({
    ...tasksQuery(useClusterId(), guest, guest.node),
    enabled: !isOnUnreachableNode(guest),
    refetchInterval: 15_000,
  })
  const stored = useVersions(guest)
  const { backups } = useRecentBackups(guest)
  const { versions = [], settings = {} } = stored.data ?? {}
  const runs = useGuestRuns(guest).filter(
    ({ runbook, state }) => state === 'succeeded' && lacksVersion(traitsOf(runbook), Boolean(stored.data)),
  )
  const change = t('guestSettings:change')
  const events = [
    ...runs.map((run) => ({
      key: `run ${run.id}`,
      time: run.startedAt,
      text: change,
      label: change,
      user: run.user,
      run,
      undo: null,
    })),
    ...withoutFormerGuests(tasks.data?.data ?? [])
      .filter(isNews)
      .map((task): GuestEvent => {
        const text = taskTypeLabel(task.type, t)
        const isDrawn = /reboot|reset|start|stop|shutdown|migrate/.test(task.type) && pveTaskStateOf(task) === 'ok'
        return { key: task.upid, time: task.starttime, text, user: task.user, task, ...(isDrawn && { label: text }) }
      }),
    ...(backups ?? []).map(({ time, storage }) => ({
      key: `backup ${storage} ${time}`,
      time,
      text: t('guestSettings:backupTo', { storage: sanitizeInlineName(storage) }),
      label: t('guestSettings:backup'),
      user: null,
    })),
    ...versions.slice(0, 12).map(({ id, at, by, changes }) => ({
      key: `version ${id}`,
      time: by?.at ?? at,
      text: describeConfigChange(changes, { t, guest, config: settings }),
      label: change,
      user: by?.user ?? null,
      undo: revertInput({ kind: 'guest', subject: guest.id, changes, settings }),
    })),
  ]
  return {
    events: events.toSorted((a, b) => b.time - a.time),
    isLoading: tasks.isLoading || stored.isLoading,
    isComplete: tasks.data !== undefined,
  }
}
