import { afterEach, expect, test } from 'vitest'
import { setGuestSystem } from '../control/guest-system.ts'
import { jsonFieldsOf } from '../control/input.ts'
import { testBench, type TestBench } from '../testing/bench.ts'
import type { GuestSystemDescription } from '../world/description-system.ts'
import { runUpdateScript } from './update-script.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

const id = '0123456789abcdef'
const nginx = { name: 'nginx', from: '1.0', to: '1.1' }

async function open(system: GuestSystemDescription): Promise<void> {
  const services = [{ name: 'nginx', port: 80 }]
  const guests = [{ vmid: 100, node: 'pve', config: { agent: '1' }, system: { services, ...system } }]
  const storages = [
    { id: 'local', type: 'dir', content: 'backup', total: 1e12 },
    { id: 'local-lvm', type: 'lvmthin', content: 'images', total: 1e12 },
  ] as const
  bench = await testBench({ description: { beginsAt: 1.8e12, nodes: [{ name: 'pve' }], storages, guests }, speed: 1 })
}

function run(...args: string[]): string {
  const guest = bench.world.guests.get(100)
  return (guest && runUpdateScript(bench.world, guest, ['/bin/sh', '-s', '--', ...args])?.output) ?? ''
}
const digest = () => /@digest (\w+)/.exec(run('count'))?.[1] ?? ''
const state = () => /@state (\S+)/.exec(run('state', id))?.[1]
const system = (set = {}) => setGuestSystem(bench.world, { vmid: 100, set })

async function task(path: string, form = {}): Promise<void> {
  expect((await bench.ask('POST', `/nodes/pve/${path}`, { as: 'root', form })).status).toBe(200)
  await bench.advance(600)
}
async function update(): Promise<void> {
  run('start', id, digest())
  await bench.advance(30)
}

test('an ID installs once, and a rollback undoes what it broke', async () => {
  await open({ packages: [{ ...nginx, breaks: 'nginx' }] })
  await task('qemu/100/snapshot', { snapname: 'before' })
  await update()
  await update()
  expect(state()).toBe('succeeded')
  expect(system()).toMatchObject({ packages: [], broken: ['nginx'], installationsRun: 1 })
  expect(run('health')).not.toContain(':0050')

  await task('qemu/100/snapshot/before/rollback', { start: 1 })
  expect(state()).toBe('none')
  expect(system()).toMatchObject({ packages: [nginx], broken: [], installationsRun: 1 })
  expect(run('health')).toContain(':0050')
})

test('a restore brings back the system of the backup', async () => {
  await open({ packages: [{ ...nginx, breaks: 'nginx' }] })
  await task('vzdump', { vmid: 100, storage: 'local' })
  await update()
  await task('qemu/100/status/stop')
  const archive = `local:${bench.world.storage('local').volumes.at(-1)?.name}`
  await task('qemu', { vmid: 100, archive, force: 1 })
  expect(system()).toMatchObject({ packages: [nginx], broken: [], installationsRun: 1 })
})

test('a restart heals what is marked so, and ends the need for a reboot', async () => {
  await open({ packages: [{ ...nginx, breaks: 'nginx', healedByRestart: true, needsReboot: true }] })
  await update()
  expect(system()).toMatchObject({ broken: ['nginx'], needsReboot: true })
  await task('qemu/100/status/reboot')
  expect(system()).toMatchObject({ broken: [], needsReboot: false })
})

test.each([
  ['changed', { packages: [{ ...nginx, to: '1.2' }] }, 0],
  ['locked', { locked: true }, 0],
  ['failed', { installFails: true }, 1],
])('an installation can end as %s', async (end, change, installationsRun) => {
  await open({ packages: [nginx] })
  const counted = digest()
  system(change)
  run('start', id, counted)
  await bench.advance(700)
  expect(state()).toBe(end)
  expect(system()).toMatchObject({ installationsRun })
})

test('a stop cuts the installation off', async () => {
  await open({ packages: [nginx], installSeconds: 3000 })
  await update()
  expect(state()).toBe('running')
  expect(run('count')).toContain('@failed locked')
  await task('qemu/100/status/stop')
  await task('qemu/100/status/start')
  expect(state()).toBe('cut-off')
  expect(run('count')).toContain('@failed interrupted')
})

test('a frozen agent answers like one that runs no commands', async () => {
  await open({})
  const ask = (method: string, path: string, form?: string) =>
    bench.ask(method, `/nodes/pve/qemu/100/agent/${path}`, { as: 'root', ...(form && { form }) })
  await ask('POST', 'fsfreeze-freeze')
  expect((await ask('POST', 'exec', 'command=/bin/true')).reason).toContain('guest-exec has been disabled')
  expect((await ask('GET', 'info')).text).toContain('"name":"guest-exec","enabled":false')
  await ask('POST', 'fsfreeze-thaw')
  expect((await ask('POST', 'exec', 'command=/bin/true')).status).toBe(200)
})

test('the agent reports the end of a command once', async () => {
  await open({ packages: [nginx] })
  const agent = '/nodes/pve/qemu/100/agent'
  const json = { command: ['/bin/sh', '-s', '--', 'count'], 'input-data': 'the script' }
  const { pid } = jsonFieldsOf((await bench.ask('POST', `${agent}/exec`, { as: 'root', json })).data)
  const status = () => bench.ask('GET', `${agent}/exec-status?pid=${String(pid)}`, { as: 'root' })
  expect((await status()).data).toEqual({ exited: 0 })
  await bench.advance(2)
  expect((await status()).data).toEqual({ exited: 1, exitcode: 0, 'out-data': run('count') })
  expect((await status()).status).toBe(500)
})
