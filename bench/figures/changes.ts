import { setTimeout as wait } from 'node:timers/promises'
import type { PveApi, RawCall } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { median, resultWithMaximum, type Benchmark } from '../result.ts'
import { connectRunClient, elapsedMs, sendBare, type RunRequest } from '../run-client.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { signInAsRoot, withSimulator } from '../world.ts'

const node = 'alder'
const template = 900
const publicKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const firstVmid = 200
const replyMs = 20
const taskSec = 0.3
const pollMs = 100
const rounds = 5
/** The time in which a user reads a plan. It is longer than any reading of the plan is cached. */
const readingMs = 2500
const isTracing = process.argv.includes('--trace')

type Setting = { simulator: Simulator; api: PveApi; client: Awaited<ReturnType<typeof connectRunClient>> }

/** The home lab with this many more stopped VMs on one node, and one page open. */
const withGuests = <Result>(count: number, work: (setting: Setting) => Promise<Result>) =>
  withSimulator('home-lab', async (simulator) => {
    const guests = Array.from({ length: count }, (_, at) => firstVmid + at).map((vmid) => ({
      vmid,
      node,
      type: 'qemu',
      name: `vm-${vmid}`,
      run: 'stopped',
      config: { memory: '256', scsi0: `local-lvm:vm-${vmid}-disk-0,size=256M` },
    }))
    await simulator.ask('/world', { guests })
    const steward = await startSteward(simulator)
    await waitForInitialScan(steward)
    const client = await connectRunClient(steward)
    const { api, transport } = await signInAsRoot(simulator)
    await simulator.event('latency', { ms: replyMs })
    try {
      return await work({ simulator, api, client })
    } finally {
      client.close()
      await transport.close()
      await steward.stop()
    }
  })

const pathOf = (vmid: number, rest: string) => `/nodes/${node}/qemu/${vmid}/${rest}`

/** `simulatedSec`: how long the task takes at the simulator's normal speed. */
type Change = { simulatedSec?: number; run(vmid: number): RunRequest; bare(vmid: number): RawCall | RawCall[] }

const changes: Record<string, Change> = {
  memory: {
    run: (vmid) => ({ runbook: 'guest-config', input: { vmid, memory: 512 } }),
    bare: (vmid) => ({ method: 'PUT', path: pathOf(vmid, 'config'), args: { memory: 512 } }),
  },
  tag: {
    run: (vmid) => ({ runbook: 'guest-config', input: { vmid, tags: ['web'] } }),
    bare: (vmid) => ({ method: 'PUT', path: pathOf(vmid, 'config'), args: { tags: 'web' } }),
  },
  start: {
    simulatedSec: 1.2,
    run: (vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'start' } }),
    bare: (vmid) => ({ method: 'POST', path: pathOf(vmid, 'status/start') }),
  },
  snapshot: {
    simulatedSec: 1,
    run: (vmid) => ({ runbook: 'guest-snapshot', input: { vmid, name: 'before' } }),
    bare: (vmid) => ({ method: 'POST', path: pathOf(vmid, 'snapshot'), args: { snapname: 'before' } }),
  },
  clone: {
    simulatedSec: 0.5,
    run: (vmid) => ({
      runbook: 'guest-clones',
      input: { vmid: template, name: `clone-${vmid}`, start: false, keys: [publicKey] },
    }),
    bare: (vmid) => [
      { method: 'POST', path: pathOf(template, 'clone'), args: { newid: vmid + 1000 } },
      { method: 'PUT', path: pathOf(vmid + 1000, 'config'), args: { sshkeys: encodeURIComponent(publicKey) } },
      // The template's disk is tiny, so a clone's is enlarged by default.
      { method: 'PUT', path: pathOf(vmid + 1000, 'resize'), args: { disk: 'scsi0', size: '8G' } },
    ],
  },
  backup: {
    simulatedSec: 1.1,
    run: (vmid) => ({ runbook: 'guest-backup', input: { vmid, storage: 'nas' } }),
    bare: (vmid) => ({ method: 'POST', path: `/nodes/${node}/vzdump`, args: { vmid, storage: 'nas' } }),
  },
}

type LoggedCall = { at: number; method: string; path: string; auth: string }

