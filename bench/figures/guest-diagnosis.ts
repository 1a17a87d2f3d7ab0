import { setTimeout as wait } from 'node:timers/promises'
import type { GuestDiagnosis } from '@steward/contracts'
import { median, resultWithMaximum, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'

const vmid = 1000

/** A running VM with an agent, a firewall and a CPU limit, in the home lab with this many more guests. */
const measureWith = (count: number) =>
  withSimulator('home-lab', async (simulator) => {
    const config = { agent: '1', cpulimit: '0.5', net0: 'virtio=BC:24:11:00:10:00,bridge=vmbr0,firewall=1' }
    const guests = Array.from({ length: count }, (_, at) => ({
      vmid: vmid + at,
      node: 'alder',
      type: 'qemu',
      ...(at === 0 && { config }),
    }))
    await simulator.ask('/world', { guests })
    const steward = await startSteward(simulator)
    try {
      await waitForInitialScan(steward)
      await simulator.event('latency', { ms: 20 })
      const headers = { cookie: await steward.cookie(), 'x-steward': '1', 'content-type': 'application/json' }
      const request = async (query: string, init: RequestInit = {}): Promise<GuestDiagnosis> =>
        JSON.parse(
          await (
            await fetch(`${steward.url}/api/clusters/cluster/guests/${vmid}/diagnosis${query}`, { headers, ...init })
          ).text(),
        )
      const samples: { seconds: number; calls: number }[] = []
      for (let round = 0; round < 5; round += 1) {
        await simulator.ask('/requests/reset', {})
        const begin = performance.now()
        const { id, causes } = await request('', { method: 'POST', body: '{}' })
        const seconds = (performance.now() - begin) / 1000
        if (!causes.some((cause) => cause.id === 'cpu-limit'))
          throw new Error('the first reply does not name the limit')
        while (!(await request(`?id=${id}`)).isComplete) await wait(500)
        const { log } = await simulator.ask<{ log: { auth: string }[] }>('/requests')
        // Steward's own polling uses its token.
        samples.push({ seconds, calls: log.filter(({ auth }) => auth === 'root@pam').length })
      }
      return {
        seconds: median(samples.map(({ seconds }) => seconds)),
        calls: median(samples.map(({ calls }) => calls)),
      }
    } finally {
      await steward.stop()
    }
  })

export const guestDiagnosisBenchmark: Benchmark = {
  figures: ['diagnosis.first-seconds', 'diagnosis.calls', 'diagnosis.calls-500'],
  async run() {
    const [small, large] = [await measureWith(1), await measureWith(500)]
    return [
      resultWithMaximum('diagnosis.first-seconds', Math.max(small.seconds, large.seconds), 1, 's'),
      resultWithMaximum('diagnosis.calls', small.calls, 30, 'calls'),
      resultWithMaximum('diagnosis.calls-500', large.calls, small.calls, 'calls'),
    ]
  },
}
