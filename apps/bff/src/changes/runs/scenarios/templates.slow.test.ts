import { parseTemplateNotes } from '@steward/images'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 50)
})
afterAll(() => world.end())
beforeEach(async () => {
  await world.simulator.event('storage-set', { storage: 'local', content: 'iso,vztmpl,import' })
  for (const host of ['debian', 'ubuntu', 'rocky']) await world.simulator.event('vendor-trouble', { host })
})

const wanted = {
  image: 'debian-13',
  node: 'ash',
  source: 'local',
  storage: 'nas',
  name: 'debian-13',
  gib: 8,
  bridge: 'vmbr0',
  user: 'debian',
  github: 'octocat',
}
const plan = (input: object) => world.plan('template-create', { ...wanted, ...input })
const checksOf = async (input: object) => {
  const { checks } = await plan(input)
  return Object.fromEntries(checks.map(({ id, level, says }) => [id, `${level} ${says.key}`]))
}

type Dump = { guests: { vmid: number; state: string; config: Record<string, string | number> }[] }
const configOf = async (name: string) => {
  const { guests } = await world.simulator.ask<Dump>('/world')
  return guests.find(({ config }) => config['name'] === name)?.config ?? {}
}

/** The numbers refer to known problems of other tools. */
test('a template has the chosen settings (1), a serial port (5), its drive on SCSI (6) and no missing agent (11)', async () => {
  const run = await world.run('template-create', { ...wanted, password: 'correct horse', vlan: 7, dns: '192.0.2.53' })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  const config = await configOf('debian-13')
  expect(config).toMatchObject({
    template: 1,
    serial0: 'socket',
    scsihw: 'virtio-scsi-single',
    ciuser: 'debian',
    nameserver: '192.0.2.53',
    cpu: 'x86-64-v2-AES',
  })
  expect(config['scsi0']).toMatch(/^nas:\d+\/base-.*size=8G/)
  expect(config['scsi1']).toMatch(/cloudinit/)
  expect(config['net0']).toMatch(/bridge=vmbr0,tag=7/)
  expect(config['agent']).toBeUndefined()
  expect(decodeURIComponent(String(config['sshkeys']))).toMatch(/^ssh-ed25519 AAAA/)
  expect(parseTemplateNotes(String(config['description']))).toMatchObject({
    image: 'debian-13',
    build: '20261026-2643',
    user: 'debian',
    agent: false,
    sum: { algorithm: 'sha512' },
  })
})

test('a template without any way to sign in is refused (3)', async () => {
  const { github: _, ...shut } = wanted
  const body = { runbook: 'template-create', input: shut }
  const refusal = await world.root.refusal('planRun', { params: { cluster }, body })
  expect(refusal).toMatchObject({ says: { keys: { key: 'template.no-access' } } })
  expect(await checksOf({ github: 'nobody' })).toMatchObject({ access: 'block template.account-missing' })
})

test('the plan says if an image needs a newer CPU (12), and the firmware fits (13)', async () => {
  expect(await checksOf({ image: 'rocky-10' })).toMatchObject({ cpu: 'ok template.cpu-fits' })
  const { steps } = await plan({ image: 'centos-stream-9', gib: 12 })
  const create = steps.find(({ id }) => id === 'create')?.act
  expect(create).toMatchObject({ parameters: { bios: 'ovmf', efidisk0: 'nas:1,efitype=4m,pre-enrolled-keys=0' } })
})

test('the file gets a name that PVE accepts, on a storage for images (14)', async () => {
  await world.simulator.event('storage-set', { storage: 'local', content: 'iso,vztmpl' })
  const { steps, checks } = await plan({ image: 'ubuntu-24.04' })
  expect(checks.find(({ id }) => id === 'content')?.level).toBe('warning')
  expect(steps.slice(0, 2).map(({ act }) => act)).toMatchObject([
    { method: 'PUT', parameters: { content: 'iso,vztmpl,import' } },
    { parameters: { filename: 'ubuntu-24.04-20261016.qcow2', 'checksum-algorithm': 'sha256' } },
  ])
  const run = await world.run('template-create', { ...wanted, image: 'ubuntu-24.04', name: 'ubuntu' })
  expect(run.state).toBe('succeeded')
  // The template may already have clones, so it is removed by a plan of its own.
  expect(run.may.undo).toBe(false)
  expect(run.next.map(({ runbook }) => runbook)).toEqual(['guest-clones', 'template-test'])
})

