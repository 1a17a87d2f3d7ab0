import type { GuestDiagnosis } from '@steward/contracts'
import { afterAll, expect, test } from 'vitest'
import { ended } from '../../updates/guests/testing/lab.ts'
import { cluster, openWorld, params as ofCluster } from '../../changes/runs/testing/world.ts'
import { eventually, passTime } from '../../testing/steward.ts'

const world = await openWorld('healthy')
afterAll(() => world.end())
const { root, simulator } = world

const disk = (vmid: number) => `local-lvm:vm-${vmid}-disk-0,size=8G`
const vm = (vmid: number, faults: object, config: object = {}) => ({
  vmid,
  node: 'ash',
  agent: 'alive',
  faults,
  config: {
    agent: '1',
    cpu: 'host',
    memory: 1024,
    scsihw: 'virtio-scsi-single',
    scsi0: disk(vmid),
    net0: `virtio=BC:24:11:00:07:${vmid - 700},bridge=vmbr0`,
    ide3: `local-lvm:vm-${vmid}-cloudinit,media=cdrom`,
    ipconfig0: `ip=192.0.2.${vmid - 700}/24,gw=192.0.2.1`,
    ...config,
  },
})
const notes = {
  name: 'notes',
  services: [
    { name: 'web', image: 'notes:latest' },
    { name: 'db', image: 'postgres:17', fault: 'exited', error: 'FATAL: password=hunter2 was refused' },
  ],
}
await simulator.ask('/world', {
  storages: [
    {
      id: 'images',
      type: 'dir',
      total: 1e10,
      content: 'iso',
      volumes: [{ name: 'iso/setup.iso', node: 'ash', content: 'iso', format: 'iso', size: 1e8 }],
    },
  ],
  guests: [
    vm(711, { boot: { installer: true } }, { ide2: 'images:iso/setup.iso,media=cdrom', boot: 'order=ide2;scsi0' }),
    vm(712, { boot: {} }, { unused0: 'local-lvm:vm-712-disk-0', boot: 'order=net0' }),
    vm(713, { outOfMemory: { service: 'db', needs: 1.5 * 1024 ** 3 } }),
    { ...vm(714, {}, { nameserver: '192.0.2.99 192.0.2.53' }), system: { silentHosts: ['192.0.2.99'] } },
    vm(715, { boot: { damaged: 'initramfs' } }),
    vm(716, { boot: { damaged: 'fstab' } }),
    vm(717, { vpnRoute: true }, { nameserver: '192.0.2.53' }),
    { ...vm(720, {}), agent: 'dead' },
    { ...vm(721, {}), memoryUse: 0.97 },
    vm(722, { episodes: [{ resource: 'memory', demand: 1.5 * 1024 ** 3, age: 600 }] }),
    { ...vm(723, {}), system: { docker: { projects: [notes] } } },
    { vmid: 718, node: 'ash', type: 'lxc', diskUsed: 0.95, config: { rootfs: disk(718) } },
  ],
})
await simulator.event('guest-set', { vmid: 712, config: { scsi0: null } })
for (const seconds of [60, 300]) await passTime(world, seconds)

async function diagnose(vmid: number): Promise<GuestDiagnosis['causes']> {
  const params = { cluster, vmid: String(vmid) }
  const { id } = await root.call('startGuestDiagnosis', { params, body: {} })
  const read = () => root.call('readGuestDiagnosis', { params, query: { id } })
  await eventually(async () => (await read()).isComplete, 'the slower checks')
  return (await read()).causes
}

test.each([
  ['boot-from-other-device', 711],
  ['boot-disk-missing', 712],
  ['service-out-of-memory', 713],
  ['dns-first-silent', 714],
  ['vm-memory-full', 722],
])('%s is named, and its repair ends it', async (id, vmid) => {
  const [found] = await diagnose(vmid)
  expect(found?.id).toBe(id)
  const repair = found?.repairs[0]
  if (repair?.kind !== 'plan') throw new Error('no plan is offered')
  expect(await world.run(repair.runbook, Object(repair.input))).toMatchObject({ state: 'succeeded' })
  await passTime(world, 150)
  expect(await diagnose(vmid)).toEqual([])
})

test.each([
  ['boot-root-not-mounted', 715],
  ['boot-incomplete', 716],
  ['vpn-route', 717],
  ['file-system-full', 718],
])('%s is named', async (id, vmid) => {
  expect((await diagnose(vmid))[0]?.id).toBe(id)
})

test('a Compose service that has exited is named with its masked log line, and restarted', async () => {
  const [found] = await diagnose(723)
  expect(found).toMatchObject({ id: 'compose-service-exited', title: { en: 'db (notes) has exited' } })
  expect(found?.detail.en).toMatch(/FATAL: password=(?!hunter2)/)
  const input = { vmid: 723, name: 'notes', service: 'db' }
  expect(found?.repairs[0]).toMatchObject({ runbook: 'application-restart', input })
  await root.call('enableApplications', { params: { cluster, vmid: '723' }, body: { isEnabled: true } })
  const { id } = await world.start('application-restart', input)
  expect(await ended(world, id)).toMatchObject({ state: 'succeeded' })
  expect(await diagnose(723)).toEqual([])
})

test('memory that is full of cache is no cause', async () => {
  expect(await diagnose(721)).toEqual([])
})

test('only a VM whose system runs is told to set up its silent agent', async () => {
  const rulesOf = async (vmid: number) =>
    (await root.call('listFindings', { params: ofCluster })).rows
      .filter(({ subject, rule }) => subject.id === String(vmid) && rule.includes('silent'))
      .map(({ rule }) => rule)
  // A node's agents are asked one by one, with pauses.
  for (let minutes = 0; minutes < 10; minutes += 1) await passTime(world, 60)
  expect([await rulesOf(715), await rulesOf(720)]).toEqual([['guest-silent-since-start'], ['guest-agent-silent']])
})

test('a link at 100 Mbit/s is named', async () => {
  await simulator.event('node-faults-set', { node: 'ash', faults: { linkMbit: 100 } })
  const { ports } = await root.call('checkNodeLinks', { params: { cluster, node: 'ash' } })
  expect(ports).toContainEqual(expect.objectContaining({ name: 'enp2s0', speedMbit: 100 }))
  expect((await diagnose(714))[0]).toMatchObject({ id: 'link-slow', explainsSymptom: false })
})

test('a lost NAT rule is named', async () => {
  await simulator.event('bridge-add', { node: 'ash', bridge: 'vmbr9', cidr: '198.51.100.1/24' })
  const config = { net0: 'virtio=BC:24:11:00:07:19,bridge=vmbr9', ipconfig0: 'ip=198.51.100.19/24,gw=198.51.100.1' }
  await simulator.event('guest-add', { guest: vm(719, {}, config) })
  await simulator.event('node-faults-set', { node: 'ash', faults: { noNat: true } })
  await passTime(world, 360)
  expect((await diagnose(719))[0]).toMatchObject({ id: 'no-way-out', explainsSymptom: true })
})

test('a backup that takes the CPU is named while it runs', async () => {
  await simulator.event('node-faults-set', { node: 'beech', faults: { backupCores: 64 } })
  const task = await simulator.event('task-start', { node: 'beech', taskType: 'vzdump', age: 600 })
  await passTime(world, 150)
  expect((await diagnose(103))[0]?.id).toBe('task-cpu-load')
  await simulator.event('task-kill', Object(task))
  await passTime(world, 150)
  expect(await diagnose(103)).toEqual([])
})
