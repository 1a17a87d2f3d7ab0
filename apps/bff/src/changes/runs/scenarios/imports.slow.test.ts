import type { RunPlan } from '@steward/contracts'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { cluster, openWorld, pressKey, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 50)
  for (const name of ['site.ova', 'haos-efi.ova', 'win-two-disks.ova', 'disk.qcow2']) await fetchFile(name)
})
afterAll(() => world.end())
beforeEach(async () => {
  await world.simulator.event('storage-set', { storage: 'local', content: 'iso,vztmpl,import' })
  await world.simulator.event('storage-set', { storage: 'nas', content: 'images,rootdir,backup,iso' })
})

const place = { node: 'ash', storage: 'local' }
async function fetchFile(name: string) {
  const url = `https://downloads.example.org/${name}`
  const run = await world.run('storage-download', { ...place, content: 'import', url })
  expect(run.state, JSON.stringify(run.steps)).toBe('succeeded')
}

const vm = { to: 'new', node: 'ash', from: 'file', storage: 'local-lvm', name: 'site', bridge: 'vmbr0' }
const planOf = (input: object) => world.plan('disk-import', { ...vm, file: 'local:import/disk.qcow2', ...input })
const byId = ({ checks }: RunPlan) =>
  Object.fromEntries(checks.map(({ id, level, says }) => [id, `${level} ${says.key}`]))
const callOf = ({ steps }: RunPlan, step: string) => {
  const act = steps.find(({ id }) => id === step)?.act
  return act?.kind === 'pve' ? act.parameters : {}
}

type Dump = { guests: { vmid: number; config: Record<string, string | number> }[] }
const guests = async () => (await world.simulator.ask<Dump>('/world')).guests
const configOf = async (vmid: number) => (await guests()).find((guest) => guest.vmid === vmid)?.config ?? {}

/** The numbers refer to known problems of other tools. */
test('the firmware fits the disk, and the plan explains why (13)', async () => {
  const appliance = await planOf({ file: 'local:import/haos-efi.ova' })
  expect(byId(appliance)).toMatchObject({ firmware: 'ok import.uefi-named' })
  expect(callOf(appliance, 'create')).toMatchObject({
    bios: 'ovmf',
    efidisk0: 'local-lvm:1,efitype=4m,pre-enrolled-keys=0',
  })
  await world.simulator.event('guest-set', { vmid: 101, config: { bios: 'ovmf' } })
  const copy = await planOf({ from: 'guest', file: undefined, of: 101, disk: 'scsi0' })
  expect(byId(copy)).toMatchObject({ firmware: 'ok import.uefi-as', owner: 'warning import.owner-runs' })
  await world.simulator.event('guest-set', { vmid: 101, config: { bios: 'seabios' } })
  // The disk was not examined, which the plan says.
  expect(byId(await planOf({}))).toMatchObject({ firmware: 'warning import.bios-guessed' })
  expect(callOf(await planOf({ firmware: 'uefi' }), 'create')).toMatchObject({ bios: 'ovmf', machine: 'q35' })
})

test('the file gets a name that PVE accepts, on a storage that is prepared for it; without the permission, it must be uploaded (14)', async () => {
  const wanted = {
    node: 'ash',
    storage: 'nas',
    content: 'import',
    url: 'https://downloads.example.org/redirect/a%20b.img',
  }
  const plan = await world.plan('storage-download', wanted)
  expect(plan.steps.map(({ act }) => act)).toMatchObject([
    { method: 'PUT', parameters: { content: expect.stringMatching(/,import$/) } },
    { parameters: { filename: 'a_b.qcow2', content: 'import' } },
  ])
  expect(byId(plan)).toMatchObject({ redirect: 'ok template.redirect', content: 'warning storage.will-allow' })
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const refused = await world.plan('storage-download', wanted, auditor)
  expect(byId(refused)).toMatchObject({ network: 'warning storage.upload-instead' })
  expect(refused.missing.map(({ privilege }) => privilege)).toContain('Sys.AccessNetwork')
})

test('only its owner reads the query of a download’s URL', async () => {
  const url = 'https://downloads.example.org/signed.qcow2?token=hunter2'
  const { id } = await world.run('storage-download', { ...place, content: 'import', url })
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  const shown = JSON.stringify(await auditor.call('readRun', { params: { cluster, run: String(id) } }))
  expect(shown).toContain('signed.qcow2')
  expect(shown).not.toContain('hunter2')
  expect(JSON.stringify(await world.read(id))).toContain('hunter2')
})

test('a sign-in page is stored neither as an ISO image nor as a template', async () => {
  const at = (content: string, file: string) =>
    world.plan('storage-download', { ...place, content, url: `https://downloads.example.org/${file}` })
  expect(byId(await at('iso', 'sign-in/debian.iso'))).toMatchObject({ kind: 'block storage.is-page' })
  expect(byId(await at('vztmpl', 'sign-in/debian.tar.zst'))).toMatchObject({ kind: 'block storage.is-page' })
  for (const plan of [await at('iso', 'debian.iso'), await at('vztmpl', 'debian.tar.zst')]) {
    expect(plan.blocked).toBe(false)
    expect(byId(plan)).not.toHaveProperty('kind')
  }
})

test('an appliance gets all its disks, and Windows gets devices that it has drivers for', async () => {
  const run = await world.run('disk-import', {
    ...vm,
    file: 'local:import/win-two-disks.ova',
    name: 'office',
    system: 'windows',
    storage: 'local-lvm',
  })
  expect(run.state, JSON.stringify(run.steps)).toBe('succeeded')
  const made = (await guests()).find(({ config }) => config['name'] === 'office')?.config
  expect(made).toMatchObject({ ostype: 'win11', boot: 'order=sata0' })
  expect(made?.['sata1']).toMatch(/^local-lvm:.*size=32G/)
  expect(made?.['net0']).toMatch(/^e1000e/)
})

