import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { askControlPort } from './control-port.ts'
import { killChildOnExit } from './end-with-parent.ts'
import { testV8Flags } from './v8-flags.ts'

export type SimulatedNode = { name: string; host: string; port: number; fingerprint: string; sshPort: number | null }
export type SimulatorInfo = {
  control: string
  scenario: string
  nodes: SimulatedNode[]
  proxy: Pick<SimulatedNode, 'host' | 'port' | 'fingerprint'> | null
  accounts: { username: string; password: string; totpSecret?: string; recoveryCodes?: string[] }[]
  readingToken: string
}
export type Simulator = SimulatorInfo & {
  /** Sends a request to the control port. Throws the response if it is an error. */
  ask<T = unknown>(path: string, body?: unknown): Promise<T>
  event(type: string, values?: Record<string, unknown>): Promise<unknown>
  advance(seconds: number): Promise<unknown>
  stop(): Promise<void>
}

/** Starts the simulator as a process, for tests, benchmarks and the demo. */
export async function startSimulator(args: readonly string[] = []): Promise<Simulator> {
  // The test commands provide a bundle, which starts in half the time.
  const bundle = process.env['STEWARD_TEST_SIMULATOR']
  const flags = bundle ? [...testV8Flags, '--initial-old-space-size=128'] : []
  const script = bundle ?? join(import.meta.dirname, '../../pve-simulator/src/main.ts')
  const child = spawn(process.execPath, [...flags, '--min-semi-space-size=16', script, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  killChildOnExit(child)
  let complaint = ''
  child.stderr.on('data', (chunk: Buffer) => (complaint += chunk.toString()))
  let ready: SimulatorInfo | null = null
  let isWanted = true
  const ended = new Promise<void>((done) =>
    child.once('exit', (code, signal) => {
      // Report the crash, or the test would only fail with a missing response.
      if (isWanted && ready) console.error(`the simulator exited unexpectedly (${signal ?? code}): ${complaint}`)
      done()
    }),
  )
  for await (const line of createInterface({ input: child.stdout })) {
    ready = parseReady(line)
    break
  }
  if (!ready) throw new Error(`the simulator did not start: ${complaint}`)
  const { control } = ready
  const ask = async <T>(path: string, body?: unknown): Promise<T> =>
    parseAs<T>(await askControlPort(`${control}${path}`, body))
  return {
    ...ready,
    ask,
    event: (type, values) => ask('/event', { type, ...values }),
    advance: (seconds) => ask('/time/advance', { seconds }),
    async stop() {
      isWanted = false
      child.kill('SIGTERM')
      await ended
    },
  }
}

/** The control port belongs to the simulator; callers name the type that they expect. */
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const parseAs = <T>(text: string) => (text === '' ? undefined : JSON.parse(text)) as T
const parseReady = (line: string) => parseAs<SimulatorInfo>(line)
