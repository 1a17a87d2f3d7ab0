import { afterAll, beforeAll, expect, test } from 'vitest'
import { applyEvent } from '../control/events.ts'
import { testBench, type TestBench } from '../testing/bench.ts'
import { guestPageStatus } from '../vendors/guest-pages.ts'
import { bootFailureOf } from './boot.ts'

let bench: TestBench
beforeAll(async () => {
  bench = await testBench({ scenario: 'home-lab', speed: 1 })
})
afterAll(() => bench.simulator.stop())

type Row = Record<string, number>
const mib = 1024 ** 2
const event = (type: string, body: object) => applyEvent(bench.simulator, { type, ...body })
const read = async <Data = Row>(path: string) => (await bench.ask('GET', `/nodes/${path}`)).data as Data
const addressOf = async (vmid: number) => (await read<Row[]>(`alder/lxc/${vmid}/interfaces`))[1]?.inet
async function addOption(path: string, key: string, option: string) {
  const form = { [key]: `${(await read(`${path}/config`))[key]},${option}` }
  expect((await bench.ask('PUT', `/nodes/${path}/config`, { as: 'root', form })).status).toBe(200)
}

test.each([
  [{ tag: 30 }, undefined, 502],
  [{ tag: 15, link_down: 1 }, undefined, 502],
  [{ tag: 15, link_down: null }, '192.168.1.127/24', 200],
])('lease and page follow the card: %o', async (options, address, status) => {
  await event('bridge-vlans-set', { node: 'alder', bridge: 'vmbr0', vids: '5 10-20' })
  await event('guest-card-set', { vmid: 107, options })
  expect([await addressOf(107), guestPageStatus(bench.world, 'https://vault.home.arpa/')]).toEqual([address, status])
})

test('a fixed address needs no lease', async () => {
  await event('guest-faults-set', { vmid: 102, faults: { lease: 'link-local' } })
  expect(await addressOf(102)).toMatch(/^169\.254\..*\/16$/)
  await event('guest-card-set', { vmid: 102, options: { ip: '192.168.1.2/24' } })
  expect(await addressOf(102)).toBe('192.168.1.2/24')
})

test('a container without address settings has no address', async () => {
  await event('guest-card-set', { vmid: 107, options: { ip: null } })
  expect(await addressOf(107)).toBeUndefined()
})

test('the report shows a missing carrier, and a loose port until it is plugged in again', async () => {
  await event('cable-unplug', { node: 'cedar', port: 'enp2s0' })
  await event('guest-faults-set', { vmid: 106, faults: { loosePort: true } })
  const report = await read<string>('cedar/report')
  expect(report).toContain('enp2s0: <NO-CARRIER')
  expect(report).toMatch(/veth106i0.* noqueue state/)
  await addOption('cedar/lxc/106', 'net0', 'tag=5')
  expect(await read('cedar/report')).toMatch(/veth106i0.* master vmbr0v5 /)
})

test.each([
  [{}, { boot: 'order=net0' }, { boot: 'order=net0;scsi0' }, 'No bootable device'],
  [{ firmware: 'seabios' }, { bios: 'ovmf' }, {}, 'No bootable option'],
  [{ unsigned: true }, { bios: 'ovmf', efidisk0: 'a:b,pre-enrolled-keys=1' }, { bios: 'ovmf' }, 'Access Denied'],
  [{ controllers: ['pvscsi'] }, {}, { scsihw: 'pvscsi' }, 'root file system'],
] as const)('a system that needs %o fails with %o and boots with %o', (boot, broken, repaired, text) => {
  const failure = (config: object) => bootFailureOf({ faults: { boot }, config: { scsi0: 'a:c', ...config } })
  expect(failure(broken)?.screen.join()).toContain(text)
  expect(failure(repaired)).toBeNull()
})

test('only a VM that has booted writes and has a balloon driver', async () => {
  await event('guest-add', {
    guest: { vmid: 150, node: 'alder', agent: 'dead', faults: { boot: { firmware: 'ovmf' } } },
  })
  const failed = await read('alder/qemu/150/status/current')
  expect(failed).toMatchObject({ status: 'running', diskread: 512, diskwrite: 0 })
  expect(failed).not.toHaveProperty('ballooninfo.total_mem')
  await event('guest-set', { vmid: 150, config: { bios: 'ovmf' } })
  await bench.advance(10)
  const booted = await read('alder/qemu/150/status/current')
  expect(booted.diskwrite).toBeGreaterThan(mib)
  expect(booted).toHaveProperty('ballooninfo.total_mem')
})

test('a flood slows the guests of its storage until it is limited, and stays in the charts', async () => {
  await event('guest-faults-set', {
    vmid: 110,
    faults: { episodes: [{ resource: 'disk', demand: 210 * mib, age: 900 }] },
  })
  expect((await read('birch/qemu/103/status/current')).pressureiofull).toBeGreaterThan(40)
  expect((await read('birch/qemu/113/status/current')).pressureiofull).toBe(0)
  await addOption('birch/qemu/110', 'scsi0', 'mbps_wr=80')
  await bench.advance(180)
  expect((await read<Row[]>('birch/qemu/110/rrddata?timeframe=hour')).at(-2)?.diskwrite).toBe(80 * mib)
  const rows = await read<Row[]>('birch/rrddata?timeframe=hour')
  expect([-30, -10, -2].map((at) => Number(rows.at(at)?.pressureiofull) > 10)).toEqual([false, true, false])
})

test('a container waits at its limits of memory and CPU', async () => {
  await event('guest-set', { vmid: 112, config: { cpulimit: 1 } })
  const episodes = [
    { resource: 'memory', demand: 5000 * mib, age: 1800, duration: 600 },
    { resource: 'cpu', demand: 3, age: 600 },
  ]
  await event('guest-faults-set', { vmid: 112, faults: { episodes } })
  expect(await read('cedar/lxc/112/status/current')).toMatchObject({ cpu: 0.25, pressurememoryfull: '0.00' })
  const past = (await read<Row[]>('cedar/lxc/112/rrddata?timeframe=hour')).at(-25)
  expect(past?.mem).toBeGreaterThan(4000 * mib)
  expect(past?.pressurememoryfull).toBeGreaterThan(30)
})

test('an unknown fault is refused', async () => {
  await expect(event('guest-faults-set', { vmid: 101, faults: { lease: 'late' } })).rejects.toThrow('lease')
})
