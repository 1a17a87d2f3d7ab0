import { mkdtempSync, readdirSync, readFileSync, statSync, chmodSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { backgroundRequestMarker } from '@steward/contracts'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { openDatabase } from '../../data/store/database.ts'
import { createOwnHostCheck } from '../../http/plugins/own-names.ts'
import { createAccountLockout } from '../../users/sessions/account-lockout.ts'
import { openSimulator } from '../simulator.ts'
import { simulatorEnvironment, startSteward, type TestSteward } from '../steward.ts'

const cluster = 'cluster'
let simulator: Simulator
let steward: TestSteward
beforeAll(async () => {
  simulator = await openSimulator(['--speed', '50'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, simulator.readingToken)
  steward = await startSteward(simulatorEnvironment(simulator, tokenFile))
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

/** The shipped filter, read as fail2ban reads it. */
const filter = readFileSync(join(import.meta.dirname, '../../../../../docs/fail2ban/steward.conf'), 'utf8')
const failregex = new RegExp((/^failregex = (.*)$/m.exec(filter)?.[1] ?? '').replace('<HOST>', '(?<host>[0-9a-f.:]+)'))
const banned = () =>
  steward
    .log()
    .split('\n')
    .flatMap((line) => failregex.exec(line)?.groups?.['host'] ?? [])

const attempt = (remoteAddress: string, username: string) =>
  steward.app.inject({
    method: 'POST',
    url: '/api/session/sign-in',
    remoteAddress,
    headers: { 'x-steward': '1' },
    payload: { cluster, username, realm: 'pve', password: 'guessed' },
  })

test('refused access makes one line for fail2ban and one row in the audit log, whatever the name contains', async () => {
  // A name that looks like a log line must not ban another address.
  const forged = '{"level":40,"time":"x","refused":"x","address":"198.51.100.7","'
  expect((await attempt('203.0.113.5', forged)).statusCode).toBe(401)
  const headers = { 'x-steward': '1', origin: 'https://evil.example' }
  await steward.app.inject({ method: 'POST', url: '/api/session/sign-out', remoteAddress: '203.0.113.6', headers })
  await steward.app.inject({
    method: 'POST',
    url: '/api/session/terminal-code',
    remoteAddress: '203.0.113.7',
    headers: { 'x-steward': '1' },
    payload: { code: 'AAAA-AAAA-AAAA' },
  })
  // fail2ban removes the time from a line before it matches, and the journal adds the service in front.
  const [line = ''] = steward.log().match(/^.*"refused":.*$/m) ?? []
  const cut = line.replace(/"time":"[^".]*/, '')
  expect(cut).not.toBe(line)
  for (const form of [line, cut, `nas steward[123]: ${line}`])
    expect(failregex.exec(form)?.groups?.['host']).toBe('203.0.113.5')
  expect(banned()).toEqual(['203.0.113.5', '203.0.113.6', '203.0.113.7'])
  const root = steward.browser()
  await root.signIn(cluster)
  const rows = await root.call('listAudit')
  expect(
    rows.filter(({ outcome }) => outcome === 'refused').map(({ action, address }) => `${action} ${address}`),
  ).toEqual(
    expect.arrayContaining([
      'sign-in-refused 203.0.113.5',
      'origin-refused 203.0.113.6',
      'terminal-code-wrong 203.0.113.7',
    ]),
  )
})

test('one address is locked out, and that is reported once', async () => {
  const answers = []
  for (let tries = 0; tries < 15; tries += 1) answers.push((await attempt('203.0.113.20', `u${tries}`)).statusCode)
  expect(answers.slice(-3)).toEqual([429, 429, 429])
  expect(steward.log().match(/"refused":"too-many-requests","address":"203.0.113.20"/g)).toHaveLength(1)
})

test('an account is protected against many addresses, and its owner is not locked out at known ones', () => {
  let now = 0
  const guessing = createAccountLockout({ monotonic: () => now })
  guessing.accepted('lena', 'home')
  for (let tries = 0; tries < 20; tries += 1) {
    guessing.check('lena', `address-${tries}`)
    guessing.refused('lena')
  }
  expect(() => guessing.check('lena', 'another')).toThrow(/Too many/)
  expect(() => guessing.check('lena', 'home')).not.toThrow()
  expect(() => guessing.check('mia', 'another')).not.toThrow()
  now += 11 * 60_000
  expect(() => guessing.check('lena', 'another')).not.toThrow()
})

describe('a foreign name that resolves to this server (DNS rebinding)', () => {
  test('is refused, for pages and for calls', async () => {
    for (const url of ['/', '/api/session', '/api/clusters/cluster/guests'])
      expect((await steward.app.inject({ url, headers: { host: 'evil.example:8088' } })).statusCode, url).toBe(403)
    expect((await steward.app.inject({ url: '/api/session', headers: { host: '127.0.0.1:8088' } })).statusCode).toBe(
      200,
    )
  })

  test('is accepted behind a trusted proxy while no names are listed, and over TLS, where it has no certificate', async () => {
    const isLetIn = async (env: Record<string, string>) => {
      const instance = await startSteward(env)
      const answer = await instance.app.inject({ url: '/api/session', headers: { host: 'steward.example.org' } })
      await instance.end()
      return answer.statusCode === 200
    }
    const proxy = { STEWARD_TRUSTED_PROXY: '127.0.0.1' }
    expect(await isLetIn(proxy)).toBe(true)
    expect(await isLetIn({ ...proxy, STEWARD_NAMES: 'other.example.org' })).toBe(false)
    expect(await isLetIn({ STEWARD_TRUSTED_PROXY: '127.0.0.9' })).toBe(false)
    expect(await isLetIn({ STEWARD_TLS: 'own' })).toBe(true)
  })

  test("is not one of Steward's own names", () => {
    const isOwn = createOwnHostCheck(['set.example'], (host) => host === 'in-the-certificate.example')
    for (const host of [
      '192.0.2.1',
      '[fd00::1]:8088',
      'localhost:1',
      'nas',
      'nas.local',
      'Set.Example:443',
      'set.example.',
    ])
      expect(isOwn(host), host).toBe(true)
    expect(isOwn('in-the-certificate.example')).toBe(true)
    for (const host of ['evil.example', 'set.example.evil.example', 'localhost.evil.example', '192.0.2.1.evil.example'])
      expect(isOwn(host), host).toBe(false)
  })
})

test('a program that only reads stays signed in, because each of its calls counts as use', async () => {
  const program = steward.browser()
  await program.signIn(cluster, 'mia@pve')
  for (let hours = 0; hours < 24; hours += 8) {
    steward.clock.jump(8 * 3600)
    expect((await program.get('/api/session')).text).toContain('mia@pve')
  }
})

test('requests that a page sends by itself do not extend a session', async () => {
  const mia = steward.browser()
  await mia.signIn(cluster, 'mia@pve')
  const headers = { cookie: mia.cookie(), 'x-steward': backgroundRequestMarker }
  const polls = () => steward.app.inject({ url: '/api/clusters/cluster/guests', headers })
  for (let hours = 0; hours < 11; hours += 1) {
    steward.clock.jump(3600)
    expect((await polls()).statusCode).toBe(200)
  }
  steward.clock.jump(2 * 3600)
  expect((await polls()).statusCode).toBe(401)
})

test('after too many sign-ins, the oldest session ends with the reason', async () => {
  const first = steward.browser()
  await first.signIn(cluster, 'auditor@pve')
  for (let count = 0; count < 12; count += 1) await steward.browser().signIn(cluster, 'auditor@pve')
  expect(await first.call('readSession')).toMatchObject({ session: null, replaced: true })
  expect(await steward.browser().call('readSession')).toMatchObject({ session: null, replaced: false })
})

test('users can list and end their own sessions, but not those of others', async () => {
  const [here, there, attacker] = [steward.browser(), steward.browser(), steward.browser()]
  await here.signIn(cluster, 'lena@pve')
  await there.signIn(cluster, 'lena@pve')
  await attacker.signIn(cluster, 'mia@pve')
  const listed = await here.call('listSessions')
  expect(listed.map(({ current }) => current)).toEqual([true, false])
  const other = listed.find(({ current }) => !current)?.id ?? ''
  await attacker.call('endSession', { body: { id: other } })
  expect((await there.call('readSession')).session).not.toBeNull()
  await here.call('endSession', { body: { id: other } })
  expect((await there.call('readSession')).session).toBeNull()
  expect((await here.call('readSession')).session).not.toBeNull()
})

test('only the owner can read the data directory, even if it had wider permissions before', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-open-'))
  chmodSync(dataDir, 0o755)
  for (const name of ['steward.key', 'steward.db.before-x', 'steward-key.pem']) {
    writeFileSync(join(dataDir, name), 'x')
    chmodSync(join(dataDir, name), 0o644)
  }
  const database = await openDatabase(dataDir)
  const modes = readdirSync(dataDir).map(
    (name) => `${name} ${(statSync(join(dataDir, name)).mode & 0o777).toString(8)}`,
  )
  await database.destroy()
  expect(modes.length).toBeGreaterThanOrEqual(5)
  expect(modes.filter((line) => !line.endsWith(' 600'))).toEqual([])
  expect(statSync(dataDir).mode & 0o777).toBe(0o700)
})
