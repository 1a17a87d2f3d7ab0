import { isAtomicCommand, type WriteResult, type ShellCommand } from '@steward/runbooks'
import { refusedExitStatus, timeoutExitStatuses } from './dispatcher.ts'
import type { SshResult } from './ssh.ts'

/** `status`: the command's exit status; null if it was not run or not reported. */
export type ShellOutcome = WriteResult & { status: number | null }

/** Interprets a command's exit status. 0 means "done"; any other status means "not done" only where that is certain. */
export function interpretExitStatus(command: ShellCommand, { status, output, cut }: SshResult): ShellOutcome {
  // A report of the guest script has unmasked log lines, and everyone who sees the guest may read a run.
  const said = output.replace(/^@steward .*/ms, '').slice(0, 2000)
  if (status === 0) return { kind: 'done', status, words: said }
  const words = said || `exit status ${status ?? '–'}`
  if (status === null || cut || timeoutExitStatuses.includes(status)) return { kind: 'doubt', words, status }
  const untouched = status === refusedExitStatus || /^steward-dispatch: /m.test(output) || isAtomicCommand(command)
  return { kind: untouched ? 'refused' : 'doubt', words, status }
}