/** Times some work, and counts all calls that reach PVE meanwhile, except for a task's status and log. */
async function observe<Result>(simulator: Simulator, label: string, work: () => Promise<Result>) {
  await simulator.ask('/requests/reset', {})
  const begin = performance.now()
  const result = await work()
  const ms = performance.now() - begin
  const { log } = await simulator.ask<{ log: LoggedCall[] }>('/requests')
  if (isTracing)
    for (const { at, method, path, auth } of log)
      console.error(`${label} +${at - (log[0]?.at ?? 0)} ${auth} ${method} ${path.replace('/api2/json', '')}`)
  return { result, ms, calls: log.filter(({ path }) => !path.includes('/tasks/UPID')).length }
}

async function measure({ simulator, api, client }: Setting, name: string, change: Change) {
  await simulator.event('speed', { factor: (change.simulatedSec ?? taskSec) / taskSec })
  const samples: Record<'planMs' | 'extraMs' | 'calls' | 'bareMs', number>[] = []
  for (let round = 0; round < rounds; round += 1) {
    const vmid = firstVmid + round * 2
    const plan = await observe(simulator, `${name} ${round} plan`, () => client.plan(change.run(vmid)))
    await wait(readingMs)
    const run = await observe(simulator, `${name} ${round} run`, () => client.confirm(plan.result))
    const bareMs = await elapsedMs(async () => {
      for (const call of [change.bare(vmid + 1)].flat()) await sendBare(api, call, pollMs)
    })
    samples.push({ planMs: plan.ms, extraMs: run.ms - bareMs, calls: run.calls, bareMs })
    await wait(500)
  }
  const medianOf = (key: keyof (typeof samples)[number]) => Math.round(median(samples.map((sample) => sample[key])))
  const result = { planMs: medianOf('planMs'), extraMs: medianOf('extraMs'), calls: medianOf('calls') }
  console.error(`${name}: ${JSON.stringify({ ...result, bareMs: medianOf('bareMs') })}`)
  return result
}

/** Measures six everyday changes beside their bare PVE calls. `--trace` prints every call. */
export const everydayChangesBenchmark: Benchmark = {
  figures: ['change.extra-ms', 'change.calls', 'plan.open-ms'],
  run: () =>
    withGuests(50, async (setting) => {
      const results: Awaited<ReturnType<typeof measure>>[] = []
      for (const [name, change] of Object.entries(changes)) results.push(await measure(setting, name, change))
      const worst = (key: keyof (typeof results)[number]) => Math.max(...results.map((result) => result[key]))
      return [
        resultWithMaximum('change.extra-ms', worst('extraMs'), 200, 'ms'),
        resultWithMaximum('change.calls', worst('calls'), 15, 'calls'),
        resultWithMaximum('plan.open-ms', worst('planMs'), 200, 'ms'),
      ]
    }),
}

const tagged = Array.from({ length: 100 }, (_, at) => firstVmid + at)

/** Measures a tag on 100 guests beside a bare read and write for each. */
export const tagBatchBenchmark: Benchmark = {
  figures: ['batch.tags-ratio'],
  run: () =>
    withGuests(tagged.length, async ({ simulator, api, client }) => {
      const ours: number[] = []
      const bare: number[] = []
      for (let round = 0; round < rounds; round += 1) {
        const runs = tagged.map((vmid) => ({ runbook: 'guest-config', input: { vmid, tags: [`ours-${round}`] } }))
        const plan = await client.plan({ runbook: 'many', input: { runs } })
        ours.push((await observe(simulator, `tags ${round}`, () => client.confirm(plan))).ms)
        const tagAll = async () => {
          for (const vmid of tagged) {
            await api.callRaw({ method: 'GET', path: pathOf(vmid, 'config') })
            await api.callRaw({ method: 'PUT', path: pathOf(vmid, 'config'), args: { tags: `bare-${round}` } })
          }
        }
        bare.push(await elapsedMs(tagAll))
      }
      console.error(`Steward ${Math.round(median(ours))} ms, bare ${Math.round(median(bare))} ms`)
      return [resultWithMaximum('batch.tags-ratio', median(ours) / median(bare), 3)]
    }),
}
