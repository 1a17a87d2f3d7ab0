import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { backupPath } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { kindsInBackup } from '../../data/store/testing/data.ts'
import { eventually, guestsOf, passTime, callAsRoot, type TestBrowser } from '../steward.ts'
import { saveHourly } from '../../changes/schedules/testing.ts'
import { savedSettingsReads } from '../../changes/runs/reader/saved-settings.ts'

const password = 'correct horse'
let world: RunWorld
/** May change Steward's settings, and sees no guest. */
let operator: TestBrowser
/** An Administrator with NoAccess on guest 101. */
let excluded: TestBrowser
let administrator: TestBrowser

const inPve = (method: 'POST' | 'PUT', path: string, args = {}) => callAsRoot(world.simulator, { method, path, args })
async function newUser(userid: string, ...acl: object[]) {
  await inPve('POST', '/access/users', { userid, password })
  for (const entry of acl) await inPve('PUT', '/access/acl', { path: '/', users: userid, ...entry })
  const browser = world.steward.browser()
  await browser.signIn(cluster, userid, password)
  return browser
}

beforeAll(async () => {
  world = await openWorld('home-lab')
  await inPve('POST', '/access/roles', { roleid: 'Operator', privs: 'Sys.Audit,Sys.Modify' })
  operator = await newUser('operator@pve', { roles: 'Operator', propagate: 0 })
  excluded = await newUser('excluded@pve', { roles: 'Administrator' }, { path: '/vms/101', roles: 'NoAccess' })
  administrator = await newUser('boss@pve', { roles: 'Administrator' })
  // Creates the SSH key.
  await world.root.call('readChannel', { params })
})
afterAll(() => world.end())

test('runs and the audit log leave out hidden guests', async () => {
  const hidden = await world.run('guest-snapshot', { vmid: 101, name: 'private' })
  const shown = await world.run('guest-snapshot', { vmid: 110, name: 'public' })
  const seenBy = async (browser: TestBrowser) => ({
    runs: (await browser.call('listRuns', { params })).map(({ id }) => id),
    audit: (await browser.call('listAudit', { query: { text: 'snapshot' } })).map(({ run }) => run?.id),
  })
  expect(await seenBy(operator)).toEqual({ runs: [], audit: [] })
  expect(await seenBy(excluded)).toEqual({ runs: [shown.id], audit: [shown.id] })
  expect(await seenBy(administrator)).toEqual({ runs: [shown.id, hidden.id], audit: [shown.id, hidden.id] })
})

test.each(['readSavedSettings', 'readRecoveryPlan', 'listBoards', 'listTargets', 'listNotifications'] as const)(
  '%s needs the permission to see all guests',
  async (route) => {
    for (const browser of [operator, excluded])
      expect(await browser.refusal(route, { params: { cluster, node: 'alder' } } as never)).toMatchObject({
        status: 403,
        reason: { key: 'all-guests-needed' },
      })
  },
)

test('a backup and the nightly password need all privileges', async () => {
  const reader = await newUser('reader@pve', { roles: 'Operator,PVEAuditor' })
  const { id } = await world.root.call('makeBackup', { body: { password } })
  for (const browser of [operator, excluded, reader]) {
    for (const route of ['makeBackup', 'saveNightlyBackup'] as const)
      expect((await browser.refusal(route, { body: { password } })).reason?.key).toBe('all-privileges-needed')
    expect((await browser.get(backupPath(id))).status).toBe(403)
  }
})

test('only a backup whose password root@pam has chosen holds the SSH key', async () => {
  for (const [browser, hasKey] of [
    [administrator, false],
    [world.root, true],
  ] as const) {
    const { id } = await browser.call('makeBackup', { body: { password } })
    const { rawPayload } = await world.steward.app.inject({
      url: backupPath(id),
      headers: { cookie: browser.cookie() },
    })
    const file = join(mkdtempSync(join(tmpdir(), 'steward-download-')), 'backup')
    writeFileSync(file, rawPayload)
    expect((await kindsInBackup(file, password)).includes('ssh')).toBe(hasKey)
    const { nightly } = await browser.call('saveNightlyBackup', { body: { password } })
    expect(nightly.isComplete).toBe(hasKey)
    expect((await kindsInBackup(join(nightly.folder, nightly.copies[0]?.name ?? ''), password)).includes('ssh')).toBe(
      hasKey,
    )
    expect((await world.root.call('readSession')).ownData?.needsBackupPassword ?? false).toBe(!hasKey)
  }
})

test('with an SSH key, only root@pam adds a cluster, whose own root could use that key', async () => {
  const { host, port, fingerprint: trust } = world.simulator.nodes[0]!
  const refusal = await administrator.refusal('createConnection', { body: { host, port, trust, name: 'mine' } })
  expect(refusal.reason?.key).toBe('root-adds-clusters')
})

test('schedules, problems and saved settings of hidden guests stay out of reach', async () => {
  await saveHourly(world, { kind: 'shutdown', guests: { vmids: [101] } })
  expect(await excluded.call('listSchedules', { params })).toEqual([])
  expect(await administrator.call('listSchedules', { params })).toHaveLength(1)
  const { checks } = await world.plan('user-edit', { userid: 'root@pam', enable: false }, excluded)
  expect(checks.find(({ says }) => says.key === 'access.stops-schedule')?.says.params?.['name']).toMatch(/^#/)

  const { id } = await eventually(
    async () =>
      (await world.root.call('listFindings', { params })).rows.find(({ subject }) => subject.kind === 'guest'),
    'a problem of a guest',
  )
  expect((await operator.refusal('markFinding', { params, body: { id, reason: 'mine' } })).status).toBe(404)

  const withCopy = { ...world.steward.registry.get(cluster), installations: { copies: { newest: () => 'saved' } } }
  const read = (user: string) =>
    savedSettingsReads({ cluster: withCopy, user } as never).savedSettings('alder', 'first')
  expect([await read('excluded@pve'), await read('boss@pve')]).toEqual([null, 'saved'])
})

test('without a reading token, the stored history is filtered, and a lost permission still takes effect', async () => {
  await world.root.call('readWithSignIn', { params })
  const history = { params: { cluster, kind: 'guest' }, query: { id: '101', days: 7 } } as never
  expect((await operator.refusal('readHistory', history)).status).toBe(404)
  await eventually(async () => (await guestsOf(administrator, cluster)).length > 0, 'the own reading')
  await administrator.call('readHistory', history)
  await inPve('PUT', '/access/acl', { path: '/', users: 'boss@pve', roles: 'Administrator', delete: 1 })
  await passTime(world, 60)
  expect((await administrator.call('readSession')).session?.admin).toBe(false)
})
