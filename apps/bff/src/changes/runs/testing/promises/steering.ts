import type { Simulator } from '@steward/testing/start-simulator'
import type { SimulatorState } from './broken-promises.ts'
import { openRandomWorld, type TestContext } from './context.ts'
import { seededRandom, type SeededRandom } from './draw.ts'
import { randomRequestFor, type RandomRequest, type World } from './offers.ts'
import { planOnly, readWorldFor } from './planning.ts'
import { tryAndRecord, type Tally } from './trial.ts'
import { randomWorld, type RandomWorld } from './worlds.ts'

const maxWorlds = 20
const drawsPerWorld = 12

/** Runbooks that need the result of another runbook. */
const preparedBy: Readonly<Record<string, string>> = {
  'guest-disk-attach': 'guest-disk-detach',
  'guest-disk-delete': 'guest-disk-detach',
}

const plugDisk =
  (partitions: string[]) =>
  (simulator: Simulator, { nodes }: RandomWorld['world']) =>
    simulator.event('disk-plug', {
      node: nodes[0]?.name,
      disk: { devpath: '/dev/sdx', serial: 'NEW', size: 1e12, partitions },
    })

/** Faults and spare disks, which random worlds do not have. */
const faults: Readonly<Record<string, (simulator: Simulator, world: RandomWorld['world']) => Promise<unknown>>> = {
  'disk-use': plugDisk([]),
  'disk-wipe': plugDisk(['ntfs']),
  'storage-mount': (simulator, { nodes, storages }) =>
    simulator.event('storage-unmount', {
      node: nodes[0]?.name,
      storage: storages.find(({ type }) => type === 'dir')?.id,
    }),
  async 'guest-own-address'(simulator, { guests }) {
    for (const { vmid } of guests.filter(({ type }) => type !== 'lxc'))
      await simulator.event('guest-set', { vmid, config: { net0: 'virtio=BC:24:11:FF:00:00,bridge=vmbr0' } })
  },
}

/** Drawing a world costs much less than opening it, so those that offer little are passed over. */
const isRich = ({ world: { nodes, guests, storages } }: RandomWorld): boolean =>
  nodes.length > 1 &&
  ['pbs', 'zfspool'].every((wanted) => storages.some(({ type }) => type === wanted)) &&
  guests.some((guest) => 'snapshots' in guest) &&
  guests.some(({ type }) => type === 'lxc') &&
  guests.some(({ config }) => 'template' in config && 'ciuser' in config)

/** Tries a runbook as root@pam, in a fixed series of worlds and with plans that are not blocked, until it succeeds. */
export async function steerToSuccess(simulator: Simulator, runbook: string, tally: Tally): Promise<void> {
  for (let seed = 1, opened = 0; opened < maxWorlds && !tally.succeeded.includes(runbook); seed += 1) {
    const draw = await seededRandom(seed)
    const world = randomWorld(draw)
    if (!isRich(world)) continue
    opened += 1
    const visitor = await openRandomWorld(simulator, { ...world, user: 'root@pam' })
    try {
      await faults[runbook]?.(simulator, world.world)
      for (const id of [preparedBy[runbook] ?? [], runbook].flat()) {
        const place = await visitor.look()
        const before = await simulator.ask<SimulatorState>('/world')
        const request = await drawUnblocked(id, place, await readWorldFor(id, place, before), draw)
        const withoutFaults = { ...draw, chance: () => false }
        if (request)
          await tryAndRecord({ ...place, before, draw: withoutFaults, tally }, request, { seed, pve: world.pve })
      }
    } finally {
      await visitor.leave()
    }
  }
}

async function drawUnblocked(
  runbook: string,
  place: TestContext,
  world: World,
  draw: SeededRandom,
): Promise<RandomRequest | null> {
  for (let drawn = 0; drawn < drawsPerWorld; drawn += 1) {
    const request = randomRequestFor(runbook, draw, world)
    if (request && (await planOnly(place, request))?.blocked === false) return request
  }
  return null
}
