import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunPlan, RunReply } from '@steward/contracts'
import type { SimulatorInfo, Simulator } from '@steward/testing/start-simulator'
import { openSimulator } from '../../../testing/simulator.ts'
import {
  simulatorEnvironment,
  eventually,
  guestsOf,
  startSteward,
  testClock,
  type TestBrowser,
  type TestClock,
  type TestSteward,
} from '../../../testing/steward.ts'

/** Steward with a simulated world and a signed-in root, for tests of runs. */
export type RunWorld = {
  simulator: Simulator
  steward: TestSteward
  root: TestBrowser
  plan(runbook: string, input: unknown, browser?: TestBrowser): Promise<RunPlan>
  start(runbook: string, input: unknown, more?: object): Promise<{ plan: RunPlan; id: number }>
  read(id: number): Promise<RunReply>
  /** Waits until the run has ended or needs a user. */
  settled(id: number): Promise<RunReply>
  run(runbook: string, input: unknown, more?: object): Promise<RunReply>
  /**
   * Restarts Steward with the same data, without any signed-in user. Jumps of its clock are undone unless one is given.
   */
  restart(clock?: TestClock, whileStopped?: () => Promise<unknown>): Promise<void>
  end(): Promise<void>
}

export const cluster = 'cluster'
export const params = { cluster }

let pressed = 0
export const pressKey = () => `press-${(pressed += 1).toString().padStart(6, '0')}`

export const openWorld = async (scenario: string, speed = 20, more: readonly string[] = []): Promise<RunWorld> =>
  connectTo(await openSimulator(['--speed', String(speed), '--scenario', scenario, ...more]))

/** Opens a world from a description, which is the `world` of a world file. */
export async function openWorldOf(description: object, { speed = 20, pve = '9.3' } = {}): Promise<RunWorld> {
  const simulator = await openSimulator(['--scenario', 'single-node'])
  const ready = await simulator.ask<SimulatorInfo>('/world', { world: description, speed, pve })
  return connectTo({ ...simulator, ...ready })
}

async function connectTo(simulator: Simulator): Promise<RunWorld> {
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  const env = simulatorEnvironment(simulator, tokenFile)

  const played = { playedOutside: simulator.control, sourceAddress: '192.168.1.20', scansOnDemand: true }
  const steward = await startSteward(env, undefined, played)
  const world: RunWorld = {
    simulator,
    steward,
    root: steward.browser(),
    plan: (runbook, input, browser = world.root) => browser.call('planRun', { params, body: { runbook, input } }),
    async start(runbook, input, more = {}) {
      const plan = await world.plan(runbook, input)
      const body = { runbook, input, hash: plan.hash, key: pressKey(), ...more }
      const { id } = await world.root.call('startRun', { params, body })
      return { plan, id }
    },
    read: (id) => world.root.call('readRun', { params: { cluster, run: String(id) } }),
    settled: (id) =>
      eventually(async () => {
        // Advances Steward's time about as fast as the simulated one, so that its waits end with those of PVE.
        world.steward.clock.jump(1)
        const run = await world.read(id)
        return run.endedAt !== null || run.state === 'needs-attention' ? run : null
      }, `run ${id} to settle`),
    async run(runbook, input, more) {
      const { id } = await world.start(runbook, input, more)
      return world.settled(id)
    },
    async restart(clock = testClock(), whileStopped) {
      await world.steward.end(true)
      await whileStopped?.()
      world.steward = await startSteward(env, world.steward.dataDir, played, clock)
      world.root = world.steward.browser()
    },
    async end() {
      await world.steward.end()
      await simulator.stop()
    },
  }
  await world.root.signIn(cluster)
  await eventually(async () => (await guestsOf(world.root, cluster)).length > 0, 'the first reading')
  return world
}