test('a vendor whose server does not answer is named, and nothing is started', async () => {
  await world.simulator.event('vendor-trouble', { host: 'debian', how: 'away' })
  expect(await checksOf({})).toMatchObject({ image: 'block outside.refused' })
})

test('a download with a wrong checksum is not used', async () => {
  await world.simulator.event('vendor-trouble', { host: 'debian', how: 'other-file' })
  const run = await world.run('template-create', { ...wanted, image: 'debian-12', name: 'wrong' })
  expect(run).toMatchObject({ state: 'failed', problem: { key: 'storage.mismatch-sums' } })
  expect(run.steps[0]?.words).toMatch(/checksum mismatch: got/)
  expect(run.next).toMatchObject([{ runbook: 'template-create', input: { image: 'debian-12' } }])
  expect(await configOf('wrong')).toEqual({})
})

test('if the vendor publishes a new build during the run, the changes are undone and the new checksum is read', async () => {
  await world.simulator.event('storage-set', { storage: 'local', content: 'iso,vztmpl' })
  await world.simulator.event('vendor-trouble', { host: 'rocky', how: 'published' })
  const input = { ...wanted, image: 'rocky-9', name: 'rocky', gib: 12, user: 'rocky' }
  const first = await world.run('template-create', input)
  expect(first).toMatchObject({ state: 'undone', problem: { key: 'storage.mismatch-sums' } })
  const [again] = first.next
  const second = await world.run('template-create', again?.input)
  expect(second.state, JSON.stringify(second.steps)).toBe('succeeded')
})

test('a custom address is followed and shown, and private ones are refused', async () => {
  const own = { image: 'url', checksum: 'a1'.repeat(32), name: 'own', gib: 16 }
  const { checks, steps } = await plan({ ...own, url: 'https://downloads.example.org/redirect/appliance.img' })
  expect(checks.find(({ id }) => id === 'redirect')?.says.params).toEqual({ hosts: 'downloads.example.org' })
  expect(steps[0]?.act).toMatchObject({ parameters: { filename: 'appliance.qcow2', checksum: 'a1'.repeat(32) } })
  expect(await checksOf({ ...own, url: 'https://10.0.0.1/appliance.img' })).toEqual(
    expect.objectContaining({ image: 'block outside.private' }),
  )
  expect(await checksOf({ ...own, url: 'http://downloads.example.org/appliance.img' })).toMatchObject({
    image: 'block outside.address',
  })
})

test('a file on a storage is used unchanged', async () => {
  const file = 'local:import/debian-13-20261026-2643.qcow2'
  const run = await world.run('template-create', { ...wanted, image: 'file', file, name: 'from-file', gib: 16 })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  expect(run.steps.map(({ id }) => id)).not.toContain('download')
  expect(parseTemplateNotes(String((await configOf('from-file'))['description']))).toMatchObject({
    image: null,
    source: file,
  })
})

test('a full disk stops the run, and the remaining files are named and removed', async () => {
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 100 })
  const run = await world.run('template-create', { ...wanted, name: 'full' })
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 40 })
  expect(run.steps.find(({ id }) => id === 'create')?.words).toMatch(/No space left on device/)
  expect(run.problem).not.toBeNull()
  expect(await configOf('full')).toEqual({})
})

test('a clone is possible as soon as its full storage has room again', async () => {
  const { guests } = await world.simulator.ask<Dump>('/world')
  const vmid = guests.find(({ config }) => config['name'] === 'debian-13')?.vmid
  const isBlocked = async () => (await world.plan('template-test', { vmid })).blocked
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 100 })
  await eventually(() => (world.steward.clock.jump(5), isBlocked()), 'the full storage to be read')
  await world.simulator.event('storage-fill', { storage: 'nas', percent: 40 })
  expect(await isBlocked()).toBe(false)
})

