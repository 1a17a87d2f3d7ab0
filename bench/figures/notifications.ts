import { createServer, type Server } from 'node:http'
import type { FindingRow } from '@steward/contracts'
import { resultWithMaximum, type Benchmark } from '../result.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const wait = (ms: number) => new Promise((done) => setTimeout(done, ms))
const storages = ['nas', 'local']

/**
 * Measures how long a notification takes to arrive once its problem is confirmed, as the worse of two consecutive
 * problems. The browser is closed, because PVE is then polled least often.
 */
export const notificationDelayBenchmark: Benchmark = {
  figures: ['notifications.delay-ms'],
  run: () =>
    withSimulator('healthy', async (simulator) => {
      const arrivals: number[] = []
      const service = createServer((request, response) => {
        arrivals.push(Date.now())
        request.resume().on('end', () => response.end('ok'))
      })
      await new Promise<void>((done) => service.listen(0, '127.0.0.1', done))
      const steward = await startSteward(simulator)
      try {
        const headers = { cookie: await steward.cookie(), 'x-steward': '1', 'content-type': 'application/json' }
        await saveTarget(steward, headers, portOf(service))
        await wait(20_000)
        for (const storage of storages) {
          await simulator.event('storage-fill', { storage, percent: 97 })
          await wait(13_000)
        }
        for (let second = 0; second < 120 && arrivals.length < 2; second += 1) await wait(1000)
        const response = await fetch(`${steward.url}/api/clusters/cluster/findings`, { headers })
        const { rows }: { rows: FindingRow[] } = JSON.parse(await response.text())
        const full = rows.filter(({ rule }) => rule === 'storage-filling')
        // The second problem exists on every node, but is only notified once.
        const begun = [...new Set(full.map(({ since, firstSeenAt }) => since ?? firstSeenAt))].toSorted((a, b) => a - b)
        if (arrivals.length !== storages.length || begun.length !== storages.length)
          throw new Error(`${arrivals.length} messages for ${full.length} problems of ${begun.length} moments`)
        const delays = begun.map((since, index) => (arrivals[index] ?? 0) - (since + confirmSec) * 1000)
        return [resultWithMaximum('notifications.delay-ms', Math.max(...delays), 2000, 'ms')]
      } finally {
        await steward.stop()
        service.close()
      }
    }),
}

function portOf(server: Server): number {
  const address = server.address()
  return typeof address === 'object' && address ? address.port : 0
}

/** How long `storage-filling` must last before it is reported. */
const confirmSec = 60

async function saveTarget(steward: RunningSteward, headers: Record<string, string>, port: number) {
  const response = await fetch(`${steward.url}/api/notifications/targets/phone00000000000`, {
    method: 'PUT',
    headers,
    body: JSON.stringify({
      name: 'Phone',
      kind: 'ntfy',
      settings: { server: `http://127.0.0.1:${port}`, topic: 'home' },
      secrets: {},
      isPrivate: true,
      locale: 'en',
      severity: 'critical',
      route: { clusters: [], areas: [], tags: [] },
      quiet: null,
      repeatHours: null,
      enabled: true,
    }),
  })
  if (!response.ok) throw new Error(`the target could not be saved: ${await response.text()}`)
}
