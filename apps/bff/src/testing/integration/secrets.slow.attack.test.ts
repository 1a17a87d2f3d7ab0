import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { openDatabase } from '../../data/store/database.ts'
import { databasePath } from '../../data/store/files.ts'
import { auditLog } from '../../data/store/tables/audit.ts'
import { callAsRoot, eventually, passTime, type TestBrowser } from '../steward.ts'

let world: RunWorld
let auditor: TestBrowser
let lena: TestBrowser
async function signIn(user: string) {
  const browser = world.steward.browser()
  await browser.signIn(cluster, user)
  return browser
}
beforeAll(async () => {
  world = await openWorld('home-lab')
  auditor = await signIn('auditor@pve')
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', users: 'lena@pve', roles: 'Administrator' },
  })
  lena = await signIn('lena@pve')
})
afterAll(() => world.end())

const textOf = async (browser: TestBrowser, path: string) => {
  const { status, text } = await browser.get(path.startsWith('/') ? path : `/api/clusters/${cluster}/${path}`)
  expect(status).toBe(200)
  return text
}
const isStored = (text: string) =>
  readdirSync(world.steward.dataDir)
    .filter((name) => name.startsWith('steward.db'))
    .some((name) => readFileSync(join(world.steward.dataDir, name)).includes(text))
const configure = (args: Record<string, string>) =>
  callAsRoot(world.simulator, { method: 'POST', path: '/nodes/alder/qemu/101/config', args })
const waitForProblem = (text: string) =>
  eventually(async () => {
    await passTime(world, 30)
    return (await textOf(world.root, 'findings')).includes(text)
  }, text)

test('journal lines need Sys.Syslog, also for a user who sees everything else', async () => {
  const lines = ["systemd[1]: 110.scope: Failed with result 'oom-kill'."]
  await world.simulator.event('journal-write', { node: 'birch', lines, age: 1 })
  await waitForProblem('110.scope')
  expect(await textOf(auditor, 'findings')).toContain('guest-out-of-memory')
  for (const path of ['findings', '/api/clusters']) expect(await textOf(auditor, path)).not.toContain('110.scope')
})

test('a password in pending arguments is neither shown nor stored', async () => {
  await configure({ args: '-spice port=5901,password=in-args' })
  await waitForProblem('guest-changes-pending:guest/101')
  expect(await textOf(world.root, 'findings')).not.toContain('in-args')
  expect(isStored('in-args')).toBe(false)
})

test('an earlier audit row is masked for other users, cannot be searched by them, and is not rewritten', async () => {
  const database = await openDatabase(world.steward.dataDir)
  const calls = [{ method: 'PUT', path: '/config', parameters: { env: 'A=in-audit' }, status: 200, result: '' }]
  const row = { at: 1, cluster, user: 'root@pam', address: '', action: 'old', calls, detail: '' }
  await auditLog(database).append({ ...row, outcome: 'done' })
  await database.destroy()
  expect(await textOf(world.root, '/api/audit?text=in-audit')).toContain('in-audit')
  expect(await textOf(lena, '/api/audit')).toContain('"env":"********"')
  expect(await textOf(lena, '/api/audit?text=in-audit')).toBe('[]')
  expect(await world.root.call('checkAudit')).toMatchObject({ firstBroken: null })
})

test('cloud-init text is stored encrypted, and only shown to its author', async () => {
  const vmid = 900
  const text = { yaml: 'password: in-text-yaml', commands: 'vpn up in-text-command' }
  const typed = { ...text, vmid: String(vmid) }
  const draft = { cluster, draft: 'draft000000000001' }
  await world.root.call('saveDraft', {
    params: draft,
    body: { runbook: 'guest-cloudinit-custom', version: 0, typed },
  })
  const { id } = await world.start('guest-cloudinit-custom', { vmid, ...text })
  await eventually(async () => (await world.read(id)).manual, 'the manual step')
  for (const browser of [auditor, lena]) {
    expect(await textOf(browser, `runs/${id}`)).not.toContain('in-text')
    expect((await browser.call('readRun', { params: { cluster, run: String(id) } })).manual).toBeUndefined()
  }
  expect(isStored('in-text')).toBe(false)

  await world.restart()
  await world.root.signIn(cluster)
  const { input, manual } = await world.read(id)
  expect(input).toMatchObject(text)
  expect(JSON.stringify(manual)).toContain('in-text-command')
  expect((await world.root.call('readDraft', { params: draft })).typed).toMatchObject(text)

  new SQLite(databasePath(world.steward)).exec('delete from text_keys').close()
  await world.restart()
  await world.root.signIn(cluster)
  const lost = await world.read(id)
  expect(lost.manual).toMatchObject({ commands: [], says: { key: 'snippet.lost' } })
  const again = await world.root.refusal('planRun', { params, body: { runbook: lost.runbook, input: lost.input } })
  expect(again.reason?.key).toBe('secret-masked')
})
