import { readFileSync } from 'node:fs'

/** The highest resident memory since the start of the process. */
export const peakMib = (pid: number): number => statusMib(pid, 'VmHWM')
export const residentMib = (pid: number): number => statusMib(pid, 'VmRSS')

function statusMib(pid: number, field: string): number {
  const found = new RegExp(`^${field}:\\s+(\\d+) kB$`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'utf8'))
  return Number(found?.[1] ?? 0) / 1024
}

/** Linux counts CPU time in hundredths of a second on every processor (`man 5 proc_pid_stat`). */
const ticksPerSec = 100

/** The user and system CPU time that a process has used since it started, in seconds. */
export function cpuSecondsUsed(pid: number): number {
  const text = readFileSync(`/proc/${pid}/stat`, 'utf8')
  // The program's name is in parentheses, and may itself contain spaces and parentheses.
  const fields = text.slice(text.lastIndexOf(') ') + 2).split(' ')
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSec
}
