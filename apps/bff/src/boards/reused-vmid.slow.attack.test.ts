import type { BoardTile } from '@steward/contracts'
import type { RawCall } from '@steward/pve-client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../testing/steward.ts'
import { testBoardId, openBoardWorld, testPin, boardViewOf, testTile, type BoardWorld } from './testing/helpers.ts'

const vmid = 900
const params = { board: testBoardId, cluster: 'cluster' }
let world: BoardWorld
beforeAll(async () => void (world = await openBoardWorld()))
afterAll(() => world.end())

async function runTask(method: RawCall['method'], path: string, args: Record<string, string | number> = {}) {
  await callAsRoot(world.simulator, { method, path: `/nodes/chestnut/qemu${path}`, args })
  await world.simulator.advance(30)
}
async function create(name: string) {
  await runTask('POST', '', { vmid, name, memory: 64, net0: 'virtio,bridge=vmbr0' })
  await runTask('POST', `/${vmid}/status/start`)
}
const until = (what: string, check: () => Promise<boolean>) =>
  eventually(() => {
    world.steward.clock.jump(3)
    return check()
  }, what)
const savedTiles = async (): Promise<BoardTile[]> => (await world.root.call('listBoards'))[0]?.tiles ?? []

test('a tile neither shows nor controls the successor of its guest, until an administrator chooses that one', async () => {
  const films = testTile('1', 'Films', String(vmid), { actions: ['restart', 'shutdown'] })
  await create('films')
  await world.saveBoard({ pin: testPin, tiles: [films] })
  await world.root.call('makeBoardAccess', { params })
  const tablet = await world.paired('Kitchen')
  const shown = async () => boardViewOf(await tablet.call('readBoard')).tiles[0]
  await until('the first guest', async () => (await shown())?.state === 'works')
  expect((await shown())?.actions).toEqual(['restart', 'shutdown'])
  const inOpenEditor = await savedTiles()
  const removal = await world.root.call('planRun', { params, body: { runbook: 'guest-delete', input: { vmid } } })
  expect(removal.checks.map(({ says }) => says.key)).toContain('delete.on-board')

  await runTask('POST', `/${vmid}/status/stop`)
  await runTask('DELETE', `/${vmid}`)
  await create('payroll')
  await until('the successor', async () => {
    const isListed = (await world.guests()).some(({ name, state }) => name === 'payroll' && state === 'running')
    if (isListed) expect(await shown()).toMatchObject({ state: 'unknown', actions: [] })
    return isListed && (await savedTiles()).some(({ watches }) => watches.some((watch) => 'isReplaced' in watch))
  })
  await world.saveBoard({ tiles: inOpenEditor })
  expect(await shown()).toMatchObject({ state: 'unknown', actions: [], backupAt: null })
  // A new token would get no permissions on it.
  expect(await world.root.call('listBoardAccess', { params: { board: testBoardId } })).toEqual([])

  await world.saveBoard({ tiles: [films] })
  await world.root.call('makeBoardAccess', { params })
  await until('the chosen guest', async () => (await shown())?.state === 'works')
  expect((await shown())?.actions).toEqual(['restart', 'shutdown'])

  // Even a token with permissions on the VMID does nothing for the former guest's tile.
  await world.saveBoard({ tiles: inOpenEditor })
  const body = { tile: films.id, action: 'shutdown', pin: testPin, key: 'press0000000000000001' } as const
  expect(await tablet.call('pressTile', { body })).toEqual({ result: 'not-now' })
})
