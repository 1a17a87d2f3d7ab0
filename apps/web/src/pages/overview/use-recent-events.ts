import type { HistoryEvent } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { LinkOptions } from '@tanstack/react-router'
import { apiQuery } from '../../api/index.ts'
import { guestNames, nameInTask, useClusterId, useGuests, useTasks } from '../../cluster/index.ts'
import { describeHistoryEvent } from '../../history/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { useVersionedObjectLabels } from '../../versions/index.ts'
import { type RecentEvent, mergeRecentEvents, describeTask, describeVersion } from './recent.ts'

/** `thing`: the name of the guest, node or other object. `text`: what happened to it. */
export type EventText = { key: string; thing: string; text: string; link: LinkOptions; hasFailed?: boolean }

/**
 * Changed settings, what users did to guests, and other changes of state; null while they load. `days` reach back to
 * `since` or further. The caller has loaded the strings of pages, history and versions.
 */
export function useRecentEvents(since: number, days: number) {
  const tasks = useTasks().rows
  const guests = useGuests().rows
  const t = useT()
  const cluster = useClusterId()
  const params = { cluster }
  const { nameOf, pageOf } = useVersionedObjectLabels()
  const versions = useQuery({
    ...apiQuery('listVersions', { params, query: { own: 'hide' } }),
    refetchInterval: 120_000,
    staleTime: 0,
  })
  const changes = useQuery({
    ...apiQuery('listEvents', { params, query: { days, each: '1' } }),
    refetchInterval: 60_000,
    staleTime: 0,
    placeholderData: keepPreviousData,
  })
  // PVE lists a new guest before its name.
  const withName = (change: HistoryEvent): HistoryEvent =>
    change.kind === 'guest' && change.name === change.id
      ? { ...change, name: guests.find(({ id }) => id === change.id)?.name ?? change.id }
      : change
  const sources = {
    versions: versions.data?.versions ?? [],
    changes: changes.data?.changes.map(withName) ?? [],
    tasks,
    guests,
  }
  const names = guestNames(guests, tasks)
  const describe = (event: RecentEvent): EventText => {
    if ('version' in event)
      return {
        key: `${event.version.id}`,
        thing: nameOf(event.version),
        text: describeVersion(
          t,
          event.version,
          guests.find(({ id }) => id === event.version.subject),
        ),
        link: pageOf(event.version),
      }
    if ('task' in event) {
      const { task } = event
      return {
        key: task.id,
        thing: sanitizeInlineName(nameInTask(task, names) ?? (task.subject || task.node), 40),
        text: describeTask(t, event),
        link: paths.task(cluster, task.id),
        hasFailed: task.state === 'failed',
      }
    }
    const { kind, id, name, what } = event.change
    return {
      key: `${kind} ${id} ${what} ${event.at}`,
      thing: sanitizeInlineName(name, 40),
      text: describeHistoryEvent(event.change, t),
      link:
        kind === 'guest'
          ? paths.guest(cluster, id, 'activity')
          : kind === 'node'
            ? paths.node(cluster, id, 'activity')
            : paths.storages(cluster),
    }
  }
  return {
    events: versions.isPending || changes.isPending ? null : mergeRecentEvents(sources, since),
    describe,
    hasFailed: versions.isError || changes.isError,
    hasOlderVersions: versions.data?.more === true && (sources.versions.at(-1)?.at ?? 0) > since,
  }
}
