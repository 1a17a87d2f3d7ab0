import type { NodeRow, UpdatesSummary } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { changelogSince, type PackageUpdate, parseAptUpdateLog } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import { type Clock, unixSeconds } from '../../runtime/clock.ts'

/** PVE refreshes its package lists once a day, and a task shows other refreshes. */
const listHoldsSec = 3600
const retryAfterSec = 600
/** A node fetches each changelog from its vendor. Each version is read once, but a new installation has hundreds. */
const changelogsPerMinute = 20
/** This many failures in a row mean that the node cannot reach the vendors. */
const failuresToPause = 3
const changelogRetrySec = 6 * 3600

type List = {
  readAt: number
  task: string | undefined
  packages: readonly PackageUpdate[]
  why: 'read-failed' | 'not-refreshed' | null
}
type Known = {
  lists: Map<string, List>
  /** By `versionKey`. `isSecurity` is null if the changelog could not be read. */
  changelogs: Map<string, { readAt: number; isSecurity: boolean | null }>
  pace: { minute: number; read: number; failures: number; pausedUntil: number }
  isBusy: boolean
}

export type UpdatesQuery = {
  cluster: string
  nodes: readonly NodeRow[]
  /** PVE lists updates only with Sys.Modify, which the reading token lacks. null: the user has no ticket. */
  api: PveApi | null
  mayList: (node: string) => boolean
  /** The UPID of the node's last task that may have changed its packages. Its time is of no use: clocks differ. */
  lastTask: (node: string) => string | undefined
  /** When a change of Steward last installed packages (Unix seconds). */
  updatedAt: number
}
/** Answers at once with what is known, and reads what is due in the background. */
export type UpdatesWatch = (question: UpdatesQuery) => UpdatesSummary

const versionKey = ({ Package, OldVersion, Version }: PackageUpdate) => `${Package} ${OldVersion} ${Version}`

async function readList(api: PveApi, node: string): Promise<Omit<List, 'readAt' | 'task'>> {
  try {
    const packages = (await api.call('nodeAptUpdates', { node })).data
    return { packages, why: packages.length > 0 || (await wasRefreshed(api, node)) ? null : 'not-refreshed' }
  } catch {
    return { packages: [], why: 'read-failed' }
  }
}

/**
 * Whether a node's package lists were really refreshed. PVE reports success even if nothing was fetched, so the task
 * log decides.
 */
async function wasRefreshed(api: PveApi, node: string): Promise<boolean> {
  const [task] = (await api.call('nodeTasks', { node, typefilter: 'aptupdate', limit: 1 })).data
  if (!task) return false
  const { data } = await api.call('taskLog', { node, upid: task.upid, start: 0, limit: 500 })
  return parseAptUpdateLog(data.map(({ t }) => t)).missed === null
}

async function readIsSecurity(api: PveApi, node: string, update: PackageUpdate): Promise<boolean | null> {
  try {
    const { data } = await api.call('nodeAptChangelog', { node, name: update.Package, version: update.Version })
    const news = changelogSince(data, update.OldVersion)
    return news && news.fixes.length > 0
  } catch {
    return null
  }
}

/** All users who may list a node's updates share one reading, and nothing is read while none of them asks. */
export function createUpdatesWatch(clock: Clock): UpdatesWatch {
  const clusters = new Map<string, Known>()

  const dueLists = ({ lists }: Known, nodes: readonly string[], { lastTask, updatedAt }: UpdatesQuery) =>
    nodes.filter((node) => {
      const list = lists.get(node)
      if (!list) return true
      const now = unixSeconds(clock)
      const holdsSec = list.why === 'read-failed' ? retryAfterSec : listHoldsSec
      const hasChanged = (lastTask(node) ?? list.task) !== list.task || (updatedAt >= list.readAt && updatedAt < now)
      return hasChanged || Math.abs(now - list.readAt) >= holdsSec
    })

  function dueChangelogs({ lists, changelogs, pace }: Known, nodes: readonly string[]) {
    const now = unixSeconds(clock)
    if (now < pace.pausedUntil) return []
    const all = nodes.flatMap((node) => (lists.get(node)?.packages ?? []).map((update) => ({ node, update })))
    return [...new Map(all.map((entry) => [versionKey(entry.update), entry]))].flatMap(([key, entry]) => {
      const known = changelogs.get(key)
      return !known || (known.isSecurity === null && now - known.readAt >= changelogRetrySec) ? [entry] : []
    })
  }

  async function read(known: Known, api: PveApi, nodes: readonly string[], question: UpdatesQuery) {
    const { lists, changelogs, pace } = known
    for (const node of dueLists(known, nodes, question)) {
      const readAt = unixSeconds(clock)
      lists.set(node, { readAt, task: question.lastTask(node), ...(await readList(api, node)) })
    }
    const waiting = new Set([...lists.values()].flatMap(({ packages }) => packages.map(versionKey)))
    for (const key of changelogs.keys()) if (!waiting.has(key)) changelogs.delete(key)
    for (const { node, update } of dueChangelogs(known, nodes)) {
      const now = unixSeconds(clock)
      if (Math.abs(now - pace.minute) >= 60) Object.assign(pace, { minute: now, read: 0 })
      if (pace.read >= changelogsPerMinute) return
      pace.read += 1
      const isSecurity = await readIsSecurity(api, node, update)
      changelogs.set(versionKey(update), { readAt: now, isSecurity })
      pace.failures = isSecurity === null ? pace.failures + 1 : 0
      if (pace.failures < failuresToPause) continue
      Object.assign(pace, { failures: 0, pausedUntil: now + listHoldsSec })
      return
    }
  }

  return (question) => {
    const { cluster, api, mayList } = question
    const known = clusters.getOrInsertComputed(cluster, () => nothingKnown())
    const members = question.nodes.filter(({ ghost }) => !ghost)
    const nodes = members.filter((row) => reachOf(row).isMember && mayList(row.name)).map(({ name }) => name)
    const isDue = dueLists(known, nodes, question).length + dueChangelogs(known, nodes).length > 0
    if (api && isDue && !known.isBusy) {
      known.isBusy = true
      void read(known, api, nodes, question).finally(() => (known.isBusy = false))
    }
    const updates = nodes.flatMap((node) => known.lists.get(node)?.packages ?? [])
    const namesWith = (isSecurity: boolean | null) =>
      new Set(
        updates.flatMap((update) =>
          (known.changelogs.get(versionKey(update))?.isSecurity ?? null) === isSecurity ? [update.Package] : [],
        ),
      )
    const byNode = nodes.flatMap((node) => {
      const list = known.lists.get(node)
      if (list?.why !== null) return []
      const security = list.packages.filter((update) => known.changelogs.get(versionKey(update))?.isSecurity)
      return [[node, { packages: list.packages.length, security: security.length }] as const]
    })
    return {
      packages: new Set(updates.map((update) => update.Package)).size,
      security: [...namesWith(true)].toSorted(),
      unchecked: namesWith(null).size,
      unknown: members.flatMap(({ name: node, ...row }) => {
        const list = known.lists.get(node)
        const why = !mayList(node) ? 'no-right' : !reachOf(row).isMember ? 'offline' : list ? list.why : 'not-read-yet'
        return why === null ? [] : [{ node, why }]
      }),
      byNode: Object.fromEntries(byNode),
      isReading: api !== null && isDue,
    }
  }
}

const nothingKnown = (): Known => ({
  lists: new Map(),
  changelogs: new Map(),
  pace: { minute: 0, read: 0, failures: 0, pausedUntil: 0 },
  isBusy: false,
})
