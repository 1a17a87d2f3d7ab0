import type { PveReader, TaskEndNow } from '../pve-reader.ts'
import { ReadRefused } from './ports.ts'

/** Final messages of PVE tasks that give no reason. The reason is then in the log lines before them. */
const saysNothing =
  /^(migration (aborted|problems)|start failed: QEMU exited with code \d+|job errors|command '.*' failed: exit code \d+|.*can't migrate VM - check log)$/

const causeOfStart =
  /^(no physical interface|vlan aware|can't |cannot |unable to |(?:kvm|qemu-system-\w+): (?!.*(?:network script|warning:)))/i

const stamp = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d /
const heading = /^(?:ERROR: )?(?:migration aborted \(duration [\d:]+\): )?/

/** The line of a failed task's log that gives the reason, or the task's final message if that gives it. */
export function failureReasonInLog(log: readonly string[], words: string): string {
  if (!saysNothing.test(words)) return words
  const lines = log.map((line) => line.replace(stamp, '').trim()).filter((line) => !line.startsWith('TASK ERROR'))
  const plain = (line: string) => line.replace(heading, '')
  const tells = (line: string) => plain(line) !== '' && !saysNothing.test(plain(line))
  const found =
    lines.find((line) => line.startsWith("can't migrate ")) ??
    lines.findLast((line) => line.startsWith('ERROR: ') && tells(line)) ??
    // The findings of PVE's own script come before QEMU's complaint that the script failed.
    (words.startsWith('start failed') ? lines.find((line) => causeOfStart.test(line)) : undefined) ??
    // HA's own commands print the reason without a prefix, in the last line before the task's end.
    (words.startsWith('command ') ? lines.findLast(tells) : undefined)
  return found === undefined ? words : plain(found)
}

/**
 * Reads the reason for a task's failure from its log. Without permission for the log, returns the task's final message.
 */
export async function readFailureReason(pve: PveReader, upid: string | null, { words }: TaskEndNow): Promise<string> {
  if (upid === null || !saysNothing.test(words)) return words
  try {
    return failureReasonInLog(await pve.task.log(upid), words)
  } catch (error) {
    if (error instanceof ReadRefused) return words
    throw error
  }
}
