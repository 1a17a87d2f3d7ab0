import { afterEach, expect, test } from 'vitest'
import { setUpSsh } from '../../testing/ssh.ts'
import { openWorldOf, type RunWorld } from '../../testing/world.ts'
import { checkOf, failedChecksOf, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (guest: object) => {
  const guests = [{ vmid: 101, node: 'pve', run: 'stopped', ...guest }]
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin], guests }, { pve: '9.2' })
}
const start = { vmid: 101, action: 'start' }
const remove = (path: string) => world.simulator.event('directory-remove', { node: 'pve', path })

test.each([
  ['/dev/disk/by-id/ata-WD40', { config: { scsi1: '/dev/disk/by-id/ata-WD40,size=4T' } }],
  ['/dev/ttyUSB0', { config: { serial0: '/dev/ttyUSB0', serial1: 'socket' } }],
  ['/srv/家庭 photos', { type: 'lxc', config: { mp0: '/srv/家庭 photos,mp=/photos' } }],
  ['/dev/dri/renderD128', { type: 'lxc', config: { dev0: 'gid=104,path=/dev/dri/renderD128' } }],
  ['/dev/dri', { type: 'lxc', lxc: ['lxc.mount.entry: /dev/dri dev/dri none bind,create=dir'] }],
])('a start that needs %s is blocked when that path is missing', async (path, guest) => {
  await open(guest)
  const unchecked = checkOf(await world.plan('guest-power', start), 'power.paths-unchecked')
  expect(unchecked).toMatchObject({ level: 'warning', unchecked: true, says: { params: { paths: path } } })

  await remove(path)
  expect((await world.run('guest-power', start)).state).toBe('failed')

  await setUpSsh(world, 'pve')
  const plan = await world.plan('guest-power', start)
  expect(failedChecksOf(plan)).toEqual(['block power.no-path'])
  expect(checkOf(plan, 'power.no-path')?.says.params).toMatchObject({ path })
})

test('paths that exist and optional ones do not concern a start', async () => {
  await open({
    type: 'lxc',
    config: { mp0: '/srv/media,mp=/media', dev0: '/dev/dri/renderD128,gid=104' },
    lxc: ['lxc.mount.entry: /dev/ttyACM0 dev/ttyACM0 none bind,optional,create=file'],
  })
  await remove('/dev/ttyACM0')
  await setUpSsh(world, 'pve')
  expect(failedChecksOf(await world.plan('guest-power', start))).toEqual([])
  expect((await world.run('guest-power', start)).state).toBe('succeeded')
})

test('a reboot is blocked before it shuts down a guest that could not start again', async () => {
  await open({ type: 'lxc', run: 'running', config: { mp0: '/srv/media,mp=/media' } })
  await remove('/srv/media')
  await setUpSsh(world, 'pve')
  expect(failedChecksOf(await world.plan('guest-power', { vmid: 101, action: 'reboot' }))).toEqual([
    'block power.no-path',
  ])
})

test.each([
  ['file-missing', { config: { scsi1: '/dev/gone,size=4T' } }],
  ['container-device-missing', { type: 'lxc', config: { dev0: '/dev/gone' } }],
  ['container-preparation-failed', { type: 'lxc', config: { mp0: '/dev/gone,mp=/media' } }],
  ['port-missing', { config: { serial0: '/dev/gone' } }],
])('without SSH access, the failed start is explained as %s for %j', async (cause, guest) => {
  await open(guest)
  await remove('/dev/gone')
  expect((await world.run('guest-power', start)).problem?.params).toMatchObject({ cause })
})
