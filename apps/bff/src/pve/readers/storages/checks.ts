import type { StorageRow } from '@steward/contracts'
import type { PveResource, PveTask } from '@steward/pve-format'
import { isStorageError } from './probe.ts'

/** A call or task that has failed on a node. `text` is PVE's error, with the path of a call. */
export type NodeFailure = { node: string; text: string }

/** Tracks which storages must be probed, and what the probes have found. IDs are `node/storage`. */
export type StorageChecks = {
  /** Takes in PVE's newest lists. */
  follow(lists: { resources: readonly PveResource[] | null; tasks: readonly PveTask[] | null }): void
  /** Returns whether the failure casts doubt on a storage. */
  noteFailure(failure: NodeFailure): boolean
  /** Returns whether the result is news. */
  noteProbe(id: string, error: string | null): boolean
  restore(rows: Iterable<StorageRow>): void
  errorOf(id: string): string | undefined
  /** Whether PVE's list shows no free byte. The rows' values are rounded. */
  isExhausted(id: string): boolean
  /** For how long there has been neither a probe nor a change of usage. */
  quietSec(id: string): number
  urgentTargets(): { id: string; due?: string }[]
}

type Entry = {
  listed: PveResource | null
  heardAt: number
  doubtedAt: number | null
  failure: { error: string; at: number } | null
}

/** After this time, PVE's own list shows whether a storage is dead. */
const listLagSec = 330

export function createStorageChecks(nowSec: () => number): StorageChecks {
  let entries = new Map<string, Entry>()
  let seenTasks = new Set<string>()
  const isListedUp = ({ listed }: Entry) => listed === null || listed.status === 'available'

  function doubt(entry: Entry) {
    if (entry.failure === null) entry.doubtedAt ??= nowSec()
  }

  function noteFailure({ node, text }: NodeFailure): boolean {
    if (!isStorageError(text)) return false
    const onNode = [...entries.values()].filter(({ listed }) => listed?.node === node)
    const name = /(?:storage '|\/storage\/)([\w.-]+)/.exec(text)?.[1]
    // The errors of LVM, ZFS and mount name no storage.
    const suspects = onNode.filter(({ listed, failure }) => !failure && (!name || listed?.storage === name))
    suspects.forEach(doubt)
    return suspects.length > 0
  }

  function updateEntry(id: string, listed: PveResource): Entry {
    const entry = entries.get(id) ?? { listed: null, heardAt: nowSec(), doubtedAt: null, failure: null }
    const wasUp = isListedUp(entry)
    if (listed.disk !== entry.listed?.disk) entry.heardAt = nowSec()
    entry.listed = listed
    if (!isListedUp(entry)) {
      // The list gives no reason.
      if (wasUp) doubt(entry)
    } else {
      if (!wasUp) entry.doubtedAt = null
      // Each node has its own list, and only one that has restarted is free of old entries. So a probe has to decide.
      if (entry.failure && nowSec() - entry.failure.at > listLagSec) entry.failure = null
    }
    return entry
  }

  return {
    follow({ resources, tasks }) {
      if (resources === null) return
      const storages = resources.filter(({ type }) => type === 'storage')
      entries = new Map(
        storages.map((listed) => {
          const id = `${listed.node}/${listed.storage}`
          return [id, updateEntry(id, listed)]
        }),
      )
      const recent = (tasks ?? []).filter(({ endtime = 0 }) => nowSec() - endtime < listLagSec)
      for (const { upid, node, status = '' } of recent) if (!seenTasks.has(upid)) noteFailure({ node, text: status })
      seenTasks = new Set(recent.map(({ upid }) => upid))
    },
    noteFailure,
    noteProbe(id, error) {
      const entry = entries.get(id)
      if (!entry) return false
      const isNews = (entry.failure === null) !== (error === null)
      const failure = error === null ? null : { error, at: nowSec() }
      Object.assign(entry, { heardAt: nowSec(), doubtedAt: null, failure })
      if (isNews && failure && entry.listed?.shared)
        for (const other of entries.values()) if (other.listed?.storage === entry.listed.storage) doubt(other)
      return isNews
    },
    restore(rows) {
      const at = nowSec()
      for (const { id, fault } of rows)
        if (fault?.error)
          entries.set(id, { listed: null, heardAt: at, doubtedAt: null, failure: { error: fault.error, at } })
    },
    errorOf: (id) => entries.get(id)?.failure?.error,
    isExhausted(id) {
      const { disk = 0, maxdisk = 0 } = entries.get(id)?.listed ?? {}
      return maxdisk > 0 && disk >= maxdisk
    },
    quietSec: (id) => nowSec() - (entries.get(id)?.heardAt ?? nowSec()),
    urgentTargets: () =>
      [...entries].flatMap(([id, entry]) => {
        if (entry.doubtedAt !== null && nowSec() - entry.doubtedAt < listLagSec)
          return [{ id, due: String(entry.doubtedAt) }]
        // While the list lags, only a probe can show that the storage is back.
        return entry.failure && isListedUp(entry) ? [{ id }] : []
      }),
  }
}
