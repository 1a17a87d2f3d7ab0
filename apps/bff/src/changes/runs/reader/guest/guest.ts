import { buildClusterState } from '@steward/cluster-state'
import { vcpusOf } from '@steward/diagnostics'
import { isTestVmid, type GuestNow, type GuestReader, type SnapshotNow } from '@steward/runbooks'
import { readStuckDiagnosis, type StuckView } from '../../../../health/problems/stuck.ts'
import type { backupReads } from '../backups.ts'
import { disksOfConfig, markDuplicateName, readConfiguredGuest, readReplicas } from '../offline-nodes.ts'
import { nullIfCallFails, type ReaderContext, type ReaderDeps } from '../reader-context.ts'
import type { ShellReads } from '../shell-reads.ts'
import { readActiveTasks, readLastTask } from '../tasks.ts'
import { agentReads } from './guest-agent.ts'
import { readConfig, stringifyConfigValues } from './guest-config.ts'
import { attachmentReads } from './attachments.ts'
import { insideReads } from './guest-inside.ts'
import { findGuest, guestStatusReader } from './guest-status.ts'
import { readLockFile } from './lock-file.ts'
import { readMigration } from './migration.ts'
import type { StartReads } from './start-reads.ts'
import type { VmidReads } from './vmids.ts'

type Sources = {
  onGuest: (guest: GuestNow) => void
  onConfig: ReaderDeps['onConfig']
  backups: ReturnType<typeof backupReads>
  shell: ShellReads
  starts: StartReads
  vmids: VmidReads
}

export function guestReader(
  context: ReaderContext,
  { onGuest, onConfig, backups, shell, starts, vmids }: Sources,
): GuestReader {
  const { api, clock, cluster, clusterView, shared, user, fetchData } = context
  return {
    ...snapshotReads(context),
    ...agentReads(context),
    ...insideReads(context, shell),
    ...attachmentReads(context, shell),
    atNextStart: starts.atNextStart,
    lxcValues: starts.lxcValues,
    runningBeside: starts.runningBeside,
    async find(vmid) {
      const found = await (shared?.guest?.(vmid) ?? findGuest(context, guestStatusReader(context, onGuest), vmid))
      return markDuplicateName(clusterView(), found)
    },
    ownerOf: async (vmid, options) => vmids.ownerOf(vmid, options),
    config: async (guest) => readConfig(api(), guest, onConfig),
    disks: async (guest) => disksOfConfig((await readConfig(api(), guest)).values),
    configured: async (vmid) => readConfiguredGuest(api(), clusterView(), vmid),
    vcpus: async (vmid) => {
      const read = clusterView().poller.gathered().inputs.guestConfigs.read.get(String(vmid))
      return read ? vcpusOf(read.value) : null
    },
    async pool(vmid) {
      const data = await fetchData('clusterResources', { type: 'vm' })
      return data.find((row) => row.vmid === vmid)?.pool ?? null
    },
    lastBackup: async (vmid, node) => backups.newestOf(vmid, node),
    async tasks({ node, vmid }) {
      const tasks = shared ? await shared.runningTasks() : await readActiveTasks(api(), node)
      return tasks.filter((task) => task.id === String(vmid))
    },
    lastTask: async ({ node, vmid }) => readLastTask(api(), { node, vmid }),
    lockFile: (guest) => readLockFile(context, shell, guest),
    async stuck(vmid) {
      if (!isTestVmid(vmid)) await waitUntilPolled(context, String(vmid))
      const permissions = cluster.userAccess.get(user)?.permissions ?? {}
      const stuck = await readStuckDiagnosis({
        clusterView: isTestVmid(vmid) ? await viewWithCopy(context, vmid) : clusterView(),
        api: context.uncachedApi(),
        permissions,
        vmid: String(vmid),
        clock,
      })
      return { verdict: stuck.verdict, params: stuck.params, missing: stuck.missing }
    },
    migration: async (guest, target) => readMigration(api(), guest, target),
    replicatedTo: async ({ node, vmid }) =>
      (await fetchData('nodeReplication', { node, guest: vmid })).flatMap((job) =>
        job.guest === vmid && job.target !== undefined ? [job.target] : [],
      ),
    async replication({ node, vmid }) {
      const jobs = await fetchData('nodeReplication', { node, guest: vmid }).catch(nullIfCallFails)
      return (jobs ?? []).flatMap(({ id, guest, target, disable, last_sync: syncedAt = null }) =>
        guest === vmid && target !== undefined && !disable ? [{ id, target, syncedAt }] : [],
      )
    },
    replicas: async (vmid) => (await readReplicas(api(), clusterView())).get(vmid) ?? [],
  }
}

const snapshotReads = ({
  fetchData,
}: ReaderContext): Pick<GuestReader, 'snapshots' | 'snapshotConfig' | 'canSnapshot'> => ({
  async snapshots({ kind, node, vmid }) {
    const data = await fetchData(kind === 'qemu' ? 'qemuSnapshots' : 'lxcSnapshots', { node, vmid })
    return data
      .filter((row) => row.name !== 'current')
      .map((row): SnapshotNow => ({
        name: row.name,
        parent: row.parent ?? null,
        takenAt: row.snaptime ?? null,
        memory: row.vmstate === 1,
        state: row.snapstate ?? null,
        ...(row.description && { description: row.description }),
      }))
  },
  snapshotConfig: async ({ kind, node, vmid }, snapshot) =>
    stringifyConfigValues(await fetchData(kind === 'qemu' ? 'qemuConfig' : 'lxcConfig', { node, vmid, snapshot })),
  async canSnapshot({ kind, node, vmid }) {
    const call = kind === 'qemu' ? 'qemuFeature' : 'lxcFeature'
    return (await fetchData(call, { node, vmid, feature: 'snapshot' })).hasFeature === 1
  },
})

/** Longer than the interval at which guests are polled while a client is asking. */
const pollWaitMs = 20_000

/** A plan finds a new guest in PVE before the poller does, but the diagnosis needs the poller's row. */
async function waitUntilPolled({ clock, clusterView }: ReaderContext, vmid: string): Promise<void> {
  const isPolled = () => clusterView().poller.clusterState().guests.has(vmid)
  const deadline = clock.monotonic() + pollWaitMs
  while (!isPolled() && clock.monotonic() < deadline) await clock.sleep(250)
}

/** The poller never lists the copy of a restore test, but one that was left behind may have a lock to explain. */
async function viewWithCopy({ api, clusterView }: ReaderContext, vmid: number): Promise<StuckView> {
  const { poller } = clusterView()
  const copies = (await api().call('clusterResources', { type: 'vm' })).data.filter((row) => row.vmid === vmid)
  const readings = poller.readings()
  const resources = [...(readings.resources ?? []).filter((row) => row.vmid !== vmid), ...copies]
  const { guests } = buildClusterState({ ...readings, resources }, poller.clusterState())
  const state = { ...poller.clusterState(), guests }
  return { ...clusterView(), poller: { clusterState: () => state, readings: () => readings } }
}
