import type { ObservedSince, Profile } from '@steward/diagnostics'
import { createApi, createTransport, signIn, type PveApi } from '@steward/pve-client'
import { emptyClusterState, type ClusterState } from '@steward/cluster-state'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from './acquire-simulator.ts'
import { diagnoseOnce, type OneOffDiagnosis } from '../health/problems/diagnose-once.ts'
import { observeDisks } from '../health/problems/disk-observations.ts'
import { emptyObservations, updateObservations } from '../health/problems/observations.ts'
import type { ReadingsSource } from '../pve/readers/cluster-poller.ts'
import { readClusterOnce } from '../pve/readers/read-once.ts'
import { unixSeconds, systemClock, type Clock } from '../runtime/clock.ts'

/** Reads a simulated world from time to time, and keeps the same memory between readings as Steward. */
export type ScenarioWatcher = {
  simulator: Simulator
  /** Reads everything at the world's current time. */
  read(): Promise<ProfileDiagnoser>
  /** Advances the world's time and the watcher's. */
  wait(seconds: number): Promise<void>
  /** Treats a node as Steward does when the cluster no longer lists it. */
  setAside(node: string): void
  /** The API as root, on the first node. */
  root(): Promise<PveApi>
  end(): Promise<void>
}
export type ProfileDiagnoser = (profile: Profile) => OneOffDiagnosis

export type WatchOptions = {
  scenario: string
  args?: readonly string[]
  /** For how many nodes the address is known; by default for all. */
  addresses?: number
}

export async function watchScenario({ scenario, args = [], addresses }: WatchOptions): Promise<ScenarioWatcher> {
  const simulator = await acquireSimulatorWithSsh(['--scenario', scenario, ...args])
  const transport = createTransport({ endpoints: simulator.nodes.slice(0, addresses) })
  const api = createApi(transport, { kind: 'token', token: simulator.readingToken })
  let aheadMs = 0
  const clock: Clock = {
    ...systemClock,
    now: () => systemClock.now() + aheadMs,
    monotonic: () => systemClock.monotonic() + aheadMs,
  }
  let clusterState: ClusterState = emptyClusterState
  let observed: ObservedSince = emptyObservations
  return {
    simulator,
    async read() {
      const source: ReadingsSource = await readClusterOnce({ api, transport, clock, guests: 500, before: clusterState })
      const now = unixSeconds(clock)
      const before = observed
      clusterState = source.clusterState()
      observed = observeDisks(updateObservations(before, clusterState, now), source.gathered().inputs, now)
      return (profile) => diagnoseOnce(source, profile, now, before)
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
