import { createApi, createTransport, signIn, type PveApi, type PveTransport } from '@steward/pve-client'
import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import type { Simulator } from '@steward/testing/start-simulator'
import type { ReadingsSource } from '../../../../pve/readers/cluster-poller.ts'
import type { Clock } from '../../../../runtime/clock.ts'
import { simulatorDrivenClock, connectionFor, worldText, type HarnessRig } from '../harness-rig.ts'
import { readClusterForPlans } from '../read-for-plans.ts'
import type { RandomWorld } from './worlds.ts'

/** A user in a random world, with the rows on their pages. */
export type TestContext = { rig: HarnessRig; user: string; rows: Rows; source: ReadingsSource }
export type Rows = { guests: GuestRow[]; nodes: NodeRow[]; storages: StorageRow[] }

export type WorldSession = {
  /** Reads the cluster again, as Steward does before a user presses the next button. */
  look(read?: typeof readClusterForPlans): Promise<TestContext>
  leave(): Promise<void>
}

type Signed = { transport: PveTransport; api: PveApi }

export async function openRandomWorld(
  simulator: Simulator,
  { pve, user, world }: RandomWorld,
  longestSleepMs?: number,
): Promise<WorldSession> {
  await simulator.ask('/world', { world, pve, speed: 200, name: 'random' })
  return signInToWorld(simulator, user, longestSleepMs)
}

/** Signs in to the world that the simulator plays. */
export async function signInToWorld(
  simulator: Simulator,
  user: string,
  longestSleepMs?: number,
): Promise<WorldSession> {
  const { nodes, readingToken } = await simulator.ask<Simulator>('/state')
  const clock: Clock = simulatorDrivenClock(simulator, longestSleepMs)
  const open = () => createTransport({ endpoints: nodes, now: () => clock.now() })
  const reading = open()
  const reader: Signed = { transport: reading, api: createApi(reading, { kind: 'token', token: readingToken }) }
  const signedIn = await signInto(open(), user)
  let confirmed = nodes
  // After a renewal, the user confirms the node's new fingerprint, as the plan has said.
  async function confirmCertificates() {
    const current = (await simulator.ask<Simulator>('/state')).nodes
    if (current.every(({ fingerprint }, at) => fingerprint === confirmed[at]?.fingerprint)) return
    confirmed = current
    for (const { transport } of [reader, signedIn]) transport.update(current)
  }
  return {
    async look(read = readClusterForPlans) {
      await confirmCertificates()
      const [source, permissions, worldBefore] = await Promise.all([
        read({ ...reader, clock, guests: 20 }),
        signedIn.api.call('accessPermissions', {}),
        worldText(simulator),
      ])
      const own = connectionFor({ user, api: signedIn.api, nodes, clock, source, rights: permissions.data })
      const { access } = own.clusterView().view
      const { guests, nodes: hosts, storages } = source.clusterState()
      const seen = <Row, Shown>(rows: Iterable<Row>, show: (row: Row) => Shown | null) =>
        [...rows].flatMap((row) => show(row) ?? [])
      return {
        rig: {
          simulator,
          ...signedIn,
          own,
          clock,
          worldBefore,
          saved: null,
          hasRun: false,
          whileWaiting: confirmCertificates,
        },
        user,
        source,
        rows: {
          guests: seen(guests.values(), access.row.guests).toSorted(byId),
          nodes: seen(hosts.values(), access.row.nodes).toSorted(byId),
          storages: seen(storages.values(), access.row.storages).toSorted(byId),
        },
      }
    },
    async leave() {
      await Promise.all([reader.transport.close(), signedIn.transport.close()])
    },
  }
}

/** PVE lists rows in another order each time, which would change what a seed draws. */
const byId = (a: { id: string }, b: { id: string }): number => (a.id < b.id ? -1 : 1)

async function signInto(transport: PveTransport, user: string): Promise<Signed> {
  const [, username = '', realm = ''] = /^(.*)@(.*)$/.exec(user) ?? []
  const ticket = await signIn(transport, { username, realm, password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error(`${user} has a second factor`)
  return { transport, api: createApi(transport, ticket.auth) }
}
