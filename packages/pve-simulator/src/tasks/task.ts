import type { Flock, FlockMode } from './flock.ts'
import type { UpidParts } from './upid.ts'

/** Thrown inside a task that a signal has stopped. After SIGTERM the task cleans up; after SIGKILL it does not. */
export class TaskInterrupt extends Error {}

export interface Task extends UpidParts {
  readonly upid: string
  readonly log: string[]
  endtime: number | undefined
  status: string | undefined
  /** The worker process, until the task ends or its node loses power. */
  worker: TaskWorker | undefined
  /** The error after an interrupt. */
  interruptText: string
  /** Whether the task died with its node. It has no end time until the node boots. */
  orphaned: boolean
}

/**
 * The operations available to a task's body. Everything that takes time must use them, so that it can be interrupted.
 */
export interface TaskWorker {
  readonly task: Task
  log(line: string): void
  warn(line: string): void
  sleep(seconds: number): Promise<void>
  /** True as soon as the condition holds, false after the timeout. Checks once a second, as PVE does. */
  until(holds: () => boolean, seconds: number): Promise<boolean>
  /** Waits for a lock, or throws PVE's error. The lock is released when the task ends. */
  lock(flock: Flock, file: string, seconds?: number, mode?: FlockMode): Promise<void>
  unlock(flock: Flock): void
  /** Never returns unless interrupted. */
  forever(): Promise<never>
}

export type TaskBody = (worker: TaskWorker) => Promise<void>

export interface TaskRequest {
  readonly node: string
  readonly type: string
  readonly id: string
  readonly authid: string
  readonly interruptText?: string
}
