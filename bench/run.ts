/**
 * Runs the benchmarks, and prints one JSON line per result. `--only NAME` runs the benchmark that measures NAME. Ratios
 * are measured within one run, because machines differ and are noisy. A missed bound is no failure: the reader compares
 * each value with it.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import { phases } from './phases.ts'
import type { Benchmark } from './result.ts'

async function runOnly(name: string): Promise<void> {
  const all = phases.flat(2)
  const chosen = all.filter(({ figures }) => figures.includes(name))
  if (chosen.length === 0) {
    console.error(`Unknown benchmark "${name}". Available: ${all.flatMap(({ figures }) => figures).join(', ')}`)
    process.exitCode = 1
  }
  for (const benchmark of chosen) for (const result of await benchmark.run()) console.log(JSON.stringify(result))
}

/** Each benchmark gets its own process, so that one that fails neither ends the run nor leaves a server behind. */
async function runInOrder(benchmarks: readonly Benchmark[]): Promise<void> {
  for (const { figures } of benchmarks) {
    const child = spawn(process.execPath, [import.meta.filename, '--only', ...figures.slice(0, 1)], {
      stdio: 'inherit',
    })
    killChildOnExit(child)
    await once(child, 'exit')
    if (child.exitCode === 0) continue
    console.error(`Not measured: ${figures.join(', ')}`)
    process.exitCode = 1
  }
}

/** If all servers start at once, a large simulator answers too late for Steward's time limits. */
const startGapMs = 30_000

const runPhase = (sequences: readonly (readonly Benchmark[])[]): Promise<void[]> =>
  Promise.all(sequences.map((sequence, index) => wait(index * startGapMs).then(() => runInOrder(sequence))))

// Otherwise Ctrl+C would only end the current benchmark.
process.once('SIGINT', () => process.exit(130))

if (process.argv.includes('--only')) await runOnly(process.argv[process.argv.indexOf('--only') + 1] ?? '')
else for (const sequences of phases) await runPhase(sequences)
process.exit()
