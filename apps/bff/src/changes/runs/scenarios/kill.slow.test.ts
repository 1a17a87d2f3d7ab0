import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { propertiesOf, type GuestRow, type RunPlan, type RunReply, type RunRow } from '@steward/contracts'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { compileCacheDirectory } from '@steward/testing/compile-cache'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import { acquireSimulator } from '@steward/testing/open-simulator'
import type { Simulator } from '@steward/testing/start-simulator'
import { testV8Flags } from '@steward/testing/v8-flags'
import { simulatorEnvironment, pollInRealTime } from '../../../testing/steward.ts'

// Ends the real process by SIGKILL while runs are active. At the next start they continue, nothing is sent twice, and
// each ends with the state that PVE shows. Starts are expensive, so each one also begins the runs for the next kill.

type World = {
  guests: { vmid: number; snapshots: string[]; lock?: string }[]
  tasks: { type: string; id: string; authid: string }[]
}

let simulator: Simulator
let dataDir: string
let steward: Awaited<ReturnType<typeof startProcess>>

function useProcess(...args: string[]): void {
  beforeAll(async () => {
    simulator = await acquireSimulator([...args, '--speed', '5'])
    dataDir = mkdtempSync(join(tmpdir(), 'steward-kill-'))
    steward = await startProcess(simulator, dataDir)
  })
  afterAll(async () => {
    await steward.kill()
    await simulator.stop()
    rmSync(dataDir, { recursive: true, force: true })
  })
}

const listedGuests = () =>
  pollInRealTime(async () => {
    const { rows } = await steward.ask<{ rows: GuestRow[] }>('/guests')
    return rows.length > 0 && rows
  }, 'the guests')

/** Starts a batch, kills the process `ms` later, and expects the next process to finish it. */
async function killDuring(request: { runbook: string; input: object }, ms: number, children: number) {
  const { hash, input } = await steward.ask<RunPlan>('/runs/plan', request)
  const { id } = await steward.ask<{ id: number }>('/runs', { ...request, input, hash, key: randomUUID() })
  await delay(ms)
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
  expect([run.state, run.runs.length]).toEqual(['succeeded', children])
  return propertiesOf(input)
}

async function countTasks(type: RegExp, vmids: readonly number[]): Promise<number[]> {
  const tasks = (await simulator.ask<World>('/world')).tasks.filter(
    (task) => type.test(task.type) && task.authid === 'root@pam',
  )
  return vmids.map((vmid) => tasks.filter(({ id }) => id === String(vmid)).length)
}

describe('many runs', () => {
  useProcess('--scenario', 'healthy')
  let vmids: number[]
  beforeAll(async () => {
    const guests = (await listedGuests()).filter((row) => row.state === 'running' && row.ha === null && !row.lock)
    vmids = guests.slice(0, 6).map(({ vmid }) => vmid)
  })

  test.each([20, 150, 400, 800, 1500])('killed %i ms after their start, nothing is lost or done twice', async (ms) => {
    for (const vmid of vmids) await simulator.event('guest-set', { vmid, state: 'running' })
    const before = await countTasks(/^(qm|vz)stop$/, vmids)
    const runs = vmids.map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'stop' } }))
    await killDuring({ runbook: 'many', input: { perNode: 2, runs } }, ms, vmids.length)
    expect(await countTasks(/^(qm|vz)stop$/, vmids)).toEqual(before.map((count) => count + 1))
  })
})

describe('a save point', () => {
  useProcess('--scenario', 'home-lab', '--quiet')
  beforeAll(async () => {
    await listedGuests()
  })
  const vmids = [101, 102, 103, 104, 105, 106]
  const guests = async () => (await simulator.ask<World>('/world')).guests.filter(({ vmid }) => vmids.includes(vmid))

  test.each([10, 60, 120, 200, 400])('killed %i ms after its start, each guest has one snapshot more', async (ms) => {
    const [before, tasksBefore] = [await guests(), await countTasks(/^(qm|vz)snapshot$/, vmids)]
    const { name } = await killDuring({ runbook: 'save-point', input: { label: 'before', vmids } }, ms, vmids.length)
    expect((await guests()).map(({ snapshots, lock }) => ({ snapshots, lock }))).toEqual(
      before.map(({ snapshots }) => ({ snapshots: [...snapshots, name], lock: undefined })),
    )
    expect(await countTasks(/^(qm|vz)snapshot$/, vmids)).toEqual(tasksBefore.map((count) => count + 1))
  })
})

async function startProcess(simulator: Simulator, dataDir: string) {
  const tokenFile = join(dataDir, 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const child = spawn(process.execPath, [...testV8Flags, join(import.meta.dirname, '../../../main.ts')], {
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
