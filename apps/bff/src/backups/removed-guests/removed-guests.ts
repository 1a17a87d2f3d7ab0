import type { KeptRunbookId } from '@steward/contracts'
import { findRunbook, unrestoredGuestsOf, type RunRecord } from '@steward/runbooks'
import { z } from 'zod'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { ClusterStore } from '../../data/store/tables/clusters.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'

/** Rule input: guests that a change has removed in order to restore them, and that do not exist again yet. */
export type RemovedGuests = {
  look(): Promise<void>
  /** Called when a change has ended or stopped, to check its guests again. */
  note(run: RunRecord): void
  /** The rule input for a cluster. It is the same object as long as nothing has changed. */
  of(cluster: string): InternalRuleInput['removedGuests']
}

type Deps = {
  clock: Clock
  store: Pick<RunStore, 'ofRunbooks'>
  settings: Pick<ClusterStore, 'setting' | 'saveSetting'>
  /** The cluster state; null until the cluster has been read. */
  pictureOf: (cluster: string) => ReturnType<ClusterPoller['clusterState']> | null
}
type Removed = { cluster: string; at: number; guest: InternalRuleInput['removedGuests']['value'][number] }

/** Changes that remove a guest and restore it, and the one with which a user restores it. */
const removing: readonly KeptRunbookId[] = ['cluster-join', 'guest-restore']
const restoring = 'backup-restore'
const isRemoving = (runbook: string): boolean => removing.some((id) => id === runbook)
const Restored = z.object({ archive: z.string() })

/** PVE's lists may take this long to drop a removed guest, or to show a node that has joined. */
const certainSec = 60
const setting = 'guests-back'
const Keys = z.array(z.string())

export function createRemovedGuests({ clock, store, settings, pictureOf }: Deps): RemovedGuests {
  const none: InternalRuleInput['removedGuests'] = { value: [], readAt: unixSeconds(clock), call: 'seen by Steward' }
  const found = new Map<string, InternalRuleInput['removedGuests']>()
  let removed: readonly Removed[] | null = null
  /** Guests that have existed again since. A later removal of one is intended. */
  let back: Set<string> | null = null

  async function readRemoved(): Promise<Removed[]> {
    const records = await store.ofRunbooks([...removing, restoring])
    const restored = new Set(
      records.flatMap(({ runbook, state, input }) =>
        runbook === restoring && state === 'succeeded' ? (Restored.safeParse(input).data?.archive ?? []) : [],
      ),
    )
    return records.flatMap((record) => {
      const book = isRemoving(record.runbook) ? findRunbook(record.runbook) : null
      const guests = book ? unrestoredGuestsOf(record, book) : []
      return guests
        .filter(({ archive }) => !restored.has(archive))
        .map((guest) => ({
          cluster: record.cluster,
          at: lastChange(record),
          guest: {
            ...guest,
            run: record.id,
            isHere: hasJoined(record, guest.node),
            hasFailed: record.runbook === 'guest-restore',
          },
        }))
    })
  }

  async function keepBack(keys: readonly string[]) {
    if (keys.length === 0) return
    for (const key of keys) back?.add(key)
    await settings.saveSetting(setting, JSON.stringify([...(back ?? [])]))
  }

  return {
    of: (cluster) => found.get(cluster) ?? none,
    note({ runbook }) {
      if (runbook === restoring || isRemoving(runbook)) removed = null
    },
    async look() {
      back ??= new Set(Keys.parse(JSON.parse((await settings.setting(setting)) ?? '[]')))
      removed ??= await readRemoved()
      const now = new Map<string, Removed['guest'][]>()
      const seenBack: string[] = []
      for (const { cluster, at, guest } of removed) {
        const clusterState = pictureOf(cluster)
        if (!clusterState || back.has(keyOf(guest))) continue
        const row = clusterState.guests.get(String(guest.vmid))
        const isThere = row !== undefined && row.name === guest.name && row.lock !== 'create'
        const isListed = unixSeconds(clock) - at > certainSec
        const isHere = clusterState.nodes.has(guest.node) || (guest.isHere && !isListed)
        if (!isThere) now.set(cluster, [...(now.get(cluster) ?? []), { ...guest, isHere }])
        else if (isListed) seenBack.push(keyOf(guest))
      }
      await keepBack(seenBack)
      for (const cluster of new Set([...now.keys(), ...found.keys()])) {
        const value = now.get(cluster) ?? []
        if (JSON.stringify(value) !== JSON.stringify(found.get(cluster)?.value))
          found.set(cluster, { ...none, value, readAt: unixSeconds(clock) })
      }
    },
  }
}

const keyOf = ({ run, vmid }: Removed['guest']) => `${run}/${vmid}`
const hasJoined = ({ steps }: RunRecord, node: string) =>
  steps.some(({ id, proven }) => id === `join-${node}` && proven)
const lastChange = ({ steps, startedAt }: RunRecord) => Math.max(startedAt, ...steps.map((step) => step.endedAt ?? 0))
