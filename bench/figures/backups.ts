import type { BackupHistory } from '@steward/contracts'
import type { SimulatorInfo } from '@steward/testing/start-simulator'
import { peakMib } from '../process-load.ts'
import { resultWithMaximum, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { withSimulator } from '../world.ts'
import { timePage } from './page-time.ts'

const nodes = ['alder', 'birch', 'cedar']

/** Three nodes whose guests have a backup of each night, and the tasks that made them. */
function worldOf(count: number, nightCount = 14) {
  const nights = Array.from({ length: nightCount }, (_, night) => night * 86_400 + 3600)
  const guests = Array.from({ length: count }, (_, index) => ({
    vmid: 1000 + index,
    name: `guest-${index}`,
    node: nodes[index % nodes.length],
  }))
  const volumes = nights.flatMap((age) => {
    const time = new Date(Date.now() - age * 1000).toISOString().slice(0, 19).replaceAll(/[-:]/g, '_').replace('T', '-')
    return guests.map(({ vmid, name: notes }) => {
      const name = `backup/vzdump-qemu-${vmid}-${time}.vma.zst`
      return { name, content: 'backup', format: 'vma.zst', size: 4e9, vmid, age, notes }
    })
  })
  const logOf = (node: string) =>
    guests.flatMap((guest) => (guest.node === node ? [`INFO: Finished Backup of VM ${guest.vmid} (00:00:03)`] : []))
  return {
    cluster: { name: 'backups' },
    nodes: nodes.map((name) => ({ name })),
    storages: [{ id: 'nas', type: 'nfs', content: 'backup', shared: true, total: 2e15, volumes }],
    guests,
    jobs: [{ id: 'nightly', schedule: '02:30', storage: 'nas', all: true }],
    tasks: nights
      .toReversed()
      .flatMap((age) =>
        nodes.map((node) => ({ node, type: 'vzdump', age: age + 300, duration: 900, log: logOf(node) })),
      ),
    life: [],
  }
}

const timeUntilUsable = (count: number) =>
  timePage(worldOf(count), 'backups', async (page) => {
    await page.locator('[role=toolbar] button[title$="can be restored"]').first().click()
    await page.locator('ul[aria-label^="Backups of"] a').first().waitFor()
  })

export const backupsPageBenchmark: Benchmark = {
  figures: ['backups.page-ratio'],
  run: async () => [
    resultWithMaximum('backups.page-ratio', (await timeUntilUsable(500)) / (await timeUntilUsable(15)), 2.5),
  ],
}

/** The peak memory of a server that has listed all backups for the Backups page. */
const peakWith = (guests: number, nights: number) =>
  withSimulator('single-node', async (simulator) => {
    const ready = await simulator.ask<SimulatorInfo>('/world', { world: worldOf(guests, nights) })
    const steward = await startSteward({ ...simulator, ...ready })
    try {
      await waitForInitialScan(steward)
      const headers = { cookie: await steward.cookie() }
      const response = await fetch(`${steward.url}/api/clusters/cluster/backups?fresh=1`, { headers })
      const history: BackupHistory = JSON.parse(await response.text())
      const listed = history.guests.reduce((sum, { backups }) => sum + backups.length, 0)
      if (listed !== guests * nights) throw new Error(`${listed} of ${guests * nights} backups were listed`)
      const peak = peakMib(steward.pid)
      console.error(`${listed} backups: ${Math.round(peak)} MiB`)
      return peak
    } finally {
      await steward.stop()
    }
  })

export const backupsMemoryBenchmark: Benchmark = {
  figures: ['backups.memory-growth'],
  async run() {
    const empty = await peakWith(0, 0)
    const perNight = async (nights: number) => ((await peakWith(5000, nights)) - empty) / nights
    return [resultWithMaximum('backups.memory-growth', (await perNight(40)) / (await perNight(4)), 1.2)]
  },
}
