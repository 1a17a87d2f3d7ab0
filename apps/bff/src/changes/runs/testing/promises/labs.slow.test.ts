import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../../../testing/acquire-simulator.ts'
import type { SimulatorState } from './broken-promises.ts'
import { signInToWorld } from './context.ts'
import { seededRandom } from './draw.ts'
import { nodeRequests, offeredRunbookIds, randomRequestFor, worldOf, type RandomRequest, type World } from './offers.ts'
import { planOnly } from './planning.ts'

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
})
afterAll(() => simulator.stop())

const guestOf = ({ input }: RandomRequest, { guests }: World): number | undefined =>
  guests.find(({ vmid }) => Object.values(Object(input)).includes(vmid))?.vmid

/** Every change for each node, and for one guest of each set of settings. */
async function requestsIn(world: World): Promise<RandomRequest[]> {
  const draw = await seededRandom(1)
  const unlike = new Map(world.guests.map((guest) => [Object.keys(world.configs.get(guest.id) ?? {}).join(), guest]))
  const ofGuests = offeredRunbookIds.flatMap((runbook) => {
    const requests = [...unlike.values()].flatMap((guest) =>
      // A form can refuse what was drawn for it, so it is filled in up to three times.
      [1, 2, 3].flatMap(() => randomRequestFor(runbook, draw, { ...world, guests: [guest] }) ?? []).slice(0, 1),
    )
    // Changes that do not concern an existing guest, such as a download, are planned once.
    return [...new Map(requests.map((request) => [guestOf(request, world), request])).values()]
  })
  return [...ofGuests, ...world.nodes.flatMap(({ name }) => nodeRequests(name, draw, world))]
}

test.each(['first-installation', 'zfs-at-home', 'two-nodes', 'small-firm', 'upgraded'])(
  'every offered change can be planned in %s',
  { timeout: 120_000 },
  async (name) => {
    await simulator.ask('/scenario', { name, speed: 200, quiet: true })
    const visitor = await signInToWorld(simulator, 'root@pam')
    const place = await visitor.look()
    const requests = await requestsIn(worldOf(place.rows, await simulator.ask<SimulatorState>('/world')))
    const failed: string[] = []
    for (const request of requests) {
      const plan = await planOnly(place, request).catch(String)
      if (plan === null || typeof plan === 'string') failed.push(`${JSON.stringify(request)}: ${plan ?? 'refused'}`)
    }
    await visitor.leave()
    expect(failed).toEqual([])
    expect(new Set(requests.map(({ runbook }) => runbook)).size).toBeGreaterThan(25)
  },
)

const stoppedVm = (vmid: number, node: string, card: string) => ({
  vmid,
  node,
  run: 'stopped',
  config: { net0: `virtio,bridge=${card}` },
})

test('a plan knows on which nodes a VNet is, and whether it takes a VLAN tag', async () => {
  const world = {
    cluster: { name: 'office' },
    nodes: [{ name: 'a' }, { name: 'b' }],
    storages: [{ id: 'local-lvm', type: 'lvmthin', content: 'images', total: 1e12 }],
    vnets: [{ vnet: 'dmz', zone: 'edge', nodes: ['a'] }],
    guests: [stoppedVm(100, 'a', 'dmz'), stoppedVm(101, 'b', 'dmz'), stoppedVm(102, 'a', 'dmz,tag=5')],
  }
  await simulator.ask('/world', { world, pve: '9.2' })
  const visitor = await signInToWorld(simulator, 'root@pam')
  const place = await visitor.look()
  const said = async (vmid: number) => {
    const plan = await planOnly(place, { runbook: 'guest-power', input: { vmid, action: 'start' } })
    return plan?.checks.flatMap(({ says }) => (says.key.startsWith('card.') ? [says.key] : []))
  }
  expect([await said(100), await said(101), await said(102)]).toEqual([[], ['card.no-vnet'], ['card.vnet-tag']])
  await visitor.leave()
})
