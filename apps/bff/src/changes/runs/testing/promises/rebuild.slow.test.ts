import type { Simulator } from '@steward/testing/start-simulator'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { acquireSimulatorWithSsh } from '../../../../testing/acquire-simulator.ts'
import { leaveRig, openRig, type HarnessCase } from '../harness-rig.ts'
import { playTrial } from '../harness.ts'
import type { SimulatorState } from './broken-promises.ts'
import { seededRandom } from './draw.ts'
import { plainWorld, type RandomWorld } from './worlds.ts'

const first = Number(process.env['STEWARD_FIRST_WORLD'] ?? 1000)
const seeds = Array.from({ length: Number(process.env['STEWARD_WORLDS'] ?? 8) }, (_, index) => first + index)
const password = 'steward-demo'

let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
})
afterAll(() => simulator.stop())

const disk = (name: string, use: object) => ({ devpath: `/dev/${name}`, serial: name, size: 1e12, ...use })
const locations: Record<string, object> = {
  nfs: { export: '/pve' },
  cifs: { share: 'backup', username: 'pve' },
  pbs: { username: 'pve@pbs' },
}

/** Random worlds have running guests with a missing bridge or a shared device, which PVE could not have started. */
const mayNotStart = (config: object): boolean => /hostpci|tag=30/.test(JSON.stringify(config))

/** Adds what only a rebuild looks at. Two nodes get a QDevice, because a join needs quorum. */
const withHardware = (world: RandomWorld['world'], rebuilt: string): RandomWorld['world'] => ({
  ...world,
  ...(world.nodes.length === 2 && { cluster: { name: 'clusterone', qdevice: { host: '192.168.1.5:5403' } } }),
  nodes: world.nodes.map((node) => ({
    ...node,
    // With the same serial numbers on several nodes, the disks would be shared.
    disks: [disk('sda', { used: 'LVM' }), disk('sdb', { group: 'thick' }), disk('sdc', { used: 'ZFS' })].map((one) => ({
      ...one,
      serial: `${node.name}-${one.serial}`,
    })),
  })),
  guests: world.guests.map((guest) =>
    guest.node === rebuilt && mayNotStart(guest.config) ? { ...guest, run: 'stopped' } : guest,
  ),
  storages: world.storages.map((storage) => ({
    ...storage,
    config: { ...Object(storage.config), ...locations[storage.type] },
  })),
})

const volumesIn = ({ storages, guests }: SimulatorState) => [
  ...storages.flatMap(({ id, volumes }) => volumes.map(({ name }) => `${id}:${name}`)),
  // An image in a CD drive is listed by its storage, if it exists.
  ...guests.flatMap(({ disks, disksOn }) => (disksOn === '' ? [] : disks.filter((volid) => !volid.includes(':iso/')))),
]

test.each(seeds)('a node of the random world %i is rebuilt as planned, and nothing else is lost', async (seed) => {
  const { world: drawn, pve } = plainWorld(await seededRandom(seed))
  const { node } = drawn.guests[0]!
  // The installer only creates the thin pool's storage under its usual name.
  const world = withHardware(
    seed % 2 === 0 ? JSON.parse(JSON.stringify(drawn).replaceAll('thinone', 'local-lvm')) : drawn,
    node,
  )
  const isMember = world.nodes.length > 1
  const passwords = Object.fromEntries(world.storages.map(({ id }) => [id, password]))
  const testCase: HarnessCase = {
    runbook: 'node-rebuild',
    scenario: `world ${seed}`,
    world,
    pve,
    reinstalls: node,
    ...(isMember && { joins: node }),
    input: { node, passwords, ...(isMember && { join: { password, clusterPassword: password } }) },
  }
  const rig = await openRig(simulator, testCase)
  onTestFinished(() => leaveRig(rig))
  const before = await simulator.ask<SimulatorState>('/world')
  const { record } = await playTrial(rig, testCase, {})
  const after = await simulator.ask<SimulatorState>('/world')

  const failures = record.steps.flatMap(({ id, state, problem, words }) =>
    state === 'failed' || state === 'doing' ? `${id} ${JSON.stringify(problem)} ${words}` : [],
  )
  expect(record.state, failures.join('; ')).toBe('succeeded')
  const planned: { vmid: number; way: string; wasRunning: boolean; obstacles: unknown[] }[] = Object(record.facts).work
    .guests
  for (const { vmid, wasRunning, obstacles } of planned.filter(({ way }) => way === 'disks' || way === 'backup'))
    expect(after.guests.find((guest) => guest.vmid === vmid)).toMatchObject({
      node,
      ...(wasRunning && obstacles.length === 0 && { state: 'running' }),
    })
  expect(volumesIn(before).filter((volume) => !volumesIn(after).includes(volume))).toEqual([])
  const elsewhere = ({ guests }: SimulatorState) =>
    guests.flatMap(({ node: at, vmid, config, state }) =>
      world.guests.some((guest) => guest.vmid === vmid && guest.node !== node) ? { at, vmid, config, state } : [],
    )
  expect(elsewhere(after)).toEqual(elsewhere(before))
})
