import type { ObjectVersion, VersionKind } from '@steward/contracts'
import type { RawCall } from '@steward/pve-client'
import { maskedValue } from '@steward/pve-format'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually, guestsOf } from '../../testing/steward.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
  await eventually(async () => {
    await list()
    const known = await Promise.all([read('acl', '/vms'), read('guest', '103'), read('network', 'alder')])
    return !known.includes(null)
  }, 'the first versions')
})
afterAll(() => world.end())

const job = 'backup-5f1c2a90-3d1e'
const byHand = (method: RawCall['method'], path: string, args: Record<string, string | string[]> = {}) =>
  callAsRoot(world.simulator, { method, path, args })
const read = (kind: VersionKind, id: string) =>
  world.root.call('readVersions', { params: { cluster, kind }, query: { id } })

/** Far less time passes than until the next regular reading. */
async function list(about?: string, browser = world.root) {
  world.steward.clock.jump(31)
  await world.simulator.advance(31)
  return (await browser.call('listVersions', { params, query: { fresh: '1', ...(about && { about }) } })).versions
}
async function newest(kind: VersionKind, subject: string): Promise<ObjectVersion> {
  const found = (await list()).find((version) => version.kind === kind && version.subject === subject)
  if (!found) throw new Error(`no version of ${kind} ${subject}`)
  return found
}
const former = ({ changes }: ObjectVersion) => ({
  lines: Object.fromEntries(changes.map(({ key, from }) => [key, from])),
  replaced: Object.fromEntries(changes.map(({ key, to }) => [key, to])),
})
async function succeeds(runbook: string, input: object, more?: object) {
  const run = await world.run(runbook, input, more)
  expect(run.state, JSON.stringify(run)).toBe('succeeded')
  return run
}

test('reading the same settings again and again makes no version', async () => {
  for (let times = 0; times < 4; times += 1) expect(await list()).toEqual([])
})

test('a change without a task is found when a user opens the history, with its name from the log', async () => {
  await byHand('PUT', '/nodes/birch/qemu/103/config', { onboot: '0' })
  // Steward's own change of something else is not taken for the cause.
  await succeeds('guest-snapshot', { vmid: 103, name: 'unrelated' })
  const [version] = await list('guest/103')
  expect(version).toMatchObject({ kind: 'guest', subject: '103', by: { user: 'root@pam', run: null } })
  expect(version?.changes).toEqual([{ key: 'onboot', from: '1', to: '0' }])
  expect((await read('guest', '103'))?.versions[0]?.by).toEqual(version?.by)
})

test('a storage is named among the causes of its guests, and is reverted', async () => {
  await byHand('PUT', '/storage/nas', { content: 'iso', nodes: 'alder' })
  const version = await newest('storage', 'nas')
  expect(await list('guest/105')).toContainEqual(version)
  expect(await list('guest/103')).not.toContainEqual(version)
  const run = await succeeds('settings-put-back', { kind: 'storage', id: 'nas', ...former(version) })
  const after = await newest('storage', 'nas')
  expect(after.by).toMatchObject({ run: run.id })
  expect(former(after).replaced).toEqual(former(version).lines)
})

test('a change by hand right after one of Steward is not ascribed to it, and both are kept', async () => {
  const run = await succeeds('settings-put-back', { kind: 'job', id: job, lines: { comment: 'by Steward' } })
  await eventually(async () => (await read('job', job))?.versions.length === 1, 'the change to be read')
  await byHand('PUT', `/cluster/backup/${job}`, { comment: 'by hand' })
  await list()
  expect((await read('job', job))?.versions.map(({ by, changes }) => [by?.run, changes[0]?.to])).toEqual([
    [undefined, 'by hand'],
    [run.id, 'by Steward'],
  ])
})

test('only a shorter retention warns of deleted backups', async () => {
  const warnings = async (rules: string | null) =>
    (await world.plan('settings-put-back', { kind: 'job', id: job, lines: { 'prune-backups': rules } })).checks
      .filter(({ level }) => level !== 'ok')
      .map(({ id }) => id)
  expect(await warnings('keep-daily=7')).toEqual(['retention'])
  expect(await warnings('keep-daily=14,keep-weekly=4')).toEqual([])
  // A job without rules has those of its storage.
  await byHand('PUT', '/storage/nas', { 'prune-backups': 'keep-last=3' })
  expect(await warnings(null)).toEqual(['retention'])
  await byHand('PUT', '/storage/nas', { 'prune-backups': 'keep-all=1' })
  expect(await warnings(null)).toEqual([])
})

