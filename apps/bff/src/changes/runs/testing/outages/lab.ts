import type { RunPlan, RunReply } from '@steward/contracts'
import type { Simulator } from '@steward/testing/start-simulator'
import { waitUntilIdle } from '../../../../testing/time.ts'
import type { SimulatorState } from '../promises/broken-promises.ts'
import { setUpSsh } from '../ssh.ts'
import { tickUntil } from '../steps.ts'
import { params, pressKey, type RunWorld } from '../world.ts'

export type LabRequest = { runbook: string; input: unknown }
export type ClusterTruth = SimulatorState & {
  tasks: { type: string; id: string; status?: string }[]
  nodes: {
    name: string
    ip: string
    member: boolean
    power: string
    apiOpen: boolean
    maintenance: boolean
    quorate: boolean
    members: string[]
  }[]
}

/** Steward and a simulated cluster, with an address and SSH access for every node, in time that the test advances. */
export type OutageLab = RunWorld & {
  truth(): Promise<ClusterTruth>
  /** Lets seconds pass until `look` returns a value; null if it has not by then. */
  within<T>(seconds: number, look: () => Promise<T | null | undefined | false>): Promise<T | null>
  /** Like `within`, for what has to happen: it throws if that takes ten minutes. */
  until<T>(what: string, look: () => Promise<T | null | undefined | false>): Promise<T>
  /** Starts the plan, with whatever it asks to be typed. */
  begin(plan: RunPlan): Promise<number>
  /** Waits until the plan is possible, and carries it out. */
  carryOut(request: LabRequest): Promise<RunReply>
  stateOf(node: string): Promise<string | undefined>
  /** The join of a node at its current certificate. */
  joinOf(node: string): Promise<LabRequest>
}

const password = 'steward-demo'

export const hasStopped = ({ endedAt, state }: RunReply): boolean => endedAt !== null || state === 'needs-attention'

export const obstaclesOf = ({ checks }: RunPlan): string =>
  JSON.stringify(checks.flatMap(({ level, says }) => (level === 'block' ? [says] : [])))

export async function openLab(world: RunWorld): Promise<OutageLab> {
  const { root, simulator } = world
  const endpoints = simulator.nodes.map(({ name, host, port }) => ({ node: name, host, port }))
  await root.call('updateConnection', { params, body: { endpoints } })
  await setUpSsh(world)
  // Repairs go by what was last read from a node before it died.
  await waitUntilIdle()
  const lab: OutageLab = {
    ...world,
    truth: () => simulator.ask<ClusterTruth>('/world'),
    // A tick is one simulated second at the speed of the worlds.
    within: (seconds, look) => tickUntil(world, { ticks: seconds, tickSec: 1 }, look),
    async until(what, look) {
      const found = await lab.within(600, look)
      if (found === null) throw new Error(`timed out waiting for ${what}`)
      return found
    },
    async begin({ runbook, input, hash, confirm }) {
      const body = { runbook, input, hash, key: pressKey(), ...(confirm !== null && { confirm }) }
      return (await root.call('startRun', { params, body })).id
    },
    async carryOut({ runbook, input }) {
      let obstacle = ''
      const start = async () => {
        const plan = await world.plan(runbook, input)
        obstacle = obstaclesOf(plan)
        return !plan.blocked && lab.begin(plan)
      }
      const id = await lab.within(90, () => start().catch((error: unknown) => void (obstacle = String(error))))
      if (id === null) throw new Error(`${runbook} ${JSON.stringify(input)} cannot be started: ${obstacle}`)
      return lab.until(`the end of ${runbook}`, async () => {
        const run = await world.read(id)
        return (hasStopped(run) || run.pausedFor === 'person') && run
      })
    },
    stateOf: async (node) => (await root.call('listNodes', { params })).rows.find(({ name }) => name === node)?.state,
    async joinOf(node) {
      const { host, port, fingerprint } =
        (await simulator.ask<Simulator>('/state')).nodes.find(({ name }) => name === node) ?? {}
      return {
        runbook: 'cluster-join',
        input: { address: host, port, fingerprint, password, clusterPassword: password },
      }
    },
  }
  return lab
}
