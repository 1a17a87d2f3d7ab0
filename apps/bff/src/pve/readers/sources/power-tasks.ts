import type { GuestRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { PveTask } from '@steward/pve-format'
import type { ClusterState } from '@steward/cluster-state'
import PQueue from 'p-queue'
import type { Clock } from '../../../runtime/clock.ts'
import { isNodeReadable } from './node-views.ts'

/** The state that a task leaves its guest in. Hibernation ends as `stopped`, but the same task may only pause. */
const stateAfter = new Map([
  ['qmstart', 'running'],
  ['vzstart', 'running'],
  ['qmresume', 'running'],
  ['qmstop', 'stopped'],
  ['vzstop', 'stopped'],
  ['qmshutdown', 'stopped'],
  ['vzshutdown', 'stopped'],
  ['qmpause', 'paused'],
  ['qmsuspend', 'stopped'],
])
/** When hundreds of guests start at once, the others wait for pvestatd. */
const callsPerMinute = 20

type Deps = {
  api: PveApi
  clock: Clock
  signal: AbortSignal
  clusterState: () => ClusterState
  onState: (vmid: number, status: string) => void
}

/**
 * Asks a guest for its state when a task has started or stopped it. PVE's list shows that only with the next round of
 * pvestatd, up to ten seconds later (docs/dev/pve-behaviour.md §7.1).
 */
export function createPowerTaskWatcher({ api, clock, signal, clusterState, onState }: Deps) {
  /** The tasks seen so far; null until the first list, whose tasks ended before Steward started polling. */
  let known: ReadonlySet<string> | null = null
  let askedAtMs: number[] = []
  const calls = new PQueue({ concurrency: 2 })

  async function readState({ kind, node, vmid }: GuestRow): Promise<string> {
    if (kind === 'lxc') return (await api.call('lxcStatus', { node, vmid }, { signal })).data.status
    const { status, qmpstatus } = (await api.call('qemuStatus', { node, vmid }, { signal })).data
    return status === 'running' ? (qmpstatus ?? status) : status
  }

  async function ask(guest: GuestRow) {
    // After a failure, the list shows the state a few seconds later anyway.
    const state = signal.aborted ? null : await readState(guest).catch(() => null)
    if (state !== null) onState(guest.vmid, state)
  }

  return {
    follow(tasks: readonly PveTask[]): void {
      const ended = tasks.filter(({ type, status = '' }) => stateAfter.has(type) && /^(OK|WARNINGS)/.test(status))
      const before = known
      known = new Set(ended.map(({ upid }) => upid))
      if (before === null) return
      const fresh = ended.filter(({ upid }) => !before.has(upid)).toSorted((a, b) => a.starttime - b.starttime)
      const { guests, nodes } = clusterState()
      askedAtMs = askedAtMs.filter((atMs) => clock.monotonic() - atMs < 60_000)
      // Of several tasks of a guest, the last one counts.
      for (const [id = '', type] of new Map(fresh.map((task) => [task.id, task.type]))) {
        const guest = guests.get(id)
        if (!guest || guest.rawState === stateAfter.get(type) || !isNodeReadable(nodes.get(guest.node))) continue
        if (askedAtMs.length >= callsPerMinute) return
        askedAtMs.push(clock.monotonic())
        void calls.add(() => ask(guest))
      }
    },
    idle: (): Promise<void> => calls.onIdle(),
  }
}