test.each([
  ['haos', { scsi0: /^local-lvm:.*size=32G/, bios: /ovmf/, agent: /1/ }],
  ['talos', { virtio0: /^local-lvm:.*size=10G/, scsihw: /virtio-scsi-pci/, cpu: /host/, balloon: /0/ }],
])('%s is downloaded and gets the right settings', async (appliance, expected) => {
  const input = {
    ...vm,
    from: 'system',
    appliance,
    source: 'local',
    name: appliance,
    ...(appliance === 'talos' && { gib: 10 }),
  }
  const run = await world.run('disk-import', input)
  expect(run.state, JSON.stringify(run.steps)).toBe('succeeded')
  const made = (await guests()).find(({ config }) => config['name'] === appliance)?.config ?? {}
  for (const [key, value] of Object.entries(expected)) expect(String(made[key]), key).toMatch(value)
})

test('an image that the vendor offers only in an archive must be uploaded by a user', async () => {
  const body = { runbook: 'disk-import', input: { ...vm, from: 'system', appliance: 'openwrt', source: 'local' } }
  const refusal = await world.root.refusal('planRun', { params: { cluster }, body })
  expect(refusal.says).toHaveProperty('file')
})

test('if no storage can unpack an appliance, the plan shows a step that prepares one', async () => {
  const file = 'local:import/site.ova'
  const { steps } = await planOf({ file })
  expect(callOf(await planOf({ file }), 'create')).toMatchObject({ 'import-working-storage': 'nas' })
  expect(steps.map(({ id }) => id)).toEqual(['allocate', 'create'])
  await world.simulator.event('storage-set', { storage: 'nas', content: 'rootdir,backup,iso' })
  await eventually(async () => byId(await planOf({ file }))['unpack'] === undefined, 'the storage to be read anew')
  const plan = await planOf({ file })
  expect(plan.steps.map(({ id }) => id)).toEqual(['content-images', 'allocate', 'create'])
  expect(callOf(plan, 'create')).not.toHaveProperty('import-working-storage')
})

test('a VM gets another disk and boots from it, and the disk cannot be removed with one press later', async () => {
  await world.simulator.event('guest-set', { vmid: 103, state: 'stopped' })
  const input = { to: 'existing', vmid: 103, from: 'guest', of: 103, disk: 'scsi0', storage: 'nas', boot: true }
  const run = await world.run('disk-import', input)
  expect(run.state, JSON.stringify(run.steps)).toBe('succeeded')
  const after = await configOf(103)
  expect(after['scsi1']).toMatch(/^nas:/)
  expect(after['boot']).toMatch(/^order=scsi1;scsi0/)
  expect(run.may.undo).toBe(false)
})

test('a storage that becomes full keeps only the file, which one run removes', async () => {
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 100 })
  const run = await world.run('disk-import', { ...vm, file: 'local:import/disk.qcow2', storage: 'nas', name: 'full' })
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 40 })
  expect(run).toMatchObject({ state: 'failed', problem: { key: 'storage.ran-full' } })
  expect((await guests()).some(({ config }) => config['name'] === 'full')).toBe(false)
  const rest = run.next.find(({ runbook }) => runbook === 'storage-file-delete')
  const removed = await world.run('storage-file-delete', rest?.input)
  expect(removed.state).toBe('succeeded')
  expect(byId(await planOf({}))).toMatchObject({ disk: 'block import.not-read' })
  await fetchFile('disk.qcow2')
})

test('the run finds a free VMID if its own was taken between plan and start', async () => {
  const input = { ...vm, file: 'local:import/disk.qcow2', name: 'late' }
  const plan = await world.plan('disk-import', input)
  expect((await world.run('disk-import', { ...input, name: 'earlier' })).state).toBe('succeeded')
  const body = { runbook: 'disk-import', input, hash: plan.hash, key: pressKey() }
  const { id } = await world.root.call('startRun', { params: { cluster }, body })
  expect((await world.settled(id)).state).toBe('succeeded')
  const names = (await guests()).map(({ config }) => config['name'])
  expect(names).toEqual(expect.arrayContaining(['late', 'earlier']))
})

test('a locked VM gets no disk, and a disk on another node is not offered', async () => {
  await world.simulator.event('guest-set', { vmid: 103, lock: 'backup' })
  const locked = await planOf({ to: 'existing', vmid: 103, node: undefined, name: undefined, storage: 'nas' })
  expect(byId(locked)['lock']).toMatch(/^block check\.lock/)
  await world.simulator.event('guest-set', { vmid: 103, lock: null })
  const away = await planOf({ from: 'guest', file: undefined, of: 103, disk: 'scsi0' })
  expect(byId(away)).toMatchObject({ owner: 'block import.owner-away' })
})

test('before PVE 8.4 a disk is imported as an ISO image, only by root, and the plan says so', async () => {
  const url = 'https://downloads.example.org/old.img'
  expect((await world.run('storage-download', { ...place, content: 'iso', url })).state).toBe('succeeded')
  await world.simulator.event('pve-older', { version: '8.2.4' })
  try {
    expect(byId(await planOf({}))).toMatchObject({ version: 'block import.too-old' })
    const plan = await planOf({ file: 'local:iso/old.img' })
    expect(byId(plan)).toMatchObject({ version: 'warning import.by-root' })
    expect(plan.steps.find(({ id }) => id === 'create')?.act).toMatchObject({ asRoot: true })
    expect(callOf(plan, 'create')['scsi0']).toMatch(/import-from=\/var\/lib\/vz\/template\/iso\/old\.img/)
  } finally {
    await world.simulator.event('pve-older', {})
  }
})
