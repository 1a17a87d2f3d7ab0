import type { TranslatableMessage } from '@steward/contracts'
import type { FileNow, GuestLocation, GuestNow, LiveTask, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { output, type OutputLookup } from '../text.ts'
import type { CopyPlan } from './readings.ts'

export const copyVmid = output('allocate', 'vmid')
export const copyMark = output('allocate', 'mark')

/** One test, with functions that read its copy. */
export type Test = {
  original: GuestNow
  backup: FileNow
  plan: CopyPlan
  known: OutputLookup
  location(): GuestLocation
  /** The guest under the recorded VMID, but only if it is in the test pool and has this run's mark. */
  findCopy(pve: PveReader): Promise<GuestNow | null>
}

/** A VM, or a container whose privileges the test has changed, may stop for reasons that are not in the backup. */
export const stoppedMessage = ({ original, plan }: Test): TranslatableMessage =>
  say(original.kind === 'lxc' && !plan.isAltered ? 'restore-test.does-not-boot' : 'restore-test.stopped')

/** A test leaves 10 % free, and a file system may reserve 5 % for root. */
const fullFrom = 0.94

/** On a storage that has filled up, a container's restore loses data without an error, and the copy does not boot. */
export async function storageProblem(
  { original, plan }: { original: Pick<GuestNow, 'node'>; plan: Pick<CopyPlan, 'storage'> },
  pve: { safety: Pick<PveReader['safety'], 'usage'> },
): Promise<TranslatableMessage | null> {
  const storage = plan.storage ?? ''
  const filled = (await pve.safety.usage(original.node))?.get(storage)?.filled ?? 0
  return filled >= fullFrom ? say('restore-test.storage-full', { storage }) : null
}

/**
 * Whether something else may have stopped the copy since its start: a user, a backup in stop mode, or a restart of the
 * node, after which PVE runs `startall`. A power loss can also take the start's task with it.
 */
export function wasInterrupted(vmid: number, tasks: readonly LiveTask[], bootedAt = 0): boolean {
  const own = tasks.filter(({ id }) => id === String(vmid))
  const starts = own.filter(({ type }) => /^(?:qm|vz)start$/.test(type))
  if (starts.length === 0) return true
  const startedAt = Math.max(...starts.map((task) => task.startedAt))
  const stopping = [
    ...own.filter(({ type }) => /(?:stop|shutdown|reboot|suspend|migrate|dump)$/.test(type)),
    ...tasks.filter(({ id, type }) => id === '' && /^(?:(?:start|stop|suspend|migrate)all|vzdump)$/.test(type)),
  ]
  return bootedAt > startedAt || stopping.some((task) => task.startedAt >= startedAt)
}

export async function whyStopped(test: Test, pve: PveReader): Promise<TranslatableMessage> {
  const { node, vmid } = test.location()
  const [tasks, uptime] = await Promise.all([pve.restoreTest.recentTasks(node), pve.node.uptime(node)])
  if (wasInterrupted(vmid, tasks, uptime === null ? 0 : pve.now() - uptime)) return say('restore-test.interrupted')
  return (await storageProblem(test, pve)) ?? stoppedMessage(test)
}
