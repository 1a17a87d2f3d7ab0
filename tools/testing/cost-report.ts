import { existsSync, readFileSync } from 'node:fs'
import { treeCpuSeconds } from '@steward/testing/cpu-time'

export type Cost = { name: string; seconds: number; cpuSeconds: number }
type FileCost = { file: string; cpuSeconds: number }

/**
 * Returns a function for the CPU seconds of this process and all that it has started; NaN where they cannot be read. A
 * process that outlives its parent takes its time out of the tree, so the increases are added up.
 */
export function startCpuMeter(read: () => number | null = treeCpuSeconds): () => number {
  let total = 0
  let last = 0
  function sample(): number {
    const seconds = read() ?? Number.NaN
    total += Math.max(0, seconds - last)
    last = seconds
    return total
  }
  setInterval(sample, 1000).unref()
  return sample
}

export const readFileCosts = (log: string): FileCost[] =>
  (existsSync(log) ? readFileSync(log, 'utf8') : '')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))

const column = (seconds: number): string => (Number.isNaN(seconds) ? 'unknown' : seconds.toFixed(0)).padStart(9)

export function formatReport(stages: readonly Cost[], files: readonly FileCost[]): string {
  const byFile = new Map<string, number>()
  for (const { file, cpuSeconds } of files) byFile.set(file, (byFile.get(file) ?? 0) + cpuSeconds)
  const top = [...byFile].toSorted((a, b) => b[1] - a[1]).slice(0, 10)
  const lines = [
    '    CPU s  seconds  stage',
    ...stages.map(({ name, seconds, cpuSeconds }) => `${column(cpuSeconds)}${column(seconds)}  ${name}`),
  ]
  if (top.length > 0)
    lines.push('', '    CPU s  most expensive files', ...top.map(([file, cpu]) => `${column(cpu)}  ${file}`))
  return lines.join('\n')
}
