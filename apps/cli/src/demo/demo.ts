import type { ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { writeDispatcherFile } from '@steward/bff/dispatcher-file'
import { programPaths } from '../programs.ts'
import { writeDemoBoards } from './board.ts'
import { createChildProcessGroup, exitWithParentArgs } from './child-processes.ts'
import { writeDemoHistory } from './history.ts'
import { confirmDemoWebPages } from './web-pages.ts'

/**
 * Runs a simulated home lab and a Steward connected to it. Both exit together, and the data directory is temporary. The
 * arguments go to the simulator.
 */
export async function runDemo(args: readonly string[]): Promise<void> {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-demo-'))
  const children = createChildProcessGroup(() => rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 }))
  // When a package script started the demo and that script is gone, the user can no longer stop the demo, so it must
  // exit.
  if (process.env['npm_lifecycle_event'] !== undefined) await import('./end-with-parent.ts')

  const start = (script: string, options: readonly string[], env: Record<string, string>): ChildProcess =>
    children.start(process.execPath, [...exitWithParentArgs, script, ...options], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
  const simulator = start(
    programPaths.simulator,
    ['--dispatcher', writeDispatcherFile(dataDir), '--with-past', ...args],
    {},
  )
  const { control } = await readyLine(simulator)
  await writeDemoHistory(dataDir)
  await confirmDemoWebPages(dataDir)
  await writeDemoBoards(dataDir)
  const steward = start(programPaths.server, [], {
    STEWARD_DATA_DIR: dataDir,
    STEWARD_DEMO_CONTROL_URL: control,
    // Its place in the simulated network.
    STEWARD_SOURCE_ADDRESS: '192.168.1.20',
    STEWARD_LOG_LEVEL: process.env['STEWARD_LOG_LEVEL'] ?? 'warn',
  })
  steward.stdout?.on('data', (chunk: Buffer) => {
    process.stdout.write(chunk)
    if (chunk.includes('Steward is at'))
      console.log(
        '  This is a demo: everything in it is simulated. The sign-in page lists the accounts.\n  Press Ctrl-C to stop it.\n',
      )
  })
}

/** The simulator prints its address as one line of JSON. */
async function readyLine(child: ChildProcess): Promise<{ control: string }> {
  if (!child.stdout) throw new Error('the simulator has no output')
  for await (const line of createInterface({ input: child.stdout })) {
    const ready: unknown = JSON.parse(line)
    if (typeof ready === 'object' && ready !== null && 'control' in ready && typeof ready.control === 'string')
      return { control: ready.control }
  }
  // The simulator has exited and printed why, which also stops the demo.
  return new Promise(() => {})
}
