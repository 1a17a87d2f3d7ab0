import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('home-lab')))
afterAll(() => world.end())

const card = { vmid: 107, nic: 'net0', bridge: 'vmbr0', undoIfUnreachable: false }
async function lineAfter(input: object): Promise<string> {
  const act = (await world.plan('guest-network', { ...card, ...input })).steps[0]?.act
  const line = act?.kind === 'pve' ? act.parameters['net0'] : null
  return typeof line === 'string' ? line : ''
}

test('an edit of a card keeps its VLAN and gateway unless they are null', async () => {
  await world.run('guest-network', { ...card, vlan: 30, ipv4: 'static', address4: '10.9.0.7/24', gateway4: '10.9.0.1' })
  const kept = await lineAfter({ address4: '10.9.0.8/24' })
  expect(kept.split(',')).toEqual(expect.arrayContaining(['tag=30', 'gw=10.9.0.1', 'ip=10.9.0.8/24']))
  expect(await lineAfter({ vlan: null, gateway4: null })).toMatch(/^(?!.*(tag|gw)=).*ip=10\.9\.0\.7/)
})

test('the input of a plan has the presets, and gives the same plan again', async () => {
  const prune = { storage: 'nas', node: 'alder', 'keep-last': 1 }
  const plan = await world.plan('backup-prune', prune)
  expect(plan.input).toMatchObject({ 'keep-last': 1, 'keep-daily': 7, 'keep-weekly': 4 })
  expect((await world.plan('backup-prune', plan.input as object)).hash).toBe(plan.hash)
})

test('the runs of an ad-hoc batch get their presets too', async () => {
  const { input } = await world.plan('many', {
    runs: [{ runbook: 'guest-network', input: { vmid: 101, nic: 'net0', bridge: 'vmbr0', mtu: 1400 } }],
  })
  expect(input).toMatchObject({ runs: [{ input: { undoIfUnreachable: true } }] })
})
