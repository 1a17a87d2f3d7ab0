import type { PveApi } from '@steward/pve-client'
import type { GuestNow, LiveTask } from '@steward/runbooks'
import type { Clock } from '../../../../runtime/clock.ts'
import { readRoles, type RolePrivileges } from '../../../../pve/permissions/grants.ts'

/** Readings that the child runs of a batch share. */
export type SharedGuests = {
  /** Finds a guest in the shared list; null if each guest is read separately. */
  guest: ((vmid: number) => Promise<GuestNow | null>) | null
  /** Whether the batch is small enough for each child run to be checked as thoroughly as a single run. */
  isHandful?: boolean
  /** Running tasks of all nodes, from the cluster's list. */
  runningTasks(): Promise<readonly LiveTask[]>
  roles(): Promise<RolePrivileges>
}

const lifeMs = 5000

/**
 * Reads `/cluster/resources` and `/cluster/tasks` every five seconds instead of calls for each guest and check. The
 * first lags behind a task by up to ten seconds (docs/dev/pve-behaviour.md §7.1), so verification takes a little longer.
 */
export function createSharedGuests(api: () => PveApi, clock: Clock): SharedGuests {
  const guests = shared(clock, () => readGuests(api()))
  const tasks = shared(clock, () => readRunning(api()))
  const roles = shared(clock, () => readRoles(api()))
  return { guest: async (vmid) => (await guests()).get(vmid) ?? null, runningTasks: tasks, roles }
}

/** Caches one reading for all requests within its lifetime. A failed one is not cached. */
function shared<T>(clock: Clock, read: () => Promise<T>): () => Promise<T> {
  let held: { atMs: number; value: Promise<T> } | null = null
  return async () => {
    if (!held || clock.monotonic() - held.atMs > lifeMs) held = { atMs: clock.monotonic(), value: read() }
    try {
      return await held.value
    } catch (error) {
      held = null
      throw error
    }
  }
}

async function readRunning(api: PveApi): Promise<LiveTask[]> {
  const { data } = await api.call('clusterTasks', {})
  return data
    .filter((task) => task.endtime === undefined && task.status === undefined)
    .map((task) => ({
      upid: task.upid,
      type: task.type,
      id: task.id ?? '',
      user: task.tokenid === undefined ? task.user : `${task.user}!${task.tokenid}`,
      startedAt: task.starttime,
    }))
}

async function readGuests(api: PveApi): Promise<Map<number, GuestNow>> {
  const { data } = await api.call('clusterResources', { type: 'vm' })
  return new Map(
    data.flatMap((row): [number, GuestNow][] => {
      if (row.vmid === undefined || row.node === undefined || (row.type !== 'qemu' && row.type !== 'lxc')) return []
      const state = row.status ?? 'unknown'
      const paused = row.type === 'qemu' && !['running', 'stopped', 'unknown'].includes(state)
      return [
        [
          row.vmid,
          {
            vmid: row.vmid,
            kind: row.type,
            node: row.node,
            name: row.name ?? String(row.vmid),
            status: paused ? 'running' : state,
            qmp: row.type === 'qemu' && state !== 'stopped' ? state : null,
            qemuAnswers: true,
            lock: row.lock ?? null,
            template: row.template === 1,
            uptime: row.uptime ?? 0,
            ha: { managed: row.hastate !== undefined, state: row.hastate ?? null },
            memory: row.maxmem ?? 0,
            tags: row.tags ?? '',
          },
        ],
      ]
    }),
  )
}
