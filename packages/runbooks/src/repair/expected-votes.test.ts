import { expect, test } from 'vitest'
import type { ClusterPartition, PveReader, QdeviceNow } from '../pve-reader.ts'
import { clusterExpected } from './expected-votes.ts'

type World = { online: string[] | null; members?: number; device?: QdeviceNow['state'] }
async function planFor({ online, members = 3, device }: World) {
  const side: ClusterPartition | null = online && {
    quorate: false,
    members: Array.from({ length: members }, (_, at) => ({ node: `pve${at + 1}`, votes: 1 })),
    online,
    ha: [],
  }
  const pve = {
    node: { partition: async () => side, liveness: async () => 'silent', configuredGuests: async () => [] },
    storage: { on: async () => [] },
    cluster: {
      nodes: async () => [],
      // An earlier reading still counts a node that has just failed.
      votes: async () => ({ present: 2, needed: 2, ofNode: {} }),
    },
    at: async () => ({
      cluster: { qdevice: async () => (device === undefined ? null : { host: '10.0.0.9', state: device }) },
    }),
  } as unknown as PveReader
  const input = { node: 'pve1' }
  const readings = await clusterExpected.read(input, pve)
  const steps = clusterExpected.steps(input, readings, () => {
    throw new Error('nothing is known yet')
  })
  return { title: clusterExpected.title(input, readings), acts: steps.flatMap(({ act }) => act ?? []) }
}
const commandOf = async (world: World) =>
  (await planFor(world)).acts.map((act) => ('command' in act ? act.command : null))

test('the expected votes are those of this side and of a QDevice that votes', async () => {
  expect(await commandOf({ online: ['pve1'] })).toEqual([{ name: 'pvecm-expected', votes: 1 }])
  expect(await commandOf({ online: ['pve1'], members: 4, device: 'Connected' })).toMatchObject([{ votes: 2 }])
  expect(await commandOf({ online: ['pve1'], members: 4, device: 'Disconnected' })).toMatchObject([{ votes: 1 }])
  expect(await commandOf({ online: ['pve1'], members: 5, device: 'Connected' })).toMatchObject([{ votes: 5 }])
})

test('the number of votes is left out while the node does not answer', async () => {
  expect(await planFor({ online: null })).toEqual({ title: { key: 'expected.title-silent' }, acts: [] })
})
