export type LiveTask = { upid: string; type: string; id: string; user: string; startedAt: number }
export type TaskEndNow = { outcome: 'ok' | 'warnings' | 'failed' | 'lost'; words: string; warnings: number }

export type TaskReader = {
  log(upid: string): Promise<readonly string[]>
  /** How a task has ended; null while it is running. */
  end(upid: string): Promise<TaskEndNow | null>
}
