import type { Knowledge } from '@steward/causes'

export type LiveTask = { upid: string; type: string; id: string; user: string; startedAt: number }
export type TaskEndNow = { outcome: 'ok' | 'warnings' | 'failed' | 'lost'; words: string; warnings: number }

export type TaskReader = {
  /** Of a long log, the beginning and the end. */
  log(upid: string): Promise<readonly string[]>
  /** What Steward knows about the task's guest and node. */
  knowledge?(upid: string, log: readonly string[]): Knowledge
  /** How a task has ended; null while it is running. */
  end(upid: string): Promise<TaskEndNow | null>
}
