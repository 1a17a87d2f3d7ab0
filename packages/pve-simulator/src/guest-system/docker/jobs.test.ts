import { afterEach, expect, test } from 'vitest'
import { publishImage, setDocker } from '../../control/docker.ts'
import { testBench, type TestBench } from '../../testing/bench.ts'
import { guestPageStatus } from '../../vendors/guest-pages.ts'
import { runApplicationVerb } from './verbs.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

const [id, image, page] = ['0123456789abcdef', 'notes:latest', 'https://notes.home.arpa/']

async function open(volumes: string[], pullSeconds = 15): Promise<void> {
  const projects = [{ name: 'notes', page, services: [{ name: 'web', image, version: '1', port: 80, volumes }] }]
  const mounts = [{ path: '/mnt/nas', type: 'nfs4', source: 'nas:/export' }]
  const guests = [{ vmid: 100, node: 'pve', system: { mounts, docker: { projects, pullSeconds } } }]
  const storages = [{ id: 'local-lvm', type: 'lvmthin', content: 'images', total: 1e12 }] as const
  const registry = { [image]: { version: '2', migrates: true } }
  const description = { beginsAt: 1.8e12, nodes: [{ name: 'pve' }], storages, guests, registry }
  bench = await testBench({ description, speed: 1 })
}

function run(...words: string[]): string | undefined {
  const guest = bench.world.guests.get(100)
  return /@state (\S+)/.exec((guest && runApplicationVerb(bench.world, guest, words)?.[1]) ?? '')?.[1]
}
async function finish(action: string): Promise<string | undefined> {
  run('app-start', id, 'notes', action)
  await bench.advance(30)
  return run('app-state', id, action)
}
async function task(path: string, form = {}): Promise<void> {
  expect((await bench.ask('POST', `/nodes/pve/qemu/100/${path}`, { as: 'root', form })).status).toBe(200)
  await bench.advance(120)
}
const docker = (change = {}) => setDocker(bench.world, { vmid: 100, ...change })

test('a rollback restores the tags and a volume, but not a share', async () => {
  await open(['data', '/mnt/nas/notes'])
  await finish('pull')
  expect(docker()).toMatchObject({ tags: { [image]: '1' }, held: [`${image} 1`, `${image} 2`] })
  await task('snapshot', { snapname: 'before' })
  await finish('up')
  expect(docker()).toMatchObject({ tags: { [image]: '2' }, projects: { notes: { data: { data: 2 } } } })
  await task('snapshot/before/rollback', { start: 1 })
  const notes = { data: { data: 1, '/mnt/nas/notes': 2 }, services: { web: { state: 'running', version: '1' } } }
  expect(docker()).toMatchObject({ tags: { [image]: '1' }, projects: { notes } })
  await finish('clean')
  expect(docker()).toMatchObject({ images: [`${image} 1`], held: [] })
})

test('the old image cannot read the migrated data', async () => {
  await open(['data'])
  await finish('pull')
  await finish('up')
  expect(guestPageStatus(bench.world, page)).toBe(200)
  expect(await finish('revert')).toBe('succeeded')
  expect(docker()).toMatchObject({ projects: { notes: { services: { web: { state: 'restarting', version: '1' } } } } })
  expect(guestPageStatus(bench.world, page)).toBe(502)
})

test.each([
  ['changed', () => docker({ project: 'notes', files: 'edited' })],
  ['failed', () => publishImage(bench.world, { image, answer: 'limited' })],
])('a pull can end as %s', async (state, prepare) => {
  await open([])
  prepare()
  expect(await finish('pull')).toBe(state)
})

test('a reboot cuts a pull off', async () => {
  await open([], 3000)
  expect(await finish('pull')).toBe('running')
  await task('status/reboot')
  expect(run('app-state', id, 'pull')).toBe('cut-off')
})