test('a removed backup job is a change, and is added again as it was', async () => {
  const before = (await read('job', job))?.settings
  await byHand('DELETE', `/cluster/backup/${job}`)
  const version = await newest('job', job)
  expect(version.settings).toEqual({})
  const input = { kind: 'job', id: job, ...former(version) }
  expect((await world.plan('settings-put-back', input)).impact.data).toBe('old-backups')
  await succeeds('settings-put-back', input, { confirm: job })
  expect((await newest('job', job)).settings).toEqual(before)
})

test('options with a password are never written, and never written over', async () => {
  const planOf = (options: string) =>
    world.plan('settings-put-back', { kind: 'storage', id: 'nas', lines: { options } })
  expect(await planOf(maskedValue)).toMatchObject({ blocked: true, steps: [] })
  await byHand('PUT', '/storage/nas', { options: 'vers=3,password=horse' })
  expect((await newest('storage', 'nas')).changes).toContainEqual(expect.objectContaining({ to: maskedValue }))
  expect(await planOf('vers=4')).toMatchObject({ blocked: true, steps: [] })
})

test('a job never gets a script that it has not had, whatever a link asks for', async () => {
  const plan = await world.plan('settings-put-back', { kind: 'job', id: job, lines: { script: '/tmp/mine.sh' } })
  expect(plan).toMatchObject({ blocked: true, steps: [] })
})

test('the former script of a job is restored with the password of root@pam', async () => {
  for (const script of ['/usr/local/bin/before.sh', '/usr/local/bin/after.sh']) {
    await byHand('PUT', `/cluster/backup/${job}`, { script })
    await list()
  }
  const input = { kind: 'job', id: job, ...former(await newest('job', job)) }
  expect((await world.plan('settings-put-back', input)).steps[0]?.act).toMatchObject({ asRoot: true })
  await succeeds('settings-put-back', input, { root: { password: 'steward-demo' } })
  expect((await newest('job', job)).settings['script']).toBe('/usr/local/bin/before.sh')
})

