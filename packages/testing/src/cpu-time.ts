import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'

type ProcessTimes = { pid: number; parent: number; ticks: number }

/** USER_HZ, the unit of times in /proc. */
const ticksPerSecond = 100

/** Returns null if the process has ended. Its time includes that of the children that it has waited for. */
function readProcess(pid: string): ProcessTimes | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1')
    // The name in parentheses may contain spaces.
    const fields = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ', 15)
      .map(Number)
    return { pid: Number(pid), parent: fields[1] ?? 0, ticks: fields.slice(11).reduce((sum, ticks) => sum + ticks) }
  } catch {
    return null
  }
}

function readProcesses(): ProcessTimes[] {
  for (let attempt = 1; ; attempt += 1) {
    const processes = readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map(readProcess)
    // A process that ended during the scan may have passed its time to a parent that was already read.
    if (!processes.includes(null) || attempt === 5) return processes.filter((times) => times !== null)
  }
}

/** The user and system time of this process and all its descendants. Null where there is no /proc. */
export function treeCpuSeconds(): number | null {
  if (process.platform !== 'linux') return null
  const processes = readProcesses()
  const tree = processes.filter(({ pid }) => pid === process.pid)
  for (const { pid } of tree) tree.push(...processes.filter(({ parent }) => parent === pid))
  return tree.reduce((sum, { ticks }) => sum + ticks, 0) / ticksPerSecond
}

const root = join(import.meta.dirname, '../../..')
/** The total is kept on the process, because component tests load this module anew for each file. */
const recorded = Symbol.for('steward.recorded-seconds')

/** Charges a test file with the CPU time since the last call, if `STEWARD_COST_LOG` names a file for it. */
export function recordCost(file: string): void {
  const log = process.env['STEWARD_COST_LOG']
  if (!log) return
  const seconds = treeCpuSeconds()
  if (seconds === null) return
  const recordedSeconds = Number(Reflect.get(process, recorded) ?? 0)
  const cost = { file: relative(root, resolve(root, file)), cpuSeconds: Math.max(0, seconds - recordedSeconds) }
  Reflect.set(process, recorded, seconds)
  appendFileSync(log, `${JSON.stringify(cost)}\n`)
}
