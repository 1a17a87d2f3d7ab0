import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import type { RunPlan, RunReply } from '@steward/contracts'
import { hasStopped } from '../../changes/runs/testing/outages/lab.ts'
import { cluster, openWorld, params, pressKey, type RunWorld } from '../../changes/runs/testing/world.ts'
import { saveTarget } from '../../outbound/notifications/testing/helpers.ts'
import { testBoardId, testTile } from '../../boards/testing/helpers.ts'
import { finishWork } from '../idle.ts'
import { listenOnFreePort } from '../listen.ts'
import { callAsRoot, waitUntilIdle } from '../steward.ts'
import { advanceAll, passTime } from '../time.ts'
import type { NotificationMessage } from '../../outbound/notifications/compose.ts'
import type { Truth } from './truth.ts'

export const vms = [101, 103, 105]
export const vmids = [101, 102, 103, 104, 105]
export const nodes = ['ash', 'beech', 'chestnut']
export const board = {
  name: 'Home',
  locale: 'en' as const,
  notices: [],
  tiles: vmids.map((vmid, index) => testTile(String(index), String(vmid), String(vmid))),
}

/** What a webhook has got, and what was true at that moment and one step before, which Steward may not have seen end. */
export type SentMessage = Pick<NotificationMessage, 'title' | 'severity'> & {
  text: string
  incident: NotificationMessage['incident'] | null
  truths: Truth[]
}

/** A healthy cluster with HA, two nightly backup jobs, a web page and a tile for each guest, and notifications. */
export type Lab = {
  world: RunWorld
  messages: SentMessage[]
  /** Backups that a restore test has read, so that Steward can know their condition. */
  testedBackups: Set<string>
  /** Guests that the user has stopped, and that have not run since. */
  turnedOff: Set<number>
  now(): number
  truth(): Promise<Truth>
  /** Lets time pass in one step, and waits for Steward's readings. */
  step(seconds: number): Promise<void>
  /** The same for a short time, in which a call at which PVE waits also takes its time on Steward's clock. */
  stepInSync(seconds: number): Promise<void>
  /** Skips to the next turn of both backup jobs, and waits for their end. */
  passNight(): Promise<void>
  restart(): Promise<void>
  carryOut(plan: RunPlan): Promise<RunReply>
  end(): Promise<void>
}

const day = 86_400
/** Both jobs end within this time after the first one begins. */
const nightSec = 1800

export async function openLab(): Promise<Lab> {
  const world = await openWorld('healthy', 1)
  const messages: Lab['messages'] = []
  let lastTruths: Truth[] = []
  const receiver = createServer((request, response) => {
    void text(request).then(async (body) => {
      messages.push({ ...JSON.parse(body), truths: [...lastTruths, await world.simulator.ask<Truth>('/truth')] })
      return response.end('ok')
    })
  })
  const now = () => Math.floor(world.steward.clock.now() / 1000)
  const nightAt = Math.floor(now() / 60) * 60 + 8 * 3600
  let signedInAt = now()

  async function signIn() {
    await world.root.signIn(cluster)
    signedInAt = now()
  }
  const lab: Lab = {
    world,
    messages,
    testedBackups: new Set(),
    turnedOff: new Set(),
    now,
    async truth() {
      const truth = await world.simulator.ask<Truth>('/truth')
      lastTruths = [...lastTruths.slice(-1), truth]
      return truth
    },
    async step(seconds) {
      // PVE goes first, because it needs a while to catch up with hours.
      await passTime(world, seconds)
      if (now() - signedInAt > 3600) await signIn()
    },
    async stepInSync(seconds) {
      await advanceAll(seconds * 1000)
      await waitUntilIdle()
      if (now() - signedInAt > 3600) await signIn()
    },
    async passNight() {
      await lab.step((((nightAt - now()) % day) + day) % day)
      for (let passed = 0; passed < nightSec; passed += 300) await lab.step(300)
    },
    async restart() {
      await world.restart(world.steward.clock)
      await signIn()
      await waitUntilIdle()
    },
    async carryOut({ runbook, input, hash, confirm }) {
      const body = { runbook, input, hash, key: pressKey(), ...(confirm !== null && { confirm }) }
      const { id } = await world.root.call('startRun', { params, body })
      for (let passed = 0; passed < 1800; passed += 5) {
        await finishWork()
        const run = await world.read(id)
        if (hasStopped(run) || run.pausedFor === 'person') return run
        await advanceAll(5000)
      }
      throw new Error(`${runbook} ${JSON.stringify(input)} neither ends nor asks`)
    },
    async end() {
      await world.end()
      receiver.close()
    },
  }
  await setUpCluster(world, nightAt)
  await setUpSteward(lab, await listenOnFreePort(receiver))
  return lab
}

async function setUpCluster({ simulator }: RunWorld, nightAt: number): Promise<void> {
  const timeOf = (at: number) => new Date(at * 1000).toTimeString().slice(0, 5)
  const offsite = { id: 'offsite', type: 'nfs', content: 'backup', shared: true, total: 2 ** 43, used: 2 ** 40 }
  await simulator.ask('/world', { storages: [offsite] })
  const job = { id: 'backup-offsite', storage: 'offsite', all: 1, 'prune-backups': 'keep-daily=7' }
  for (const [method, path, args] of [
    ['POST', '/cluster/backup', { ...job, schedule: timeOf(nightAt) }],
    ['PUT', '/cluster/backup/backup-nightly', { schedule: timeOf(nightAt + nightSec / 2) }],
    ['POST', '/cluster/ha/resources', { sid: 'vm:103' }],
  ] as const)
    await callAsRoot(simulator, { method, path, args })
  await simulator.event('backup-jobs-schedule')
}

async function setUpSteward(lab: Lab, receiverPort: number): Promise<void> {
  const { world } = lab
  const endpoints = world.simulator.nodes.map(({ name, host, port }) => ({ node: name, host, port }))
  await world.root.call('updateConnection', { params, body: { endpoints } })
  for (const vmid of vmids)
    await lab.carryOut(await world.plan('guest-web-page', { vmid, url: `http://guest-${vmid}.home.arpa/` }))
  await world.root.call('saveBoard', { params: { board: testBoardId }, body: { ...board, version: 0 } })
  await world.root.call('createRestoreTestToken', { params })
  await saveTarget(world, 'phone00000000000', {
    kind: 'webhook',
    settings: { format: 'json' },
    secrets: { url: `http://127.0.0.1:${receiverPort}/` },
  })
  for (const seconds of [60, 60]) await lab.step(seconds)
  await world.root.call('tellNow', { params })
}
