import { randomBytes } from 'node:crypto'
import { PveError } from '@steward/pve-client'
import { emptyBridgePath, isTestVmid, type GuestLocation, type RestoreTestReader } from '@steward/runbooks'
import type { ReaderContext } from '../../changes/runs/reader/reader-context.ts'
import { readRecentTasks } from '../../changes/runs/reader/tasks.ts'
import { ConsoleFailed } from './console-stream.ts'
import { listProcesses } from './processes.ts'
import { takeScreenshot } from './screenshot.ts'

export function restoreTestReader(
  { api }: ReaderContext,
  save: (mark: string, png: Buffer) => Promise<void>,
): RestoreTestReader {
  /** A console that cannot be used leaves the copy uninspected; it does not stop the test. */
  async function throughConsole<Result>({ vmid }: GuestLocation, use: () => Promise<Result>) {
    if (!isTestVmid(vmid)) throw new TypeError(`guest ${vmid} is not the copy of a restore test`)
    try {
      return await use()
    } catch (error) {
      const isRefused = error instanceof PveError && ['failed', 'forbidden', 'bad-request'].includes(error.kind)
      if (isRefused || error instanceof ConsoleFailed) return null
      throw error
    }
  }

  return {
    async backupActivity() {
      const [tasks, jobs] = await Promise.all([api().call('clusterTasks', {}), api().call('clusterBackup', {})])
      const starts = jobs.data.flatMap((job) => (job.enabled === 0 ? [] : (job['next-run'] ?? [])))
      return {
        isRunning: tasks.data.some(({ type, endtime }) => type === 'vzdump' && endtime === undefined),
        nextAt: starts.length > 0 ? Math.min(...starts) : null,
      }
    },
    async mayUseEmptyBridge() {
      const { data } = await api().call('accessPermissions', { path: emptyBridgePath })
      return 'SDN.Use' in (data[emptyBridgePath] ?? {})
    },
    recentTasks: async (node) => readRecentTasks(api(), node),
    processes: (copy) => throughConsole(copy, () => listProcesses(api(), copy)),
    async saveScreenshot(copy, mark) {
      const png = await throughConsole(copy, () => takeScreenshot(api(), copy))
      if (png) await save(mark, png)
      return png !== null
    },
    randomId: () => randomBytes(6).toString('hex'),
  }
}
