import type { Failure } from '../define-cause.ts'
import { type LogLine, readLog } from './read-log.ts'

const success = /^(?:TASK )?(?:OK|WARNINGS: \d+)$/

// In a shell or a mail, a task has no line with its status.
const goodEnd = /^(?:TASK (?:OK|WARNINGS: \d+)$|(?:migration|Backup job) finished successfully)/
const badEnd =
  /^(?:migration (?:aborted|problems)|(?:migration|Backup job) finished with|Backup (?:job|of VM \d+) failed)/

/** A pasted text may hold several tasks. Lines of the journal belong to none of them. */
function withoutSuccessfulTasks(lines: readonly LogLine[]): LogLine[] {
  let isSuccessful = false
  return lines
    .toReversed()
    .filter(({ text, program, isTaskError }) => {
      if (goodEnd.test(text)) isSuccessful = true
      else if (isTaskError || badEnd.test(text)) isSuccessful = false
      return !isSuccessful || program !== null
    })
    .toReversed()
}

type Part = { vmid: number | null; lines: LogLine[]; isSuccessful: boolean }

/** Splits the log of a backup job into one part for each guest, and a last one for the job itself. */
function splitByGuest(lines: readonly LogLine[]): Part[] {
  const job: Part = { vmid: null, lines: [], isSuccessful: false }
  const guests: Part[] = []
  let current = job
  for (const line of lines) {
    const [, verb, vmid] = /^(Starting |Finished )?Backup of VM (\d+) /.exec(line.text) ?? []
    if (vmid !== undefined && (verb === 'Starting ' || current.vmid !== Number(vmid))) {
      // An excerpt may begin in the middle of a guest's part.
      const isCut = verb !== 'Starting ' && guests.length === 0
      current = { vmid: Number(vmid), lines: isCut ? job.lines.splice(0) : [], isSuccessful: false }
      guests.push(current)
    }
    const owner = line.program === 'kernel' ? job : current
    owner.lines.push(line)
    if (verb === 'Finished ') current.isSuccessful = true
    if (verb === 'Finished ' || line.text.startsWith('Failed at ')) current = job
  }
  if (guests.length > 0) job.lines = job.lines.filter(({ text }) => text !== 'job errors')
  return [...guests, job]
}

/** The parts of a log that have failed independently of each other; with `vmid`, only what concerns that guest. */
export function failedParts({ log, status }: Failure, vmid?: number): LogLine[][] {
  if (success.test(status ?? '')) return []
  const isInLog = log.at(-1)?.endsWith(status ?? '') === true
  const parts = splitByGuest(withoutSuccessfulTasks(readLog(status && !isInLog ? [...log, status] : log)))
  const own = parts.filter((part) => part.vmid === vmid)
  const selected = own.length > 0 ? own : parts.filter((part) => vmid === undefined || part.vmid === null)
  return selected.filter(({ isSuccessful }) => !isSuccessful).map(({ lines }) => lines)
}
