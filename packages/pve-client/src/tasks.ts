import { setTimeout as delay } from 'node:timers/promises'
import type { PveApi } from './api.ts'
import { PveError } from './errors.ts'
import { parseUpid } from '@steward/pve-format'

export type TaskResult = {
  /** `lost`: PVE does not know the result, because the worker was killed or its node failed. */
  outcome: 'ok' | 'warnings' | 'failed' | 'lost'
  /** PVE's exit status: OK, WARNINGS: n, or the error message. */
  exitStatus: string
  /** Number of warnings, 0 if there are none. */
  warnings: number
}

/** Classifies the exit status of a finished task (PVE::API2::Tasks; docs/dev/pve-behaviour.md §4). */
export function parseTaskResult(exitStatus: string): TaskResult {
  const warnings = Number(/^WARNINGS: (\d+)$/.exec(exitStatus)?.[1] ?? 0)
  if (exitStatus === 'OK') return { outcome: 'ok', exitStatus, warnings: 0 }
  if (/^WARNINGS: \d+$/.test(exitStatus)) return { outcome: 'warnings', exitStatus, warnings }
  const lost = exitStatus === 'unexpected status' || exitStatus.startsWith('unable to get last line from task log')
  return { outcome: lost ? 'lost' : 'failed', exitStatus, warnings: 0 }
}

export type WaitOptions = {
  signal?: AbortSignal
  /** The polling interval; 1000 by default. */
  intervalMs?: number
  /** How long temporary failures (node not reachable) are tolerated; 60000 by default. */
  patienceMs?: number
  now?: () => number
  sleep?: (ms: number, signal?: AbortSignal) => Promise<unknown>
  /** Called for each new log line. Setting it costs one more request per poll. */
  onLog?: (line: { n: number; t: string }) => void
}

const defaultSleep = (ms: number, signal?: AbortSignal): Promise<unknown> => delay(ms, undefined, signal && { signal })

/**
 * Polls a task's node until the task ends. That only means that the worker has exited: for guests under HA, the actual
 * work follows as a separate task.
 *
 * @throws PveError: of kind aborted, of any permanent kind, or the last temporary one after `patienceMs`.
 */
export async function waitForTask(api: PveApi, upid: string, options: WaitOptions = {}): Promise<TaskResult> {
  const { signal, intervalMs = 1_000, patienceMs = 60_000, sleep = defaultSleep, onLog } = options
  const now = options.now ?? (() => performance.now())
  const node = parseUpid(upid)?.node
  if (node === undefined) throw waitError('bad-request', 'this is not the id of a task')
  let lastSeen = now()
  let line = 0

  const readLog = async (): Promise<void> => {
    for (;;) {
      const { data, total = 0 } = await api.call('taskLog', { node, upid, start: line, limit: 500 }, { signal })
      // PVE shows an empty log as one artificial line, which the first real line replaces.
      if (line === 0 && data.length === 1 && data[0]?.t === 'no content') return
      for (const { n, t } of data) {
        if (n <= line) continue
        line = n
        onLog?.({ n, t })
      }
      if (data.length === 0 || line >= total) return
    }
  }

  for (;;) {
    if (signal?.aborted) throw waitError('aborted', 'the wait was aborted')
    try {
      const { data } = await api.call('taskStatus', { node, upid }, { signal })
      lastSeen = now()
      // Read the log after the status, because the last lines are written before the task counts as stopped.
      if (onLog) await readLog()
      if (data.status === 'stopped') return parseTaskResult(data.exitstatus ?? 'unexpected status')
    } catch (failure) {
      const passing = failure instanceof PveError && failure.retryable
      if (!passing || now() - lastSeen >= patienceMs) throw failure
    }
    await sleep(intervalMs, signal).catch((failure: unknown) => {
      if (!signal?.aborted) throw failure
    })
  }
}

const waitError = (kind: 'aborted' | 'bad-request', reason: string): PveError =>
  new PveError({ kind, reason, call: 'waitForTask', path: '' })
