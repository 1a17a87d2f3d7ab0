import { randomUUID } from 'node:crypto'
import type { PveApi } from '@steward/pve-client'
import type { RunPlan, RunReply } from '@steward/contracts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { sendPower } from '../send-power.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { signInAsRoot, withSimulator } from '../world.ts'

/** At this simulation speed, the task that starts a VM takes 3 s. */
const speed = '0.4'
const vmid = 103
const node = 'birch'
const rounds = 5
const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))

/**
 * Measures the overhead that the engine adds to starting a guest: replanning, saving, sending, following and verifying.
 */
export const runOverheadBenchmark: Benchmark = {
  figures: ['run.overhead-ratio', 'run.overhead-ms'],
  run: () =>
    withSimulator(
      'home-lab',
      async (simulator) => {
        const steward = await startSteward(simulator)
        const cookie = await steward.cookie()
        const { api, transport } = await signInAsRoot(simulator)
        const ours: number[] = []
        const bare: number[] = []
        for (let round = 0; round < rounds; round += 1) {
          await switchOff(api)
          ours.push(await byRun(steward, cookie, { runbook: 'guest-power', input: { vmid, action: 'start' } }))
          await switchOff(api)
          bare.push(await byHand(api))
        }
        await transport.close()
        await steward.stop()
        return [
          resultWithMaximum('run.overhead-ratio', median(ours) / median(bare), 1.5),
          resultWithMaximum('run.overhead-ms', median(ours) - median(bare), null, 'ms'),
        ]
      },
      ['--speed', speed],
    ),
}

const template = { node: 'alder', vmid: 900 }
const clones = { count: 20, atOnce: 4 }
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const ofClone = { ciuser: 'lena', sshkeys: encodeURIComponent(key) }

/** Measures cloning a template twenty times, each clone with its own settings. */
export const cloningBenchmark: Benchmark = {
  figures: ['clone.batch-ratio'],
  run: () =>
    withSimulator(
      'home-lab',
      async (simulator) => {
        const steward = await startSteward(simulator)
        const cookie = await steward.cookie()
        const { api, transport } = await signInAsRoot(simulator)
        const { count, atOnce } = clones
        const ours: number[] = []
        const bare: number[] = []
        for (let round = 0; round < 3; round += 1) {
          const first = 2000 + round * 100
          const access = { user: ofClone.ciuser, keys: [key] }
          const input = { vmid: template.vmid, name: `ours-${round}-#`, count, first, ...access, start: false }
          ours.push(await byRun(steward, cookie, { runbook: 'guest-clones', input }))
          const begin = performance.now()
          const waiting = Array.from({ length: count }, (_, at) => first + 50 + at)
          const worker = async () => {
            for (let newid = waiting.shift(); newid !== undefined; newid = waiting.shift())
              await cloneByHand(api, newid)
          }
          await Promise.all(Array.from({ length: atOnce }, worker))
          bare.push(performance.now() - begin)
        }
        await transport.close()
        await steward.stop()
        return [resultWithMaximum('clone.batch-ratio', median(ours) / median(bare), 1.3)]
      },
      ['--speed', speed],
    ),
}

/** PVE's response time, typical of a node on the local network. */
const answerMs = 20
const saved = Array.from({ length: 20 }, (_, at) => 201 + at)

/** Measures the time between the first and last snapshot request of a save point, as the nodes receive them. */
export const savePointBenchmark: Benchmark = {
  figures: ['savepoint.spread-ms'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const guests = saved.map((vmid, at) => ({
        vmid,
        type: 'qemu',
        node: ['alder', 'birch', 'cedar'][at % 3],
        name: `saved-${vmid}`,
        config: { scsi0: `local-lvm:vm-${vmid}-disk-0,size=8G` },
      }))
      await simulator.ask('/world', { guests })
      const steward = await startSteward(simulator)
      const cookie = await steward.cookie()
      await simulator.event('latency', { ms: answerMs })
      const spreads: number[] = []
      for (let round = 0; round < 3; round += 1) {
        await simulator.ask('/requests/reset', {})
        await byRun(steward, cookie, { runbook: 'save-point', input: { label: `round ${round}`, vmids: saved } })
        const { log } = await simulator.ask<{ log: { at: number; method: string; path: string }[] }>('/requests')
        const taken = log.filter(({ method, path }) => method === 'POST' && path.endsWith('/snapshot'))
        if (taken.length !== saved.length) throw new Error(`${taken.length} snapshots were requested`)
        const times = taken.map(({ at }) => at)
        spreads.push(Math.max(...times) - Math.min(...times))
      }
      await steward.stop()
      return [resultWithMaximum('savepoint.spread-ms', median(spreads), 1000, 'ms')]
    }),
}

async function cloneByHand(api: PveApi, newid: number) {
  const { node, vmid: source } = template
  const send = async (path: string, args: Record<string, string | number>) => {
    const { data } = await api.callRaw({ method: 'POST', path, args })
    await untilEnded(api, String(data))
  }
  await send(`/nodes/${node}/qemu/${source}/clone`, { newid, name: `bare-${newid}` })
  await send(`/nodes/${node}/qemu/${newid}/config`, ofClone)
}

/** Times a run from the POST that starts it to the response that says it has finished. */
async function byRun(
  steward: RunningSteward,
  cookie: string,
  wanted: { runbook: string; input: object },
): Promise<number> {
  const ask = async <T>(path: string, body?: unknown): Promise<T> => {
    const response = await fetch(`${steward.url}/api/clusters/cluster/runs${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers: { cookie, 'x-steward': '1', ...(body !== undefined && { 'content-type': 'application/json' }) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
    return JSON.parse(text)
  }
  const { hash, input } = await ask<RunPlan>('/plan', wanted)
  const begin = performance.now()
  const { id } = await ask<{ id: number }>('', { ...wanted, input, hash, key: randomUUID() })
  for (;;) {
    const run = await ask<RunReply>(`/${id}`)
    if (run.endedAt !== null) {
      if (run.state !== 'succeeded') throw new Error(`the run ${run.state}`)
      return performance.now() - begin
    }
    await wait(50)
  }
}

/** Times the bare PVE call, polling its task once a second. */
async function byHand(api: PveApi): Promise<number> {
  const begin = performance.now()
  const upid = await sendPower(api, 'qemu', { node, vmid }, 'start')
  await untilEnded(api, upid)
  return performance.now() - begin
}

async function switchOff(api: PveApi) {
  await untilEnded(api, await sendPower(api, 'qemu', { node, vmid }, 'stop'))
}

async function untilEnded(api: PveApi, upid: string) {
  const node = upid.split(':')[1] ?? ''
  for (;;) {
    const { data } = await api.call('taskStatus', { node, upid })
    if (data.status === 'stopped') return
    await wait(1000)
  }
}
