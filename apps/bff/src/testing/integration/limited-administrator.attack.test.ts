import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { backupPath } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { kindsInBackup } from '../../data/store/testing/data.ts'
import { callAsRoot, type TestBrowser } from '../steward.ts'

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
