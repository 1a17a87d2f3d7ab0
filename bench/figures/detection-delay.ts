import { setTimeout as wait } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import type { CollectionReply, FindingRow, StorageRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { resultWithMaximum, type Benchmark } from '../result.ts'
import { openScheduleClient } from '../schedules.ts'
import { scrapeMetrics } from '../scrape.ts'
import { sendPower } from '../send-power.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { waitForInitialScan } from '../wait-for-initial-scan.ts'
import { serveTenWebPages } from '../web-pages.ts'
import { signInAsRoot, withSimulator } from '../world.ts'
import { launchBrowser, openSignedInContext } from './web.ts'

/** Each round begins at a different point in Steward's polling cycle. */
const offsetsMs = [0, 700, 1400, 2100, 2800]

type Lab = { simulator: Simulator; steward: RunningSteward; api: PveApi }

const withLab = <T>(work: (lab: Lab) => Promise<T>): Promise<T> =>
  withSimulator('home-lab', async (simulator) => {
    const steward = await startSteward(simulator, { stored: ['cluster'] })
    const { api, transport } = await signInAsRoot(simulator)
    try {
      await waitForInitialScan(steward)
      return await work({ simulator, steward, api })
    } finally {
      await transport.close()
      await steward.stop()
    }
  })

async function withPage<T>({ steward }: Lab, work: (page: Page) => Promise<T>): Promise<T> {
  const browser = await launchBrowser()
  try {
    const page = await openSignedInContext(browser, steward.url, await steward.cookie())
    page.setDefaultTimeout(120_000)
    await page.goto(`${steward.url}/c/cluster`)
    await page.getByRole('heading', { level: 1 }).waitFor()
    return await work(page)
  } finally {
    await browser.close()
  }
}

/** The moment at which the condition is first seen to hold. */
async function momentOf(holds: () => Promise<boolean>, everyMs = 100): Promise<number> {
  const endAt = performance.now() + 120_000
  while (!(await holds())) {
    if (performance.now() > endAt) throw new Error(`not within two minutes: ${String(holds)}`)
    await wait(everyMs)
  }
  return performance.now()
}

const secondsBetween = (from: number, to: number) => Math.max(0, to - from) / 1000
const hasButton = (page: Page, name: string) => () =>
  page.getByRole('button', { name, exact: true, disabled: false }).first().isVisible()

/** Switches a node off, and returns the moment at which PVE's API shows that. */
async function loseNode({ simulator, api }: Lab, afterMs: number): Promise<number> {
  await wait(10_000 + afterMs)
  await simulator.event('node-power-off', { node: 'cedar' })
  return momentOf(async () =>
    (await api.call('clusterStatus', {})).data.some(({ name, online }) => name === 'cedar' && !online),
  )
}

/**
 * Measures the worst of five outages, each in a new cluster. `measure` returns when PVE shows the outage and when
 * Steward does.
 */
const outage = (figure: string, measure: (lab: Lab, afterMs: number) => Promise<[number, number]>): Benchmark => ({
  figures: [figure],
  async run() {
    const seconds: number[] = []
    for (const afterMs of offsetsMs) seconds.push(secondsBetween(...(await withLab((lab) => measure(lab, afterMs)))))
    return [resultWithMaximum(figure, Math.max(...seconds), 3, 's')]
  },
})

const nodeOnPage = outage('notice.node-seconds', (lab, afterMs) =>
  withPage(lab, async (page) => [
    await loseNode(lab, afterMs),
    await momentOf(() => page.getByText('cedar is offline').first().isVisible()),
  ]),
)

const nodeInMetrics = outage('notice.scrape-seconds', (lab, afterMs) =>
  Promise.all([
    loseNode(lab, afterMs),
    momentOf(async () => (await scrapeMetrics(lab)).includes('pve_up{id="node/cedar"} 0'), 1000),
  ]),
)

const pihole = { node: 'alder', vmid: 102 }

/**
 * Measures how soon an open page shows that a container was stopped or started in PVE. Reports the worst of ten tasks.
 */
const guestState: Benchmark = {
  figures: ['notice.guest-seconds'],
  run: () =>
    withLab((lab) =>
      withPage(lab, async (page) => {
        const { api, steward } = lab
        await page.goto(`${steward.url}/c/cluster/guests/${pihole.vmid}`)
        await momentOf(hasButton(page, 'Shutdown'))
        const seconds: number[] = []
        for (const afterMs of offsetsMs)
          for (const [call, button] of [
            ['stop', 'Start'],
            ['start', 'Shutdown'],
          ] as const) {
            await wait(12_000 + afterMs)
            if (await hasButton(page, button)()) throw new Error(`${button} is enabled before the task`)
            const upid = await sendPower(api, 'lxc', pihole, call)
            const endedAt = await momentOf(
              async () => (await api.call('taskStatus', { node: pihole.node, upid })).data.status === 'stopped',
            )
            seconds.push(secondsBetween(endedAt, await momentOf(hasButton(page, button))))
          }
        return [resultWithMaximum('notice.guest-seconds', Math.max(...seconds), 4, 's')]
      }),
    ),
}

const containers = [pihole, { node: 'cedar', vmid: 106 }, { node: 'alder', vmid: 107 }, { node: 'birch', vmid: 109 }]

/** Measures the time from an ignored shutdown until the button to force it appears. Reports the worst of four. */
const hangingShutdown: Benchmark = {
  figures: ['notice.hang-seconds'],
  run: () =>
    withLab((lab) =>
      withPage(lab, async (page) => {
        const seconds: number[] = []
        for (const guest of containers) {
          await lab.simulator.event('guest-set', { vmid: guest.vmid, behaviour: 'ignores-acpi' })
          await page.goto(`${lab.steward.url}/c/cluster/guests/${guest.vmid}`)
          await momentOf(hasButton(page, 'Shutdown'))
          const from = performance.now()
          await sendPower(lab.api, 'lxc', guest, 'shutdown')
          seconds.push(secondsBetween(from, await momentOf(hasButton(page, 'Force stop'))))
        }
        return [resultWithMaximum('notice.hang-seconds', Math.max(...seconds), 15, 's')]
      }),
    ),
}

/** Measures the time from a failed start in PVE's task list until a page names a cause that only its log has. */
const failedStart: Benchmark = {
  figures: ['notice.cause-seconds'],
  run: () =>
    withLab((lab) =>
      withPage(lab, async (page) => {
        const seconds: number[] = []
        const vm = { node: 'birch', vmid: 110 }
        for (const [round, afterMs] of offsetsMs.entries()) {
          // The two causes alternate, so that the last headline does not count.
          const [config, cause] =
            round % 2 === 0
              ? [{ memory: 4_000_000, kvm: 1 }, /start:.* memory/]
              : [{ memory: 512, kvm: 0, cpu: 'host' }, /start:.* CPU type/]
          await lab.simulator.event('guest-set', { vmid: vm.vmid, state: 'stopped', config })
          await wait(12_000 + afterMs)
          const upid = await sendPower(lab.api, 'qemu', vm, 'start')
          const listedAt = await momentOf(async () =>
            (await lab.api.call('clusterTasks', {})).data.some((task) => task.upid === upid && task.endtime),
          )
          seconds.push(
            secondsBetween(listedAt, await momentOf(() => page.getByRole('heading', { name: cause }).isVisible())),
          )
        }
        return [resultWithMaximum('notice.cause-seconds', Math.max(...seconds), 6, 's')]
      }),
    ),
}

/** A page fails right after a check, which is the worst moment. No page or board is open. */
const serviceOutage: Benchmark = {
  figures: ['notice.service-seconds'],
  run: () =>
    withLab(async ({ steward }) => {
      const pages = await serveTenWebPages(steward)
      try {
        const vmid = await pages.failAfterNextCheck()
        const from = Date.now() / 1000
        // Asking earlier would speed up Steward's polling.
        await wait(240_000)
        const { rows } = await (await openScheduleClient(steward)).ask<CollectionReply<FindingRow>>('/findings')
        const openedAt = rows.find(({ id }) => id === `guest-page-down:guest/${vmid}`)?.confirmedAt ?? Infinity
        return [resultWithMaximum('notice.service-seconds', openedAt - from, 200, 's')]
      } finally {
        pages.close()
      }
    }),
}

/** Lists the content of a shared storage that has just gone offline, and waits for the rows of all nodes. */
const storageOutage: Benchmark = {
  figures: ['notice.storage-seconds'],
  run: () =>
    withLab(async ({ simulator, steward }) => {
      const { ask } = await openScheduleClient(steward)
      const available = async () =>
        (await ask<CollectionReply<StorageRow>>('/storages')).rows.filter(({ state }) => state === 'available')
      const target = (await available()).find(({ shared }) => shared)
      if (!target) throw new Error('the scenario has no shared storage')
      const { node, storage } = target
      await simulator.event('storage-offline', { storage })
      const reply = await ask(`/pve/nodes/${node}/storage/${storage}/content`).catch(String)
      if (!String(reply).includes('is not online')) throw new Error(`unexpected reply: ${JSON.stringify(reply)}`)
      const from = performance.now()
      while ((await available()).some((row) => row.storage === storage)) await wait(200)
      return [resultWithMaximum('notice.storage-seconds', (performance.now() - from) / 1000, 10, 's')]
    }),
}

export const detectionDelayBenchmarks: readonly Benchmark[] = [
  // First, because it takes minutes, in which the benchmarks beside it finish their initial scans.
  serviceOutage,
  nodeOnPage,
  nodeInMetrics,
  guestState,
  hangingShutdown,
  failedStart,
  storageOutage,
]
