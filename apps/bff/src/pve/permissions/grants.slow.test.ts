import { createApi, createTransport, signIn, type PveApi, type PveTransport } from '@steward/pve-client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../testing/acquire-simulator.ts'
import { systemClock } from '../../runtime/clock.ts'
import { checkFeaturePermissions } from './features.ts'
import { readGrantCommands, readRoles } from './grants.ts'

let simulator: Simulator
let transport: PveTransport
let root: PveApi
const as = async (username: string, realm: string) => {
  const ticket = await signIn(transport, { username, realm, password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('a second factor')
  return createApi(transport, ticket.auth)
}
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'home-lab'])
  transport = createTransport({ endpoints: simulator.nodes, now: () => systemClock.now() })
  root = await as('root', 'pam')
})
afterAll(async () => {
  await transport.close()
  await simulator.stop()
})

/** Runs the line as a node's shell would. Any other form of line fails. */
async function run(line: string) {
  const role = /^pveum role add (\S+) --privs (\S+)$/.exec(line)
  if (role) return root.call('roleCreate', { roleid: role[1] ?? '', privs: [role[2] ?? ''] })
  const [, path = '', option, requestAuth = '', roles = ''] =
    /^pveum acl modify (\S+) --(users|tokens) (\S+) --roles (\S+)$/.exec(line) ?? []
  const names = [requestAuth.replaceAll("'", '')]
  const to = option === 'tokens' ? { tokens: names } : { users: names }
  return root.call('aclUpdate', { path, roles: roles.split(','), ...to })
}

const all = async (api: PveApi) => (await api.call('accessPermissions', {})).data

/** Checks that no permission was lost anywhere. */
async function losesNothing(api: PveApi, before: Awaited<ReturnType<typeof all>>) {
  for (const [path, permissions] of Object.entries(before)) {
    const now = (await api.call('accessPermissions', { path })).data[path] ?? {}
    expect(Object.keys(now), path).toEqual(expect.arrayContaining(Object.keys(permissions)))
  }
}

test.each([
  ['auditor', 'VM.PowerMgmt', '/vms/101'],
  ['auditor', 'VM.Snapshot', '/vms/101'],
  ['auditor', 'Sys.PowerMgmt', '/nodes/alder'],
  ['auditor', 'Datastore.AllocateSpace', '/storage/nas'],
  ['auditor', 'Sys.Modify', '/'],
  ['mia', 'VM.Audit', '/vms/101'],
  ['mia', 'VM.Allocate', '/vms/101'],
  ['mia', 'Sys.Audit', '/'],
])('the lines for %s grant %s on %s and remove no permission', async (name, privilege, path) => {
  const api = await as(name, 'pve')
  const before = await all(api)
  const lines = await readGrantCommands(api, { identity: `${name}@pve`, path, privilege })
  for (const line of lines) await run(line)
  await losesNothing(api, before)
  expect((await api.call('accessPermissions', { path })).data[path]).toHaveProperty([privilege])
})

test('the lines on the permissions page turn on each feature and remove no permission', async () => {
  for (const name of ['mia', 'auditor']) {
    const api = await as(name, 'pve')
    const judge = async () =>
      checkFeaturePermissions({
        identity: `${name}@pve`,
        permissions: await all(api),
        owner: null,
        roles: await readRoles(api),
        major: 9,
        now: 1,
      })
    for (const { feature } of (await judge()).features) {
      const before = await all(api)
      // Each line may also have turned on other features, so the lines are read again.
      const lines = (await judge()).features.find((candidate) => candidate.feature === feature)?.commands ?? []
      for (const line of lines) await run(line)
      await losesNothing(api, before)
      expect((await judge()).features.find((candidate) => candidate.feature === feature)?.state, feature).toBe('on')
    }
  }
})
