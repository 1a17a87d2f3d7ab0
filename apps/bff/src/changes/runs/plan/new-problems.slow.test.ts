import type { RunPlan } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectEventually } from '../../../testing/expect-eventually.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
const vmid = 900
const rulesIn = ({ checks }: RunPlan, kind: 'new' | 'fixed') =>
  checks.flatMap(({ id, problem }) => (id.startsWith(`${kind}-`) ? [problem?.rule] : []))
const problemsOfTemplate = async () =>
  (await world.root.call('listFindings', { params })).rows.flatMap(({ subject, rule, state }) =>
    subject.id === String(vmid) && state === 'open' ? [rule] : [],
  )

async function configOf(id: number) {
  const { guests } = await world.simulator.ask<{ guests: { vmid: number; config: object }[] }>('/world')
  return guests.find((guest) => guest.vmid === id)?.config
}

beforeAll(async () => {
  world = await openWorld('home-lab')
  await world.run('guest-config', { vmid, set: { bios: 'ovmf' }, remove: ['serial0', 'vga', 'agent'] })
})
afterAll(() => world.end())

test('a change names the problems that it adds, and not those that the guest has', async () => {
  expect(rulesIn(await world.plan('guest-config', { vmid, set: { cpu: 'kvm64' } }), 'new')).toEqual(['cpu-kvm64'])
  expect(rulesIn(await world.plan('guest-config', { vmid, set: { memory: '1024' } }), 'new')).toEqual([])
})

test('clones are made without the faults that are safe to fix, and the plan names the others', async () => {
  const input = { vmid, name: 'web', first: 300, gib: 8, password: 'correct horse', start: false }
  const fixable = ['cloud-init-on-ide-with-ovmf', 'cloud-init-serial-missing']
  expect(rulesIn(await world.plan('guest-clones', { ...input, fix: false }), 'new')).toEqual(
    expect.arrayContaining(fixable),
  )
  const plan = await world.plan('guest-clones', { ...input, fix: true })
  expect(rulesIn(plan, 'fixed')).toEqual(fixable)
  expect(rulesIn(plan, 'new')).toEqual(['efi-disk-missing', 'guest-agent-off'])
  expect(plan.checks.find(({ id }) => id === 'new-guest-agent-off')).toMatchObject({ level: 'ok', informs: true })
  expect(await world.run('guest-clones', { ...input, fix: true })).toMatchObject({ state: 'succeeded' })
  const clone = await configOf(300)
  expect(clone).toMatchObject({ serial0: 'socket', scsi1: expect.stringContaining('cloudinit') })
  expect(clone).not.toHaveProperty('ide2')
})

test('a template has problems of its own', async () => {
  await expectEventually(problemsOfTemplate).toEqual(
    expect.arrayContaining(['cloud-init-on-ide-with-ovmf', 'template-agent-off']),
  )
})

test('a clone drops the local file that has installed its agent, so that it can start on other nodes', async () => {
  await world.simulator.event('storage-set', { storage: 'local', content: 'iso,snippets' })
  await world.simulator.event('snippet-write', { storage: 'local', node: 'alder', file: 'steward-guest-agent.yaml' })
  await world.run('guest-cloudinit-custom', { vmid, agent: true, snippetStorage: 'local' })
  const input = { vmid, name: 'db', first: 301, gib: 8, password: 'correct horse', fix: true }
  const plan = await world.plan('guest-clones', input)
  expect(rulesIn(plan, 'fixed')).toContain('cloud-init-snippet-local')
  expect(rulesIn(plan, 'new')).toEqual(['efi-disk-missing'])
  expect(await world.run('guest-clones', input)).toMatchObject({ state: 'succeeded' })
  expect(await configOf(301)).not.toHaveProperty('cicustom')
})

test('a rollback names the fault that it brings back, and the guest that has its old address', async () => {
  const ipconfig0 = 'ip=192.168.1.77/24,gw=192.168.1.1'
  await world.simulator.event('guest-set', { vmid: 301, state: 'stopped' })
  await world.run('guest-config', { vmid: 301, set: { cpu: 'kvm64', ipconfig0 } })
  await world.run('guest-snapshot', { vmid: 301, name: 'old' })
  await world.run('guest-config', { vmid: 301, set: { cpu: 'x86-64-v2-AES', ipconfig0: 'ip=dhcp' } })
  await world.run('guest-config', { vmid: 300, set: { ipconfig0 } })
  await expectEventually(async () =>
    (await world.plan('guest-rollback', { vmid: 301, name: 'old' })).checks.map(({ id }) => id),
  ).toEqual(expect.arrayContaining(['new-cpu-kvm64', 'address-reused-300']))
})
