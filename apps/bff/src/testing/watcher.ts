import type { Observed, Profile } from '@steward/diagnostics'
import { createApi, createTransport, signIn, type PveApi } from '@steward/pve-client'
import { emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { openSimulator } from '@steward/testing/open-simulator'
import type { Simulator } from '@steward/testing/start-simulator'
import { judgeOnce, type Judgement } from '../pve/diagnosis/judge-once.ts'
import { nothingObserved, observe } from '../pve/diagnosis/observe.ts'
import type { Source } from '../pve/readers/cluster-poller.ts'
import { readOnce } from '../pve/readers/read-once.ts'
import { seconds, systemClock, type Clock } from '../runtime/clock.ts'

/** Reads a simulated world from time to time, and keeps the same memory between readings as Steward. */
export type Watcher = {
  simulator: Simulator
  /** Reads everything at the world's current time. */
  read(): Promise<Judge>
  /** Advances the world's time and the watcher's. */
  wait(seconds: number): Promise<void>
  /** Treats a node as Steward does when the cluster no longer lists it. */
  setAside(node: string): void
  /** The API as root, on the first node. */
  root(): Promise<PveApi>
  end(): Promise<void>
}
export type Judge = (profile: Profile) => Judgement

export type WatchOptions = {
  scenario: string
  args?: readonly string[]
  /** For how many nodes the address is known; by default for all. */
  addresses?: number
}

export async function watch({ scenario, args = [], addresses }: WatchOptions): Promise<Watcher> {
  const simulator = await openSimulator(['--scenario', scenario, ...args])
  const transport = createTransport({ endpoints: simulator.nodes.slice(0, addresses) })
  const api = createApi(transport, { kind: 'token', token: simulator.readingToken })
  let aheadMs = 0
  const clock: Clock = {
    ...systemClock,
    now: () => systemClock.now() + aheadMs,
    monotonic: () => systemClock.monotonic() + aheadMs,
  }
  let clusterState: ClusterState = emptyClusterState
  let observed: Observed = nothingObserved
  return {
    simulator,
    async read() {
      const source: Source = await readOnce({ api, transport, clock, guests: 500, before: clusterState })
      const now = seconds(clock)
      const before = observed
      clusterState = source.picture()
      observed = observe(before, clusterState, now)
      return (profile) => judgeOnce(source, profile, now, before)
    },
    async wait(length) {
      await simulator.advance(length)
      aheadMs += length * 1000
    },
    setAside: (name) => transport.update(simulator.nodes.map((node) => ({ ...node, aside: node.name === name }))),
    async root() {
      const signed = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
      if (signed.kind !== 'ticket') throw new Error('root is asked for a second factor')
      return createApi(transport, signed.auth)
    },
    async end() {
      await transport.close()
      await simulator.stop()
    },
  }
}
