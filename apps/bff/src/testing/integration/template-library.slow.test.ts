import type { TemplateRow } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually } from '../steward.ts'

let world: RunWorld
beforeAll(async () => (world = await openWorld('home-lab', 50)), 60_000)
afterAll(() => world.end())

const list = () => world.root.call('listTemplates', { params })
const rowOf = async (vmid: number) => (await list()).rows.find((row) => row.vmid === vmid)
const newsOf = (image: string, query: { build?: string; sum?: string } = {}) =>
  world.root.call('readImageNews', { params: { cluster, image }, query })
/** Waits until every configuration has been read, which takes some time for new guests. */
const clonesOf = (vmid: number, count: number) =>
  eventually(async () => {
    world.steward.clock.jump(1)
    const { rows, unreadGuests } = await list()
    const clones = rows.find((row) => row.vmid === vmid)?.clones ?? []
    return unreadGuests === 0 && clones.length === count && clones
  }, `${count} clones of ${vmid}`)

test("a template's notes show which image it was made from", async () => {
  expect(await rowOf(900)).toMatchObject({
    name: 'debian-13-template',
    origin: { image: 'debian-13', build: '20260814-2201', sum: { algorithm: 'sha512' }, by: 'notes' },
    createdAt: Date.parse('2026-08-19') / 1000,
    storages: ['nas'],
    unread: null,
  } satisfies Partial<Record<keyof TemplateRow, unknown>>)
  // Its name resembles an image, but its notes do not name one.
  expect(await rowOf(901)).toMatchObject({ kind: 'lxc', origin: null, createdAt: 1_760_000_901 })
})

test('linked clones, which need the template’s disk, are distinguished from copies', async () => {
  expect(await clonesOf(900, 1)).toEqual([{ vmid: 113, name: 'docker-host', how: 'linked' }])
  const run = await world.run('guest-clones', {
    vmid: 900,
    name: 'copy',
    copy: 'full',
    start: false,
    password: 'correct horse',
  })
  expect(run.state, JSON.stringify(run)).toBe('succeeded')
  expect(await clonesOf(900, 2)).toContainEqual(expect.objectContaining({ how: 'full' }))
})

test('copies of a template without notes are found too', async () => {
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/nodes/alder/qemu/900/config',
    args: { description: 'ask Mia first' },
  })
  const input = { vmid: 900, name: 'plain', copy: 'full', start: false, password: 'correct horse' }
  expect((await world.run('guest-clones', input)).state).toBe('succeeded')
  const clones = await clonesOf(900, 2)
  expect(clones.map(({ how }) => how).toSorted()).toEqual(['full', 'linked'])
  // The name still suggests the image, but the build is not known.
  expect((await rowOf(900))?.origin).toMatchObject({ image: 'debian-13', build: null, by: 'words' })
})

test('a template with linked clones is not removed, and the clones are named', async () => {
  const { checks, blocked } = await world.plan('guest-delete', { vmid: 900 })
  expect(blocked).toBe(true)
  expect(checks.find(({ id }) => id === 'clones')?.says).toEqual({
    key: 'delete.needed',
    params: { count: 1, names: 'docker-host' },
  })
  expect((await world.plan('guest-delete', { vmid: 901 })).blocked).toBe(false)
})

test('a newer image is found, remembered for hours, and not reported when the vendor does not respond', async () => {
  expect(await newsOf('debian-13', { build: '20260814-2201' })).toMatchObject({
    state: 'outdated',
    build: '20261026-2643',
    trouble: null,
  })
  expect(await newsOf('debian-13', { build: '20261026-2643' })).toMatchObject({ state: 'newest' })
  expect(await newsOf('debian-13')).toMatchObject({ state: 'unknown', trouble: null })
  for (const host of ['debian', 'ubuntu']) await world.simulator.event('vendor-trouble', { host, how: 'away' })
  expect((await newsOf('debian-13', { build: '20260814-2201' })).state).toBe('outdated')
  expect(await newsOf('ubuntu-24.04', { build: '20260905' })).toMatchObject({
    state: 'unknown',
    build: null,
    trouble: { key: 'outside.refused' },
  })
  await world.simulator.event('vendor-trouble', { host: 'ubuntu' })
  // After a failure the vendor is asked again soon, after a response only hours later.
  world.steward.clock.jump(10 * 60)
  expect((await newsOf('ubuntu-24.04', { build: '20260905' })).state).toBe('outdated')
  const refusal = await world.root.refusal('readImageNews', { params: { cluster, image: 'windows' }, query: {} })
  expect(refusal.code).toBe('not-found')
})
