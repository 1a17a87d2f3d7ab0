import { failsWhole, type Sent, type ShellCommand } from '@steward/runbooks'
import { refusedStatus, timedOutStatuses } from './dispatcher.ts'
import type { SshEnd } from './ssh.ts'

/** `status`: the command's exit status; null if it was not run or not reported. */
export type ShellSent = Sent & { status: number | null }

/** Interprets a command's exit status. 0 means "done"; any other status means "not done" only where that is certain. */
export function judge(command: ShellCommand, { status, output, cut }: SshEnd): ShellSent {
  const said = output.slice(0, 2000)
  if (status === 0) return { kind: 'done', status, words: said }
  const words = said || `exit status ${status ?? '–'}`
  if (status === null || cut || timedOutStatuses.includes(status)) return { kind: 'doubt', words, status }
  const untouched = status === refusedStatus || /^steward-dispatch: /m.test(output) || failsWhole(command)
  return { kind: untouched ? 'refused' : 'doubt', words, status }
}