test('the plan names the missing permission to download (14)', async () => {
  const lena = world.steward.browser()
  await lena.signIn(cluster, 'mia@pve')
  const { missing, blocked } = await world.plan('template-create', wanted, lena)
  expect(blocked).toBe(true)
  expect(missing.map(({ privilege }) => privilege)).toContain('VM.Allocate')
})

test('the needed permissions are sufficient', async () => {
  const role = [
    'VM.Allocate,VM.Audit,VM.Clone,VM.PowerMgmt,VM.GuestAgent.Audit,SDN.Use,Sys.AccessNetwork',
    'VM.Config.CPU,VM.Config.Cloudinit,VM.Config.Disk,VM.Config.HWType,VM.Config.Memory,VM.Config.Network',
    'VM.Config.Options,Datastore.AllocateSpace,Datastore.AllocateTemplate,Datastore.Audit,Sys.Audit',
  ].join()
  const { simulator } = world
  await callAsRoot(simulator, { method: 'POST', path: '/access/roles', args: { roleid: 'Templates', privs: role } })
  await callAsRoot(simulator, {
    method: 'POST',
    path: '/access/users',
    args: { userid: 'tom@pve', password: 'steward-demo' },
  })
  await callAsRoot(simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', roles: 'Templates', users: 'tom@pve' },
  })
  const tom = world.steward.browser()
  await tom.signIn(cluster, 'tom@pve')
  const input = { ...wanted, name: 'toms' }
  const { hash, missing } = await world.plan('template-create', input, tom)
  expect(missing).toEqual([])
  const body = { runbook: 'template-create', input, hash, key: 'toms-template' }
  const { id } = await tom.call('startRun', { params: { cluster }, body })
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
})

test('a test clone answers at its address after a quick first start (15), and is removed afterwards', async () => {
  const template = await eventually(
    async () => (await guestsOf(world.root, cluster)).find(({ name }) => name === 'debian-13'),
    'the template',
  )
  const run = await world.run('template-test', { vmid: template.vmid, address: '192.168.1.77/24' })
  expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
  expect(run.steps.find(({ id }) => id === 'settings')?.act).toMatchObject({ parameters: { ciupgrade: '0' } })
  expect(run.told).toMatchObject({
    key: 'template.test-greets',
    params: { address: '192.168.1.77' },
  })
  expect(await configOf('debian-13-test')).toEqual({})
  expect(run.may.undo).toBe(false)
  // Without an address the clone cannot be tested, so the run does not call it working.
  const blind = await world.run('template-test', { vmid: template.vmid })
  expect(blind.told?.key).toBe('template.test-not-checked')
})

test('clones of an image that ignores its first static address say so, and offer the reboot that fixes it (2)', async () => {
  const made = await world.run('template-create', {
    ...wanted,
    image: 'ubuntu-26.04',
    name: 'resolute',
    user: 'ubuntu',
  })
  expect(made.state, JSON.stringify(made.steps)).toBe('succeeded')
  const vmid = Number(made.steps.find(({ id }) => id === 'allocate')?.found['vmid'])
  const input = { vmid, name: 'first', ip: '192.168.1.90/24', gateway: '192.168.1.1' }
  const { checks } = await world.plan('guest-clones', input)
  expect(checks).toContainEqual(expect.objectContaining({ id: 'first-start', level: 'warning' }))
  const test = await world.plan('template-test', { vmid, address: '192.168.1.91/24' })
  expect(test.checks).toContainEqual(expect.objectContaining({ id: 'first-start', level: 'warning' }))
  const run = await world.run('guest-clones', input)
  const clone = await world.read(run.runs[0]?.id ?? 0)
  expect(clone.next).toMatchObject([{ runbook: 'guest-power', input: { action: 'reboot' } }])
})

