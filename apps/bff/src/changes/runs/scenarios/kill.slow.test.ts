import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { propertiesOf, type GuestRow, type RunPlan, type RunReply, type RunRow } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bundledProgram } from '@steward/testing/bundled-program'
import { compileCacheDirectory } from '@steward/testing/compile-cache'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import type { Simulator } from '@steward/testing/start-simulator'
import { testV8Flags } from '@steward/testing/v8-flags'
import { acquireSimulatorWithSsh } from '../../../testing/acquire-simulator.ts'
import { simulatorEnvironment, pollInRealTime } from '../../../testing/steward.ts'

// Ends the real process by SIGKILL while runs are active. At the next start they continue, nothing is sent twice, and
// each ends with the state that PVE shows. The harness kills each runbook at each step, so this only covers what the
// server adds: its database, and its batches. Starts are expensive, so each one also begins the runs for the next kill.

type World = {
  guests: { vmid: number; snapshots: string[]; lock?: string }[]
  tasks: { type: string; id: string; authid: string }[]
}

let simulator: Simulator
let dataDir: string
let steward: Awaited<ReturnType<typeof startProcess>>

let guests: GuestRow[]

beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'home-lab', '--quiet', '--speed', '5'])
  dataDir = mkdtempSync(join(tmpdir(), 'steward-kill-'))
  steward = await startProcess(simulator, dataDir)
  guests = await pollInRealTime(async () => {
    const { rows } = await steward.ask<{ rows: GuestRow[] }>('/guests')
    return rows.length > 0 && rows
  }, 'the guests')
})
afterAll(async () => {
  await steward.kill()
  await simulator.stop()
  rmSync(dataDir, { recursive: true, force: true })
})

type Kill = { request: { runbook: string; input: object }; task: RegExp; vmids: readonly number[]; afterTasks: number }

/** Starts a batch, and kills the process once PVE has begun some of its tasks. The next process must finish it. */
async function killDuring({ request, task, vmids, afterTasks }: Kill) {
  const before = await countTasks(task, vmids)
  const begun = async () => (await countTasks(task, vmids)).filter((count, at) => count !== before[at]).length
  const { hash, input } = await steward.ask<RunPlan>('/runs/plan', request)
  const { id } = await steward.ask<{ id: number }>('/runs', { ...request, input, hash, key: randomUUID() })
  await pollInRealTime(async () => (await begun()) >= afterTasks, 'the tasks before the kill')
  await steward.kill()
  steward = await startProcess(simulator, dataDir)
  await pollInRealTime(async () => {
    // Each request competes with the runs for the CPU.
    await delay(200)
    return (await steward.ask<RunRow[]>('/runs')).some((row) => row.id === id && row.endedAt !== null)
  }, 'the runs to end after the restart')
  const run = await steward.ask<RunReply>(`/runs/${id}`)
  const broken = run.runs.find(({ state }) => state !== 'succeeded')
  expect(broken && (await steward.ask<RunReply>(`/runs/${broken.id}`))).toBeUndefined()
  expect([run.state, run.runs.length]).toEqual(['succeeded', vmids.length])
  expect(await countTasks(task, vmids)).toEqual(before.map((count) => count + 1))
  return propertiesOf(input)
}

async function countTasks(type: RegExp, vmids: readonly number[]): Promise<number[]> {
  const tasks = (await simulator.ask<World>('/world')).tasks.filter(
    (task) => type.test(task.type) && task.authid === 'root@pam',
  )
  return vmids.map((vmid) => tasks.filter(({ id }) => id === String(vmid)).length)
}

test.each([0, 1])(
  'a save point that is killed after %i tasks gives each guest one snapshot more',
  async (afterTasks) => {
    const vmids = [101, 102, 103, 104, 105, 106]
    const saved = async () => (await simulator.ask<World>('/world')).guests.filter(({ vmid }) => vmids.includes(vmid))
    const before = await saved()
    const request = { runbook: 'save-point', input: { label: 'before', vmids } }
    const { name } = await killDuring({ request, task: /^(qm|vz)snapshot$/, vmids, afterTasks })
    expect((await saved()).map(({ snapshots, lock }) => ({ snapshots, lock }))).toEqual(
      before.map(({ snapshots }) => ({ snapshots: [...snapshots, name], lock: undefined })),
    )
  },
)

test('of many runs that are killed when some have ended and some wait, none is lost or done twice', async () => {
  const running = guests.filter((row) => row.state === 'running' && row.ha === null && !row.lock)
  const [busiest = []] = [...Map.groupBy(running, ({ node }) => node).values()].toSorted((a, b) => b.length - a.length)
  const vmids = busiest.slice(0, 4).map(({ vmid }) => vmid)
  expect(vmids).toHaveLength(4)
  const runs = vmids.map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } }))
  const request = { runbook: 'many', input: { perNode: 1, runs } }
  await killDuring({ request, task: /^(qm|vz)stop$/, vmids, afterTasks: 2 })
})

async function startProcess(simulator: Simulator, dataDir: string) {
  const tokenFile = join(dataDir, 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const child = spawn(process.execPath, [...testV8Flags, await bundledProgram('server')], {
    env: {
      PATH: process.env['PATH'] ?? '',
      NODE_COMPILE_CACHE: compileCacheDirectory,
      STEWARD_LOG_LEVEL: 'error',
      STEWARD_DATA_DIR: dataDir,
      STEWARD_PORT: '0',
      ...simulatorEnvironment(simulator, tokenFile),
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  killChildOnExit(child)
  const gone = new Promise<void>((done) => child.once('exit', () => done()))
  const url = await new Promise<string>((found, failed) => {
    let output = ''
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString()
      const address = /Steward is at (\S+)/.exec(output)?.[1]
      if (address) found(address)
    })
    void gone.then(() => failed(new Error(`Steward ended: ${output}`)))
  })
  const send = (path: string, body: unknown, cookie: string) =>
    fetch(`${url}/api${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers: { cookie, 'x-steward': '1', ...(body !== undefined && { 'content-type': 'application/json' }) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
  const account = { cluster: 'cluster', username: 'root', realm: 'pam', password: 'steward-demo' }
  const signedIn = await send('/session/sign-in', account, '')
  const cookie = (signedIn.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
  return {
    async ask<T>(path: string, body?: unknown): Promise<T> {
      const response = await send(`/clusters/cluster${path}`, body, cookie)
      const text = await response.text()
      if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
      return JSON.parse(text) as T
    },
    async kill() {
      child.kill('SIGKILL')
      await gone
    },
  }
}
