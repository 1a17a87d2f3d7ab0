import { afterAll, beforeAll, expect, test } from 'vitest'
import type { TestBrowser } from '../../testing/steward.ts'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { check, container, dns, openLab, setSystem, turnOn, update, userWith, vm } from './testing/lab.ts'

let world: RunWorld
let owner: TestBrowser
let auditor: TestBrowser

beforeAll(async () => {
  world = await openLab()
  await turnOn(world, [vm, container, dns])
  await update(world, vm)
  owner = await userWith(world, 'noor@pve', 'PVEVMAdmin', [vm, container])
  auditor = await userWith(world, 'ada@pve', 'PVEAuditor', [vm])
})
afterAll(() => world.end())

const settings = { rollBack: false, reboot: false, isCritical: false, backupStorage: null }
const saving = (vmid: number, changes = {}) => ({
  params,
  body: { guests: [{ vmid, settings: { ...settings, ...changes } }] },
})
const reading = (vmid: number) => ({ params: { cluster, vmid: String(vmid) } })

test('a hidden guest looks missing', async () => {
  expect((await owner.call('listGuestUpdates', { params })).guests.map(({ vmid }) => vmid)).toEqual([vm, container])
  expect(await owner.refusal('readGuestUpdates', reading(dns))).toMatchObject({ status: 404 })
  expect(await owner.refusal('saveGuestUpdateSettings', saving(dns))).toMatchObject({ status: 404 })
  for (const runbook of ['guest-update-check', 'guests-update']) {
    const plan = await world.plan(runbook, { vmids: [dns] }, owner)
    expect([plan.blocked, JSON.stringify(plan).includes('dns')]).toEqual([true, false])
  }
})

test('a user who may only look gets neither the log, nor the settings, nor an update', async () => {
  expect((await auditor.call('readGuestUpdates', reading(vm))).history).toMatchObject([
    { outcome: 'updated', log: null },
  ])
  expect(await auditor.refusal('saveGuestUpdateSettings', saving(vm))).toMatchObject({ status: 403 })
  expect(await world.plan('guest-update', { vmid: vm }, auditor)).toMatchObject({ blocked: true })
})

test('VM.Audit alone does not show which packages a guest has', async () => {
  const viewer = await userWith(world, 'eli@pve', 'PVETemplateUser', [vm])
  expect(JSON.stringify(await auditor.call('readGuestUpdates', reading(vm)))).toContain('openssl')
  expect(JSON.stringify(await viewer.call('readGuestUpdates', reading(vm)))).not.toContain('openssl')
})

test('the owner of a container cannot use SSH access through an update', async () => {
  expect(await owner.refusal('saveGuestUpdateSettings', saving(container))).toMatchObject({ status: 403 })
  expect(await world.plan('guest-update', { vmid: container }, owner)).toMatchObject({ blocked: true })
  expect(await world.plan('guest-update-check', { vmids: [container] }, owner)).toMatchObject({ blocked: true })
  expect(await setSystem(world, container)).toMatchObject({ installationsRun: 0 })
})

test('backups cannot be directed to a storage that the user may not fill', async () => {
  const refusal = await owner.refusal('saveGuestUpdateSettings', saving(vm, { backupStorage: 'local' }))
  expect(refusal).toMatchObject({ status: 403, reason: { key: 'update-setting-forbidden' } })
})

test('what the package manager prints in a failed check is in no run, and hidden from an auditor', async () => {
  await setSystem(world, vm, { refresh: 'fails' })
  await check(world, vm)
  const { output = '' } = await owner.call('readGuestUpdates', reading(vm))
  const line = 'Failed to fetch http'
  expect(output).toContain(line)
  const runs = await world.root.call('listRuns', { params })
  const replies = [
    await auditor.call('readGuestUpdates', reading(vm)),
    await auditor.call('listGuestUpdates', { params }),
    await world.plan('guest-update', { vmid: vm }, owner),
    ...(await Promise.all(runs.map(({ id }) => world.root.call('readRun', { params: { cluster, run: String(id) } })))),
  ]
  expect(JSON.stringify(replies)).toContain('guest-update.count-refresh')
  expect(JSON.stringify(replies).includes(line)).toBe(false)
})
