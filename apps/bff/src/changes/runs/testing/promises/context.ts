import { createApi, createTransport, signIn, type PveApi, type PveTransport } from '@steward/pve-client'
import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import type { Simulator } from '@steward/testing/start-simulator'
import type { Source } from '../../../../pve/readers/cluster-poller.ts'
import { readOnce } from '../../../../pve/readers/read-once.ts'
import type { Clock } from '../../../../runtime/clock.ts'
import { hurriedClock, wayFor, worldText, type Rig } from '../harness-rig.ts'
import type { RandomWorld } from './worlds.ts'

/** A user in a random world, with the rows on their pages. */
export type TestContext = { rig: Rig; user: string; rows: Rows; source: Source }
export type Rows = { guests: GuestRow[]; nodes: NodeRow[]; storages: StorageRow[] }

export type Visit = {
  /** Reads the cluster again, as Steward does before a user presses the next button. */
  look(): Promise<TestContext>
  leave(): Promise<void>
}

type Signed = { transport: PveTransport; api: PveApi }

export async function visit(simulator: Simulator, { pve, user, world }: RandomWorld): Promise<Visit> {
  await simulator.ask('/world', { world, pve, speed: 200, name: 'random' })
  return enter(simulator, user)
}

/** Signs in to the world that the simulator plays. */
export async function enter(simulator: Simulator, user: string): Promise<Visit> {
  const { nodes, readingToken } = await simulator.ask<Simulator>('/state')
  const clock: Clock = hurriedClock(simulator)
  const open = () => createTransport({ endpoints: nodes, now: () => clock.now() })
  const reading = open()
  const reader: Signed = { transport: reading, api: createApi(reading, { kind: 'token', token: readingToken }) }
  const signedIn = await signInto(open(), user)
  return {
    async look() {
      const [source, rights, worldBefore] = await Promise.all([
        readOnce({ ...reader, clock, guests: 20 }),
        signedIn.api.call('accessPermissions', {}),
        worldText(simulator),
      ])
      const own = wayFor({ user, api: signedIn.api, nodes, clock, source, rights: rights.data })
      const { access } = own.clusterView().view
      const { guests, nodes: hosts, storages } = source.picture()
      const seen = <Row, Shown>(rows: Iterable<Row>, show: (row: Row) => Shown | null) =>
        [...rows].flatMap((row) => show(row) ?? [])
      return {
        rig: { simulator, ...signedIn, own, clock, worldBefore, hasRun: false },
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