test('all former excluded paths of a job are restored, and each export sends them as a list', async () => {
  for (const paths of [['/var/cache', '/srv/my files'], ['/tmp']]) {
    await byHand('PUT', `/cluster/backup/${job}`, { 'exclude-path': paths })
    await list()
  }
  const input = { kind: 'job', id: job, ...former(await newest('job', job)) }
  const body = { runbook: 'settings-put-back', input }
  const exported = async (form: 'shell' | 'curl' | 'python' | 'ansible') =>
    (await world.root.call('exportRun', { params, body: { ...body, form } })).text
  expect(await exported('shell')).toContain("--exclude-path /var/cache --exclude-path '/srv/my files'")
  expect(await exported('curl')).toMatch(/exclude-path=\/var\/cache .*exclude-path='\/srv\/my files'/)
  expect(await exported('python')).toMatch(/"exclude-path": \[\s+"\/var\/cache",\s+"\/srv\/my files",\s+\]/)
  expect(await exported('ansible')).toMatch(/exclude-path:\s+- "?\/var\/cache"?\s+- "?\/srv\/my files/)
  await succeeds('settings-put-back', input)
  expect((await newest('job', job)).settings['exclude-path']).toBe('["/var/cache","/srv/my files"]')
})

test('an HA group is not restored after PVE has replaced groups by rules', async () => {
  const lines = { type: 'vm', group: 'fast' }
  const { checks } = await world.plan('settings-put-back', { kind: 'ha', id: 'vm:105', lines })
  expect(checks).toContainEqual(expect.objectContaining({ id: 'group', level: 'block' }))
})

test('a new HA resource is a change of its guest, and is removed again', async () => {
  await byHand('POST', '/cluster/ha/resources', { sid: 'vm:103', state: 'started' })
  const version = await newest('ha', 'vm:103')
  expect(await list('guest/103')).toContainEqual(version)
  await succeeds('settings-put-back', { kind: 'ha', id: 'vm:103', ...former(version) })
  expect((await newest('ha', 'vm:103')).settings).toEqual({})
})

test('the plan that removes an HA resource names its rules, and promises no undo', async () => {
  await byHand('POST', '/cluster/ha/resources', { sid: 'vm:105', state: 'started' })
  const rule = { rule: 'near-disk', type: 'node-affinity', resources: 'vm:105', nodes: 'alder' }
  await byHand('POST', '/cluster/ha/rules', rule)
  const input = { kind: 'ha', id: 'vm:105', ...former(await newest('ha', 'vm:105')) }
  const { checks, steps } = await world.plan('settings-put-back', input)
  expect(checks.find(({ id }) => id === 'rules')?.says.params).toEqual({ id: 'vm:105', rules: 'near-disk' })
  expect(steps[0]?.act).toMatchObject({ shell: 'pvesh delete /cluster/ha/resources/vm:105' })
  expect(JSON.stringify(steps[0]?.undo)).toContain('put-back.undo-rules')
  await succeeds('settings-put-back', input)
  expect((await newest('ha-rule', 'near-disk')).settings).toEqual({})
})

test('the request state that a stop gives an HA guest has the name of its user', async () => {
  await byHand('POST', '/cluster/ha/resources', { sid: 'vm:105', state: 'started' })
  await list()
  const run = await succeeds('guest-power', { vmid: 105, action: 'stop' })
  expect(await newest('ha', 'vm:105')).toMatchObject({
    changes: [{ key: 'state', to: 'stopped' }],
    by: { run: run.id },
  })
})

test('permissions are kept, and are reverted after a typed confirmation', async () => {
  await byHand('PUT', '/access/acl', { path: '/vms', users: 'lena@sso', roles: 'PVEVMAdmin', delete: '1' })
  await byHand('PUT', '/access/acl', { path: '/vms', users: 'lena@sso', roles: 'PVEVMUser', propagate: '0' })
  const version = await newest('acl', '/vms')
  expect(version.changes).toEqual([
    { key: 'lena@sso', from: 'PVEAuditor, PVEVMAdmin', to: 'PVEAuditor, PVEVMUser (propagate=0)' },
  ])
  const input = { path: '/vms', ...former(version) }
  await expect(world.start('access-put-back', input)).rejects.toThrow(/to confirm/)
  await succeeds('access-put-back', input, { confirm: '/vms' })
  expect((await newest('acl', '/vms')).settings['lena@sso']).toBe('PVEAuditor, PVEVMAdmin')
})

test('a save point names a network that has changed, and it is reverted with a removed bridge', async () => {
  const apply = () => succeeds('network-apply', { node: 'alder' }, { confirm: 'alder' })
  await succeeds('network-bridge', { node: 'alder', name: 'vmbr7', cidr: '10.7.0.1/24' })
  await apply()
  const saved = (await world.plan('save-point', { label: 'before', vmids: [101] })).input as { name: string }
  await succeeds('save-point', saved)
  const before = (await newest('network', 'alder')).settings
  await byHand('DELETE', '/nodes/alder/network/vmbr7')
  await byHand('POST', '/nodes/alder/network', { iface: 'vmbr8', type: 'bridge', autostart: '1' })
  await apply()

  const { checks } = await world.plan('save-point-return', { name: saved.name, vmids: [101] })
  const { says, instead } = checks.find(({ id }) => id === 'network-alder') ?? {}
  expect(says?.params).toEqual({ node: 'alder', names: 'vmbr7, vmbr8' })
  // The versions lead to the same calls, although they also have the settings that PVE derives.
  const fromVersions = await world.plan('network-put-back', {
    node: 'alder',
    ...former(await newest('network', 'alder')),
  })
  expect(fromVersions.checks.filter(({ level }) => level !== 'ok')).toEqual([])
  expect((await world.plan('network-put-back', instead?.input)).steps).toEqual(fromVersions.steps)
  const run = await succeeds('network-put-back', Object(instead?.input))
  expect(run.next.map(({ runbook }) => runbook)).toEqual(['network-apply'])
  await apply()
  expect((await newest('network', 'alder')).settings).toEqual(before)
})

test('a user sees the changes of their own guests only', async () => {
  const mia = world.steward.browser()
  await mia.signIn(cluster, 'mia@pve')
  const [own] = await guestsOf(mia, cluster)
  await byHand('PUT', `/nodes/${own?.node}/${own?.kind}/${own?.id}/config`, { onboot: '0' })
  expect((await list()).length).toBeGreaterThan(5)
  expect(await list(undefined, mia)).toMatchObject([{ kind: 'guest', subject: own?.id }])
  expect(await list('guest/103', mia)).toEqual([])
})

test('an auditor who may not read the permissions does not get their versions', async () => {
  const ofAuditor = async () => {
    const auditor = world.steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    return new Set((await list(undefined, auditor)).map(({ kind }) => kind))
  }
  expect(await ofAuditor()).toContain('acl')
  await byHand('PUT', '/access/acl', { path: '/access', users: 'auditor@pve', roles: 'NoAccess' })
  const kinds = await ofAuditor()
  expect(kinds).toContain('job')
  expect(kinds).not.toContain('acl')
})
