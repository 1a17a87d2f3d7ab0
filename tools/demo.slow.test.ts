import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { bundledProgram } from '@steward/testing/bundled-program'
import { killChildOnExit } from '@steward/testing/end-with-parent'

const fromSources = async () => [join(import.meta.dirname, 'demo.ts')]
const fromBundle = async () => [await bundledProgram('steward'), 'demo']

/** The IDs of all descendants of a process. */
function below(pid: number): number[] {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((row) => row.trim().split(/\s+/).map(Number))
  const own = rows.flatMap(([child, parent]) => (child !== undefined && parent === pid ? [child] : []))
  return own.flatMap((child) => [child, ...below(child)])
}

const isThere = (pid: number) => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Starts the demo as a package script does, under a parent process that waits for it. */
async function startDemo(command = fromBundle) {
  const temporary = mkdtempSync(join(tmpdir(), 'steward-demo-test-'))
  const starter = `require('node:child_process').spawn(process.execPath, ${JSON.stringify(await command())}, { stdio: 'inherit' })`
  const env = { ...process.env, TMPDIR: temporary, STEWARD_PORT: '0', npm_lifecycle_event: 'demo' }
  const parent = spawn(process.execPath, ['-e', starter], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  killChildOnExit(parent)
  await new Promise<void>((ready) =>
    parent.stdout.on('data', (chunk: Buffer) => chunk.includes('Steward is at') && ready()),
  )
  const [demo = 0, ...children] = below(parent.pid ?? 0)
  expect(children).toHaveLength(2)
  return { parent: parent.pid ?? 0, demo, children, temporary }
}

const gone = (pids: readonly number[]) =>
  expect.poll(() => pids.filter(isThere), { timeout: 30_000, interval: 100 }).toEqual([])

test.each([
  ['SIGINT', fromSources],
  ['SIGTERM', fromBundle],
] as const)(
  '%s ends the demo with its server and its simulator, also when one of them hears nothing',
  async (signal, command) => {
    const { demo, children, temporary } = await startDemo(command)
    const [first = 0] = children
    process.kill(first, 'SIGSTOP')
    process.kill(demo, signal)
    await gone([demo, ...children])
    expect(existsSync(temporary) && readdirSync(temporary).filter((name) => name.startsWith('steward-demo-'))).toEqual(
      [],
    )
  },
)

test('killing the demo’s parent process stops everything', async () => {
  const { parent, demo, children } = await startDemo()
  process.kill(parent, 'SIGKILL')
  await gone([demo, ...children])
})

test('when the demo itself is killed, its server and its simulator end', async () => {
  const { demo, children } = await startDemo()
  process.kill(demo, 'SIGKILL')
  await gone(children)
})