test('a test clone does not use the address of its template', async () => {
  const run = await world.run('template-create', { ...wanted, name: 'with-address' })
  const vmid = Number(run.steps.find(({ id }) => id === 'allocate')?.found['vmid'])
  const { vmid: _, ...config } = await configOf('with-address')
  await world.simulator.event('guest-set', { vmid, config: { ...config, ipconfig0: 'ip=192.168.1.50/24' } })
  const { steps } = await eventually(async () => {
    const plan = await world.plan('template-test', { vmid })
    return plan.steps.some(({ id }) => id === 'settings') && plan
  }, 'the template to be known')
  expect(steps.find(({ id }) => id === 'settings')?.act).toMatchObject({ parameters: { ipconfig0: 'ip=dhcp' } })
})

test('without a checksum, a custom address is downloaded each time, because another build may have the same size', async () => {
  const own = { ...wanted, image: 'url', gib: 16 }
  // An image from the catalogue already has this name.
  const url = 'https://downloads.example.org/debian-13-20261026-2643.img'
  const first = await world.run('template-create', { ...own, url, name: 'own-first' })
  expect(first, JSON.stringify(first.steps)).toMatchObject({ state: 'succeeded' })
  expect(first.steps[0]).toMatchObject({
    id: 'download',
    state: 'done',
    act: { parameters: { filename: 'debian-13-20261026-2643-2.qcow2' } },
  })
  const { steps } = await world.plan('template-create', { ...own, url, name: 'own-second' })
  expect(steps[0]).toMatchObject({ act: { parameters: { filename: 'debian-13-20261026-2643-3.qcow2' } } })
})

test('a file with another checksum is never used: the right one is downloaded under its own name', async () => {
  const url = 'https://downloads.example.org/tiny.qcow2'
  const own = (digit: string) => ({ ...wanted, image: 'url', url, checksum: digit.repeat(64), gib: 16 })
  const first = await world.run('template-create', { ...own('a'), name: 'tiny-a' })
  expect(first, JSON.stringify(first.steps)).toMatchObject({ state: 'succeeded' })
  // Address and size are the same, and PVE cannot compare the content before the download.
  expect(await checksOf(own('b'))).toMatchObject({ there: 'ok storage.compared' })
  for (const name of ['tiny-b', 'tiny-b-again']) {
    const run = await world.run('template-create', { ...own('b'), name })
    expect(run, JSON.stringify(run.steps)).toMatchObject({ state: 'succeeded' })
    expect(run.steps.find(({ id }) => id === 'download')).toMatchObject({
      problem: { key: 'storage.other-sum', params: { storage: wanted.source } },
      act: { parameters: { filename: 'tiny-bbbbbbbb.qcow2' } },
    })
    expect(run.steps.find(({ id }) => id === 'create')?.act).toMatchObject({
      parameters: { scsi0: expect.stringContaining(`import-from=${wanted.source}:import/tiny-bbbbbbbb.qcow2,`) },
    })
  }
})

test('a download with a checksum works the same way, and one without never overwrites a file', async () => {
  const url = 'https://downloads.example.org/rescue.iso'
  const place = { node: wanted.node, storage: wanted.source, content: 'iso', url }
  expect((await world.run('storage-download', { ...place, checksum: 'c'.repeat(64) })).state).toBe('succeeded')
  // An existing file is neither downloaded nor deleted.
  const there = await world.plan('storage-download', { ...place, checksum: 'c'.repeat(64) })
  expect(there.steps.at(-1)).toMatchObject({ title: { key: 'storage.use' }, undo: null })
  const other = await world.run('storage-download', { ...place, checksum: 'd'.repeat(64) })
  expect(other).toMatchObject({ state: 'succeeded', told: { key: 'storage.other-sum' } })
  expect(other.steps.at(-1)?.act).toMatchObject({ parameters: { filename: 'rescue-dddddddd.iso' } })
  expect(await world.plan('storage-download', place)).toMatchObject({ blocked: true })
})
