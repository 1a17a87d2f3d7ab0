import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { killChildOnExit } from './end-with-parent.ts'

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

/** The running simulators by control address. Tests advance their clocks together with the server's. */
export const simulatorsInUse = new Map<string, Simulator>()

/** Starts the simulator as a process, for tests, benchmarks and the demo. */
export async function startSimulator(args: readonly string[] = []): Promise<Simulator> {
  const script = join(import.meta.dirname, '../../pve-simulator/src/main.ts')
  const child = spawn(process.execPath, [script, ...args], { stdio: ['ignore', 'pipe', 'pipe'] })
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
  const ask = async <T>(path: string, body?: unknown): Promise<T> => {
    const response = await fetch(
      `${control}${path}`,
      body === undefined
        ? {}
        : { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
    )
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
    return parseAs<T>(text)
  }
  const simulator: Simulator = {
    ...ready,
    ask,
    event: (type, values) => ask('/event', { type, ...values }),
    advance: (seconds) => ask('/time/advance', { seconds }),
    async stop() {
      simulatorsInUse.delete(control)
      isWanted = false
      child.kill('SIGTERM')
      await ended
    },
  }
  simulatorsInUse.set(control, simulator)
  return simulator
}

/** The control port belongs to the simulator; callers name the type that they expect. */
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const parseAs = <T>(text: string) => (text === '' ? undefined : JSON.parse(text)) as T
const parseReady = (line: string) => parseAs<SimulatorInfo>(line)
