import type { NodeRow, SaveFailure } from '@steward/contracts'
import { PveError, readPath } from '@steward/pve-client'
import type { PveReader } from '@steward/runbooks'
import { reachOf } from '@steward/verdicts'
import PQueue from 'p-queue'
import type { NodeInstallation } from '../../data/store/tables/saved-settings.ts'
import { AppError, errorMessageOf } from '../../runtime/app-error.ts'
import { ageMs, dayMs, hourMs, idleIntervalMs, unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { readMarks } from '../installations/marks.ts'
import { readSettings, SaveRefused } from './read-settings.ts'
import { readCopiedFiles, secretsPrivilege, type SecretsReaderOf } from '../installations/secrets.ts'
import { signedInReader } from './signed-in-reader.ts'

export type SettingsSaver = {
  /** Begins the work that is due, for one node of each cluster. */
  round(): void
  /** A failure is noted with the node's installation. */
  saveNow(cluster: Cluster, node: string): Promise<void>
  identifyNow(cluster: Cluster, node: string): Promise<NodeInstallation>
  stop(): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  clusters: () => readonly Cluster[]
  /** The output of the command `node-files`; null without SSH access. */
  nodeFiles: (cluster: string, node: string) => Promise<string | null>
}
type Reader = Pick<PveReader, 'get'>
type Work = {
  queue: PQueue
  sinceMs: number
  /** The saves that users are waiting for, by node. */
  requested: Map<string, Promise<void>>
  /** The boot of each node whose installation is known. */
  boots: Map<string, number | null>
  retryAtMs: Map<string, number>
}

/** The first readings, which users wait for, come first. They also show which storages hang. */
const startDelayMs = 60_000
/** After a boot, or a change of the disks. */
const settleMs = 2 * 60_000
const identifyRetryMs = 60_000
/** A report that times out costs a slow node half a minute of one of its three workers. */
const reportRetryMs = 6 * hourMs
/** Leaves most of the budget to polling and to users. */
const neededRoom = 40

const reasonOf = (error: unknown): SaveFailure['reason'] =>
  error instanceof SaveRefused
    ? error.reason
    : error instanceof PveError && error.kind === 'forbidden'
      ? 'forbidden'
      : 'failed'

const secretsReaderOf =
  (cluster: Cluster, signal: AbortSignal): SecretsReaderOf =>
  ({ kind, vmid }) =>
    signedInReader(cluster, { path: `/vms/${vmid}`, privilege: secretsPrivilege[kind] }, { signal })

/** Saves the settings of each node once a day, and within the hour when it has gained or lost a guest. */
export function createSettingsSaver({ clock, log, clusters, nodeFiles }: Deps): SettingsSaver {
  const stop = new AbortController()
  const { signal } = stop
  const works = new WeakMap<Cluster, Work>()

  function workOf(cluster: Cluster): Work {
    return works.getOrInsertComputed(cluster, () => ({
      queue: new PQueue({ concurrency: 1 }),
      sinceMs: clock.monotonic(),
      requested: new Map(),
      boots: new Map(),
      retryAtMs: new Map(),
    }))
  }

  const readerOf = (cluster: Cluster, isPaced: () => boolean): Reader => ({
    async get(path, ...[args]) {
      // There is never that much room while a page or a board is open, so each call waits only once.
      if (isPaced() && cluster.room() < neededRoom) await clock.sleep(idleIntervalMs, signal)
      const api = cluster.reader()
      if (!api) throw new AppError('pve-away', 'The cluster is no longer read.')
      return readPath(api, path, args, { signal })
    },
  })

  const identify = async (cluster: Cluster, node: string) =>
    cluster.installations.identify(
      node,
      await readMarks(
        readerOf(cluster, () => false),
        node,
        cluster.record.token ?? '',
      ),
    )

  async function save(cluster: Cluster, poller: ClusterPoller, node: string): Promise<void> {
    const { installations } = cluster
    const work = workOf(cluster)
    try {
      const { id: installation } = await identify(cluster, node)
      await installations.update(node, { outdatedAt: undefined })
      const earlier = await installations.copies.newest(node, { installation })
      // Backups can only be listed while a user is signed in, which may be for the first time.
      if (work.requested.size > 0) await poller.readNow([{ round: 'newestBackups', withinMs: 3_600_000 }])
      // Without a first copy, a node has no recovery plan. It is read at full speed, like the initial scan.
      const pve = readerOf(cluster, () => earlier !== null && work.requested.size === 0)
      const { unreadSecrets, ...settings } = await readSettings(node, {
        pve,
        poller,
        earlier,
        secretsReaderOf: secretsReaderOf(cluster, signal),
        copiedFiles: () => readCopiedFiles(installations.copies, node, installation),
        nodeFiles: () => nodeFiles(cluster.record.id, node),
      })
      const savedAt = unixSeconds(clock)
      if (!clusters().includes(cluster)) return
      await installations.copies.add({ ...settings, installation, savedAt })
      const guests = settings.guests.map(({ vmid }) => vmid)
      await installations.update(node, {
        savedAt,
        guests,
        unreadSecrets,
        withoutReport: settings.withoutReport,
        failure: null,
      })
    } catch (error) {
      if (signal.aborted || !clusters().includes(cluster)) return
      const known = installations.of(node)
      const since = known?.failure?.since ?? unixSeconds(clock)
      work.retryAtMs.set(`save ${node}`, clock.monotonic() + retryDelayMs(ageMs(clock, since * 1000)))
      if (!known) throw error
      await installations.update(node, { failure: { since, reason: reasonOf(error), detail: errorMessageOf(error) } })
    }
  }

  function isSaveDue(cluster: Cluster, known: NodeInstallation | null, poller: ClusterPoller): boolean {
    const age = ageMs(clock, (known?.savedAt ?? 0) * 1000)
    if (!known || age >= (known.withoutReport ? reportRetryMs : dayMs)) return true
    // The report would hold up the user's next step, such as moving a disk to the new storage.
    if (known.outdatedAt !== undefined) return ageMs(clock, known.outdatedAt * 1000) >= settleMs
    if (age >= settleMs && known.unreadSecrets?.some(secretsReaderOf(cluster, signal))) return true
    if (age < hourMs) return false
    const present = [...poller.clusterState().guests.values()].filter(({ node }) => node === known.node)
    const saved = new Set(known.guests)
    return present.length !== saved.size || present.some(({ vmid }) => !saved.has(vmid))
  }

  const mayTry = ({ retryAtMs }: Work, key: string): boolean => clock.monotonic() >= (retryAtMs.get(key) ?? 0)
  const logFailure = (error: unknown) => log.info({ err: error }, 'the settings of a node were not read')

  /** Not in the queue: a node that has rejoined counts as reinstalled until then, and a save can take minutes. */
  async function identifyIfDue(cluster: Cluster, { name, startedAt }: NodeRow): Promise<void> {
    const work = workOf(cluster)
    const known = cluster.installations.of(name)
    // The time of the boot is derived from the uptime, and so varies by some seconds.
    const hasBooted = (startedAt ?? 0) > (work.boots.get(name) ?? known?.savedAt ?? 0) + 20
    if (!known || !(hasBooted || known.sightedAt !== null) || !mayTry(work, `identify ${name}`)) return
    work.retryAtMs.set(`identify ${name}`, clock.monotonic() + identifyRetryMs)
    await identify(cluster, name)
    work.boots.set(name, startedAt)
  }

  function mayBeSaved(cluster: Cluster, poller: ClusterPoller, { name, startedAt }: NodeRow): boolean {
    const work = workOf(cluster)
    const isSettled =
      clock.monotonic() - work.sinceMs >= startDelayMs && unixSeconds(clock) - (startedAt ?? 0) >= settleMs / 1000
    return isSettled && mayTry(work, `save ${name}`) && isSaveDue(cluster, cluster.installations.of(name), poller)
  }

  return {
    round() {
      for (const cluster of clusters()) {
        const poller = cluster.sharedPoller()
        const status = poller?.status()
        if (!poller || status?.connection.state !== 'connected') continue
        const { queue } = workOf(cluster)
        if (status.firstLook) continue
        const online = [...poller.clusterState().nodes.values()].filter((row) => reachOf(row).isMember)
        for (const row of online) identifyIfDue(cluster, row).catch(logFailure)
        const due = queue.pending === 0 && online.find((row) => mayBeSaved(cluster, poller, row))
        if (due) queue.add(() => save(cluster, poller, due.name)).catch(logFailure)
      }
    },
    async saveNow(cluster, node) {
      const poller = cluster.sharedPoller()
      if (!poller)
        throw new AppError('not-found', 'Settings are saved with a reading token, and this cluster has none.')
      const row = poller.clusterState().nodes.get(node)
      if (!row) throw new AppError('not-found', `There is no node "${node}".`)
      if (!reachOf(row).isMember) throw new AppError('pve-node-away', `${node} is not online.`)
      const { queue, requested } = workOf(cluster)
      const saving =
        requested.get(node) ??
        queue.add(() => poller.listsNow().then(() => save(cluster, poller, node))).finally(() => requested.delete(node))
      requested.set(node, saving)
      return saving
    },
    identifyNow: identify,
    async stop() {
      stop.abort()
      await Promise.all(clusters().map((cluster) => workOf(cluster).queue.onIdle()))
    },
  }
}

/** Most failures are a node that is away for a moment. One that lasts is tried less and less often, down to hourly. */
const retryDelayMs = (failingForMs: number): number => Math.min(hourMs, Math.max(2 * 60_000, failingForMs))
