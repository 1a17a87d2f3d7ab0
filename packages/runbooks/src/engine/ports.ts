import type { PausedFor, TranslatableMessage } from '@steward/contracts'
import type { Act, CallTarget } from '../acts.ts'
import type { PveReader, TaskEndNow } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import type { WriteIntent, RunRecord } from './record.ts'

/** The result of a write. */
export type WriteResult =
  | { kind: 'task'; upid: string }
  /** The write is done. `words` is the output of a shell command. */
  | { kind: 'done'; words?: string }
  /** PVE (or the shell) refused: certainly not done. */
  | { kind: 'refused'; words: string }
  /** No response arrived, so the write may or may not have been done (docs/dev/pve-behaviour.md §1.6). */
  | { kind: 'doubt'; words: string }
  /** Only the user can do the write, with the command that the plan shows. */
  | { kind: 'by-hand' }

/** Thrown when the user's ticket has expired: the run waits for the next sign-in. */
export class TicketExpired extends Error {
  override readonly name = 'TicketExpired'
}

/** Thrown when another run has replaced this one: it has already ended, and must do nothing more. */
export class RunReplaced extends Error {
  override readonly name = 'Overtaken'
}

/** Whether the error means that the request was never sent. */
export const wasNeverSent = (error: unknown): boolean =>
  error instanceof PveUnreachable ||
  error instanceof TicketExpired ||
  error instanceof ReadRefused ||
  error instanceof RunReplaced

/** Whether PVE rejected a write because the file has changed since its digest was read. */
export const isOutdatedDigest = (words: string): boolean => /file changed? by other user/.test(words)

/** How long it may take until the task of a lost request appears in its node's list. */
export const taskAppearsMs = 3000

export type LogLine = { step: string | null; kind: 'state' | 'call' | 'answer' | 'task' | 'person'; text: string }

/** Everything that one run can read, send and save. */
export type EnginePorts = {
  /** The reader for plans and checks. In a batch, its data may be a few seconds old. */
  pve: PveReader
  /** The reader for verification, which always returns the current state. */
  proof: PveReader
  /** Checks share their reads until the next save, write or wait. This ends that sooner. */
  forgetReads?: () => void
  /** The current time in Unix seconds. */
  now(): number
  /** Seconds on a clock that never jumps, for timeouts. */
  monotonic(): number
  sleep(ms: number): Promise<void>
  /** Resolves once the run is on disk, so that a crash right afterwards loses nothing. */
  save(run: RunRecord): Promise<void>
  note(run: RunRecord, line: LogLine): Promise<void>
  /** Runs the work once no other run in this cluster is in its turn. */
  inTurn<Result>(work: () => Promise<Result>): Promise<Result>
  /**
   * Why the act must not be sent: the VMID that it names has passed to another guest since the run last saw it. The
   * first call for a guest notes its identity.
   */
  replacedGuest(run: RunRecord, act: Act): Promise<TranslatableMessage | null>
  /** Notes the identity again after a write that may have changed it, or has created the guest. */
  noteWrittenGuest(run: RunRecord, act: Act): Promise<void>
  /** Called right before each write. Returns what the run has to wait for, or null if the write may be sent. */
  gate(run: RunRecord, act: Act): PausedFor | null
  /**
   * Sends a write. `PveUnreachable`, `TicketExpired` and `ReadRefused` mean that nothing was sent; a request without a response
   * is a `doubt`.
   */
  send(run: RunRecord, act: Act): Promise<WriteResult>
  /** Finds the task that the intent would have started, running or ended; null if there is none. The `known` tasks belong to other writes. */
  findTask(intent: WriteIntent, known: readonly string[]): Promise<string | null>
  waitTask(upid: string, cancelled: () => boolean, at: CallTarget | null): Promise<TaskEndNow | 'cancelled'>
}
