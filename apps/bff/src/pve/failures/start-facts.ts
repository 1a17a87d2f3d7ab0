import type { SettingsVersion, TaskRow } from '@steward/contracts'
import { isStartTask, type StartFacts } from '@steward/diagnostics'
import { type ConfigValues, isDiskKey, isStartSetting, parseDisks } from '@steward/pve-format'
import { readPathExistence } from '@steward/runbooks'
import type { RoundContext } from '../readers/scheduler/round.ts'
import { readGpuDevices } from './gpu-devices.ts'

const maxVolumes = 4
const recentSec = 7 * 86_400

/** Looks up what the log of a failed start does not say. */
export async function readStartFacts(task: TaskRow, context: RoundContext): Promise<StartFacts> {
  const { node, subject: vmid } = task
  const { gathered, failureSources: sources } = context
  const config = gathered.inputs.guestConfigs.read.get(vmid)?.value.values ?? {}
  const paths = sources ? await readPathExistence(config, [], sources.shell(node)) : {}
  return {
    exists: { ...paths, ...(await readExistingVolumes(config, node, context)) },
    gpuDevices: await readGpuDevices(task, context),
    readAt: context.nowSec(),
    changedSettings: await readEarlierSettings(task, context),
  }
}

export const readEarlierSettings = async (
  task: TaskRow,
  { failureSources, clusterState }: RoundContext,
): Promise<Record<string, string | null>> =>
  earlierSettings((await failureSources?.versions(task.subject)) ?? [], task, clusterState.tasks.values())

/** An error does not prove that a volume is missing, and the task's log says so anyway. */
async function readExistingVolumes(
  config: ConfigValues,
  node: string,
  context: RoundContext,
): Promise<Record<string, boolean>> {
  const { api, signal, clusterState } = context
  const found: Record<string, boolean> = {}
  const disks = parseDisks(config).filter(({ role }) => role !== 'unused' && role !== 'cloudinit')
  for (const { storage, volume } of disks.slice(0, maxVolumes)) {
    if (storage === null || clusterState.storages.get(`${node}/${storage}`)?.fault !== null) continue
    // A read-only token may not see the disks of guests.
    const reply = await (context.backupViewerOf(storage) ?? api)
      .call('storageVolume', { node, storage, volume }, { signal, timeoutMs: 5000 })
      .catch(() => null)
    if (reply) found[volume] = true
  }
  return found
}

/** The values before the changes since the last good start. Disks may have moved, and root executes the other two. */
export function earlierSettings(
  versions: readonly Pick<SettingsVersion, 'after' | 'at' | 'changes'>[],
  failed: Pick<TaskRow, 'subject' | 'startedAt'>,
  tasks: Iterable<TaskRow>,
): Record<string, string | null> {
  const starts = [...tasks].filter(
    ({ type, subject, state }) =>
      subject === failed.subject && isStartTask(type) && (state === 'ok' || state === 'warnings'),
  )
  const since = Math.max(failed.startedAt - recentSec, ...starts.map(({ startedAt }) => startedAt))
  return Object.fromEntries(
    versions
      .filter(({ after }) => after >= since && after <= failed.startedAt)
      .flatMap(({ changes }) => changes)
      .filter(
        ({ key, from }) =>
          isStartSetting(key) && !isDiskKey(key) && (from === null || !/^(?:args|hookscript)$/.test(key)),
      )
      .map(({ key, from }) => [key, from]),
  )
}
