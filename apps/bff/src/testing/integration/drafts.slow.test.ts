import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { expectEventually } from '../expect-eventually.ts'

let world: RunWorld
beforeAll(async () => (world = await openWorld('healthy')))
afterAll(() => world.end())

const at = (draft: string) => ({ cluster, draft: draft.padEnd(20, '0') })
const backup = (version: number, storage = 'nas') => ({
  runbook: 'guest-backup',
  version,
  typed: { vmid: '101', storage, mode: 'stop', other: 'of no field' },
})

test('a draft is kept for its user, without values that the form does not have', async () => {
  await world.root.call('saveDraft', { params: at('a'), body: backup(0) })
  expect(await world.root.call('readDraft', { params: at('a') })).toMatchObject({
    version: 1,
    guest: '101',
    typed: { vmid: '101', storage: 'nas', mode: 'stop' },
  })
  expect((await world.root.call('readDraft', { params: at('a') })).typed).not.toHaveProperty('other')
  const auditor = world.steward.browser()
  await auditor.signIn(cluster, 'auditor@pve')
  expect(await auditor.call('listDrafts', { params })).toEqual([])
  expect((await auditor.refusal('readDraft', { params: at('a') })).code).toBe('not-found')
  await auditor.call('removeDraft', { params: at('a') })
  expect(await world.root.call('listDrafts', { params })).toHaveLength(1)
})

test('a save that is based on an old version does not overwrite the newer one', async () => {
  await world.root.call('saveDraft', { params: at('b'), body: backup(0) })
  expect(await world.root.call('saveDraft', { params: at('b'), body: backup(1, 'local') })).toEqual({ version: 2 })
  for (const version of [0, 1])
    expect((await world.root.refusal('saveDraft', { params: at('b'), body: backup(version) })).code).toBe(
      'draft-changed',
    )
  expect((await world.root.call('readDraft', { params: at('b') })).typed['storage']).toBe('local')
})

test('drafts are limited in number and size, and belong to existing forms', async () => {
  for (let count = 0; count < 25; count += 1) {
    world.steward.clock.jump(2)
    await world.root.call('saveDraft', { params: at(`c${count}x`), body: backup(0) })
  }
  const ids = (await world.root.call('listDrafts', { params })).map(({ id }) => id)
  expect(ids).toHaveLength(20)
  expect(ids[0]).toBe(at('c24x').draft)
  const large = {
    runbook: 'guest-snapshot',
    version: 0,
    typed: { name: 'x'.repeat(32_000), description: 'y'.repeat(32_000), vmid: 'z'.repeat(9_000) },
  }
  expect((await world.root.refusal('saveDraft', { params: at('d'), body: large })).code).toBe('bad-input')
  const none = { runbook: 'guest-power', version: 0, typed: {} }
  expect((await world.root.refusal('saveDraft', { params: at('d'), body: none })).code).toBe('bad-input')
})

test('an old draft is removed', async () => {
  world.steward.clock.jump(31 * 86_400)
  await world.root.signIn(cluster)
  await expectEventually(() => world.root.call('listDrafts', { params })).toEqual([])
})

test("an invalid value is refused with the form's own text", async () => {
  const refusal = await world.root.refusal('planRun', {
    params,
    body: { runbook: 'guest-snapshot', input: { vmid: 101, name: 'no good' } },
  })
  expect(refusal.says).toEqual({ name: { key: 'snapshot.name-rule' } })
  expect(refusal.fields?.['name']).toMatch(/letter/)
})

const privateKey =
  '-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAE\n-----END OPENSSH PRIVATE KEY-----'
const publicKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
/** Everything that the server writes. */
const written = () =>
  readdirSync(world.steward.dataDir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'latin1'))
    .join('')

test('a private key from another browser is neither stored nor shown', async () => {
  await world.root.signIn(cluster)
  const keys = `${publicKey}\n${privateKey}`
  const body = { runbook: 'guest-clones', version: 0, typed: { vmid: '101', name: 'web', keys } }
  await world.root.call('saveDraft', { params: at('k'), body })
  expect((await world.root.call('readDraft', { params: at('k') })).typed['keys']).toBe(publicKey)
  const clones = { vmid: 101, name: 'web', keys: keys.split('\n') }
  const settings = { vmid: 101, set: { sshkeys: encodeURIComponent(privateKey) } }
  for (const [runbook, input] of [['guest-clones', clones] as const, ['guest-config', settings] as const]) {
    const refusal = await world.root.refusal('planRun', { params, body: { runbook, input } })
    expect(refusal.code).toBe('bad-input')
    expect(Object.values(refusal.says ?? {})).toContainEqual({ key: 'rule.private-key' })
    expect(JSON.stringify(refusal)).not.toContain('b3Bl')
  }
  expect(written()).toContain('AAAAC3NzaC1lZDI1NTE5')
  expect(written()).not.toContain('b3Bl')
})

test('a private key that an earlier release stored is removed at the start', async () => {
  const typed = JSON.stringify({ vmid: '101', name: 'web', keys: `${publicKey}\r\n${privateKey}` })
  const change = (file: string) => {
    const sqlite = new SQLite(join(file, 'steward.db'))
    sqlite.prepare('update drafts set typed = ?').run(typed)
    sqlite.close()
  }
  change(world.steward.dataDir)
  expect(written()).toContain('b3Bl')
  await world.restart()
  expect(written()).not.toContain('b3Bl')
  await world.root.signIn(cluster)
  expect((await world.root.call('readDraft', { params: at('k') })).typed).toEqual({
    vmid: '101',
    name: 'web',
    keys: publicKey,
  })
})

test('saved keys are private to their user, and only the last used ones are preselected', async () => {
  const [laptop = '', desk = ''] = ['laptop', 'desk'].map(
    (name) => `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 ${name}`,
  )
  const user = world.steward.browser()
  await user.signIn(cluster, 'auditor@pve')
  const change = (body: object) => user.call('changeChoices', { params, body })
  await change({ usedKeys: [laptop], mirror: 'ustc' })
  await change({ usedKeys: [desk] })
  expect(await change({ usedKeys: [] })).toMatchObject({
    mirror: 'ustc',
    keys: [
      { line: desk, isPreselected: true },
      { line: laptop, isPreselected: false },
    ],
  })
  expect((await change({ forgetKey: desk })).keys).toEqual([{ line: laptop, isPreselected: false }])
  expect((await world.root.call('readChoices', { params })).keys).toEqual([])
  const body = { usedKeys: ['-----BEGIN OPENSSH PRIVATE KEY-----'] }
  expect((await user.refusal('changeChoices', { params, body })).code).toBe('bad-input')
})
