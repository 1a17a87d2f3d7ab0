import { afterAll, beforeAll, expect, test } from 'vitest'
import type { TestBrowser } from '../../testing/steward.ts'
import { check, container, dns, openLab, userWith, vm } from '../guests/testing/lab.ts'
import { cluster, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { addProjects, dockerIn, notesOf, publish, working } from './testing/lab.ts'

let world: RunWorld
let owner: TestBrowser
let viewer: TestBrowser

const failing = { name: 'db', image: 'postgres:17', fault: 'restarting', error: 'cannot log in with password=hunter2' }
const services = [{ name: 'web', image: 'notes:latest', version: '1.4.2', volumes: ['/srv/private'] }, failing]

beforeAll(async () => {
  world = await openLab()
  for (const vmid of [vm, container, dns]) await addProjects(world, vmid, [{ name: 'notes', services }])
  await publish(world, 'notes', working)
  await check(world, vm, container, dns)
  owner = await userWith(world, 'noor@pve', 'PVEVMAdmin', [vm, container])
  viewer = await userWith(world, 'eli@pve', 'PVETemplateUser', [vm])
})
afterAll(() => world.end())

const turningOff = (vmid: number) => ({ params: { cluster, vmid: String(vmid) }, body: { isEnabled: false } })
const choosing = (vmid: number) => ({ ...notesOf(vmid), body: { onFailure: 'roll-back' as const } })
const planOf = (vmid: number, browser: TestBrowser) =>
  world.plan('application-update', { vmid, name: 'notes' }, browser)

async function expectNoWayIn(browser: TestBrowser, vmid: number, status: number) {
  expect(await browser.refusal('enableApplications', turningOff(vmid))).toMatchObject({ status })
  expect(await browser.refusal('saveApplicationSettings', choosing(vmid))).toMatchObject({ status })
  expect(await browser.refusal('refreshApplications', { params: turningOff(vmid).params })).toMatchObject({ status })
  const plan = await planOf(vmid, browser)
  expect(plan.blocked).toBe(true)
  expect(JSON.stringify(plan)).not.toMatch(/1\.4\.2|private|postgres/)
  const applications = [{ vmid, name: 'notes' }]
  expect(await world.plan('guests-update', { vmids: [], applications }, browser)).toMatchObject({ blocked: true })
}

test('a hidden guest looks missing', async () => {
  const { applications } = await owner.call('listApplications', { params, query: {} })
  expect(applications.map(({ vmid }) => vmid)).toEqual([vm, container])
  expect(await owner.refusal('readApplication', notesOf(dns))).toMatchObject({ status: 404 })
  await expectNoWayIn(owner, dns, 404)
})

test('a user without the agent’s privilege can neither update nor configure', async () => {
  await expectNoWayIn(viewer, vm, 403)
  expect(await planOf(vm, owner)).toMatchObject({ blocked: false })
})

test('the owner of a container cannot use SSH access through an application', async () => {
  await expectNoWayIn(owner, container, 403)
  expect((await dockerIn(world, container)).held).toEqual([])
})

test('VM.Audit alone shows no version, image, path or log, and nobody sees a password', async () => {
  const seenBy = async (browser: TestBrowser) =>
    JSON.stringify([
      await browser.call('readApplication', notesOf(vm)),
      await browser.call('listApplications', { params, query: {} }),
    ]).match(/1\.4\.2|postgres|private|cannot log in|hunter2/g)
  expect(new Set(await seenBy(owner))).toEqual(new Set(['1.4.2', 'postgres', 'private', 'cannot log in']))
  expect(await seenBy(viewer)).toBeNull()
})

test('an auditor sees versions, but no log line', async () => {
  const auditor = await userWith(world, 'ada@pve', 'PVEAuditor', [vm])
  expect((await auditor.call('readApplication', notesOf(vm))).services).toMatchObject([
    { version: '1.4.2' },
    { state: 'restarting', logLine: null },
  ])
  expect(JSON.stringify(await planOf(vm, owner))).not.toContain('cannot log in')
})
