import { settingsBefore, type SettingsVersions, type VersionKind } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually } from '../../testing/steward.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const read = (id: string, kind: VersionKind = 'guest') =>
  world.root.call('readVersions', { params: { cluster, kind }, query: { id } })
const until = (id: string, fits: (found: SettingsVersions) => boolean, kind: VersionKind = 'guest') =>
  eventually(async () => {
    world.steward.clock.jump(30)
    await world.simulator.advance(30)
    const found = await read(id, kind)
    return found && fits(found) ? found : null
  }, `versions of ${id}`)
const set = (parameters: Record<string, string>) =>
  callAsRoot(world.simulator, { method: 'POST', path: '/nodes/birch/qemu/103/config', args: parameters })

test('a change by hand is kept with its time, and with who has made it', async () => {
  const { settings } = await until('103', ({ versions }) => versions.length === 0)
  expect(settings).toMatchObject({ name: 'jellyfin', memory: '8192' })
  await set({ net0: 'virtio=BC:24:11:00:00:67,bridge=vmbr9', cipassword: 'correct horse' })
  const found = await until('103', ({ versions }) => versions.length > 0)
  // The task does not say which settings it wrote, but the cluster log, which a `fresh` request reads, does.
  expect(found.versions[0]?.by).toBeNull()
  const query = { id: '103', fresh: '1' } as const
  const [version] =
    (await world.root.call('readVersions', { params: { cluster, kind: 'guest' }, query }))?.versions ?? []
  expect(version).toMatchObject({
    by: { user: 'root@pam', run: null },
    changes: [{ key: 'net0', from: settings['net0'], to: found.settings['net0'] }],
  })
  expect(version?.after).toBeLessThanOrEqual(version?.at ?? 0)
  expect(JSON.stringify(found)).not.toMatch(/cipassword|correct horse/)
  expect(settingsBefore(found, version?.id ?? 0)).toEqual(settings)
})

test('a former setting is restored, and the plan names what has changed since', async () => {
  const { versions } = await until('103', ({ versions: all }) => all.length > 0)
  const { from, to } = versions[0]?.changes[0] ?? { from: '', to: '' }
  await set({ net0: 'virtio=BC:24:11:00:00:67,bridge=vmbr8' })
  const input = { vmid: 103, lines: { net0: from }, replaced: { net0: to } }
  const plan = await world.plan('guest-put-back', input)
  expect(plan.checks).toContainEqual(
    expect.objectContaining({ says: { key: 'put-back.changed-since', params: { keys: 'net0' } } }),
  )
  const run = await world.run('guest-put-back', input)
  expect(run.state).toBe('succeeded')
  const after = await until('103', ({ settings }) => settings['net0'] === from)
  expect(after.versions[0]?.by).toMatchObject({ user: 'root@pam', run: run.id })
})

test('an undo is attributed to its user, also long after the run', async () => {
  const run = await world.run('guest-put-back', { vmid: 103, lines: { onboot: '0' } })
  await until('103', ({ settings }) => settings['onboot'] === '0')
  world.steward.clock.jump(4000)
  await world.simulator.advance(4000)
  await world.root.call('readVersions', { params: { cluster, kind: 'guest' }, query: { id: '103', fresh: '1' } })
  await world.root.call('decideRun', { params: { cluster, run: String(run.id) }, body: { what: 'undo' } })
  const { versions } = await until('103', ({ settings }) => settings['onboot'] !== '0')
  expect(versions[0]?.by).toMatchObject({ user: 'root@pam', run: run.id })
})

test('versions survive a restart', async () => {
  const before = await read('103')
  await world.restart()
  await world.root.signIn(cluster)
  expect(await read('103')).toEqual(before)
})

test('a guest’s firewall that is emptied around a restart gets a version', async () => {
  await world.run('firewall-rule-create', { scope: 'guest/103', macro: 'SSH' })
  await until('103', ({ settings }) => 'rules' in settings, 'guest-firewall')
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/nodes/birch/qemu/103/firewall/rules/0' })
  await world.restart()
  await world.root.signIn(cluster)
  const { versions } = await until('103', ({ settings }) => !('rules' in settings), 'guest-firewall')
  expect(versions[0]?.changes).toMatchObject([{ key: 'rules', to: null }])
})

test('networks, storages and packages are kept too; users see only their own objects', async () => {
  expect((await until('alder', () => true, 'network')).settings).toHaveProperty(['vmbr0.type'], 'bridge')
  expect((await until('nas', () => true, 'storage')).settings).toHaveProperty('type')
  expect((await until('alder', () => true, 'packages')).settings).toHaveProperty('pve-manager')
  const other = world.steward.browser()
  await other.signIn(cluster, 'mia@pve')
  for (const [kind, id] of [
    ['guest', '103'],
    ['network', 'alder'],
    ['user', 'mia@pve'],
  ] as const)
    expect(await other.refusal('readVersions', { params: { cluster, kind }, query: { id } })).toMatchObject({
      status: 404,
    })
})

test('a token sees the versions of users only if it may audit them in PVE', async () => {
  await until('mia@pve', () => true, 'user')
  async function statusWith(role: string) {
    const tokens = `root@pam!${role}`
    const created = await callAsRoot(world.simulator, { method: 'POST', path: `/access/users/root@pam/token/${role}` })
    for (const [path, roles] of Object.entries({ '/': 'PVEAuditor', '/access': role }))
      await callAsRoot(world.simulator, { method: 'PUT', path: '/access/acl', args: { path, roles, tokens } })
    const headers = { authorization: `PVEAPIToken=${tokens}=${(created as { value: string }).value}` }
    const url = `/api/clusters/${cluster}/versions/user?id=mia@pve`
    return (await world.steward.app.inject({ url, headers })).statusCode
  }
  expect([await statusWith('PVEAuditor'), await statusWith('NoAccess')]).toEqual([200, 404])
})

test('the list can leave out the roles of Steward’s own tokens', async () => {
  const roles = async (query: { own?: 'hide' }) =>
    (
      await world.root.call('listVersions', {
        params: { cluster },
        query: { ...query, group: 'permissions', fresh: '1' },
      })
    ).versions.flatMap(({ kind, subject }) => (kind === 'role' ? subject : []))
  await roles({})
  for (const roleid of ['StewardPower', 'Family'])
    await callAsRoot(world.simulator, { method: 'POST', path: '/access/roles', args: { roleid, privs: 'VM.Audit' } })
  world.steward.clock.jump(30)
  await eventually(async () => (await roles({})).length === 2, 'both roles')
  expect(await roles({ own: 'hide' })).toEqual(['Family'])
})

test('nothing counts as removed when Steward’s token loses its permissions in PVE', async () => {
  const versions = async () => {
    world.steward.clock.jump(30)
    const all = await world.root.call('listVersions', { params: { cluster }, query: { fresh: '1' } })
    return all.versions.filter(({ kind }) => ['user', 'group', 'acl', 'pool', 'storage'].includes(kind))
  }
  const before = await versions()
  for (const path of ['/access', '/pool', '/storage'])
    await callAsRoot(world.simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path, users: 'steward@pve', roles: 'NoAccess' },
    })
  expect(await versions()).toEqual(before)
})
