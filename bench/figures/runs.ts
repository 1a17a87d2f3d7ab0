import type { PveApi } from '@steward/pve-client'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'
import { connectRunClient, elapsedMs, sendBare } from '../run-client.ts'
import { startSteward } from '../steward-process.ts'
import { signInAsRoot, withSimulator } from '../world.ts'

/** At this simulation speed, the task that starts a VM takes 3 s. */
const speed = '0.4'
const vmid = 103
const node = 'birch'
const rounds = 5
const pollMs = 1000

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
        const client = await connectRunClient(steward)
        const { api, transport } = await signInAsRoot(simulator)
        const ours: number[] = []
        const bare: number[] = []
        for (let round = 0; round < rounds; round += 1) {
          await powerByHand(api, 'stop')
          ours.push(await client.time({ runbook: 'guest-power', input: { vmid, action: 'start' } }))
          await powerByHand(api, 'stop')
          bare.push(await elapsedMs(() => powerByHand(api, 'start')))
        }
        await transport.close()
        client.close()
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
const atOnce = 4
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const ofClone = { ciuser: 'lena', sshkeys: encodeURIComponent(key) }

/** Measures cloning a template many times, each clone with its own settings. */
export const cloningBenchmark = (
  figure: string,
  { count, replyMs }: { count: number; replyMs: number },
): Benchmark => ({
  figures: [figure],
  run: () =>
    withSimulator(
      'home-lab',
      async (simulator) => {
        const steward = await startSteward(simulator)
        const client = await connectRunClient(steward)
        const { api, transport } = await signInAsRoot(simulator)
        await simulator.event('latency', { ms: replyMs })
        const ours: number[] = []
        const bare: number[] = []
        for (let round = 0; round < 3; round += 1) {
          const first = 2000 + round * 100
          const access = { user: ofClone.ciuser, keys: [key] }
          const input = { vmid: template.vmid, name: `ours-${round}-#`, count, first, ...access, start: false }
          ours.push(await client.time({ runbook: 'guest-clones', input }))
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
        client.close()
        await steward.stop()
        return [resultWithMaximum(figure, median(ours) / median(bare), 1.3)]
      },
      ['--speed', speed],
    ),
})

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
      const client = await connectRunClient(steward)
      await simulator.event('latency', { ms: answerMs })
      const spreads: number[] = []
      for (let round = 0; round < 3; round += 1) {
        await simulator.ask('/requests/reset', {})
        await client.time({ runbook: 'save-point', input: { label: `round ${round}`, vmids: saved } })
        const { log } = await simulator.ask<{ log: { at: number; method: string; path: string }[] }>('/requests')
        const taken = log.filter(({ method, path }) => method === 'POST' && path.endsWith('/snapshot'))
        if (taken.length !== saved.length) throw new Error(`${taken.length} snapshots were requested`)
        const times = taken.map(({ at }) => at)
        spreads.push(Math.max(...times) - Math.min(...times))
      }
      client.close()
      await steward.stop()
      return [resultWithMaximum('savepoint.spread-ms', median(spreads), 1000, 'ms')]
    }),
}

async function cloneByHand(api: PveApi, newid: number) {
  const guests = `/nodes/${template.node}/qemu`
  const args = { newid, name: `bare-${newid}` }
  await sendBare(api, { method: 'POST', path: `${guests}/${template.vmid}/clone`, args }, pollMs)
  await sendBare(api, { method: 'POST', path: `${guests}/${newid}/config`, args: ofClone }, pollMs)
  // The template's disk is tiny, so a clone's is enlarged by default.
  await sendBare(api, { method: 'PUT', path: `${guests}/${newid}/resize`, args: { disk: 'scsi0', size: '8G' } }, pollMs)
}

const powerByHand = (api: PveApi, action: 'start' | 'stop') =>
  sendBare(api, { method: 'POST', path: `/nodes/${node}/qemu/${vmid}/status/${action}` }, pollMs)
