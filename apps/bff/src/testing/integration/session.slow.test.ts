import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { totp } from '@steward/testing/totp'
import { sortRealms } from '../../users/sessions/sign-in.ts'
import { openSimulator } from '../simulator.ts'
import {
  callAsRoot,
  simulatorEnvironment,
  eventually,
  clusterStatusOf,
  guestsOf,
  startSteward,
  type TestSteward,
} from '../steward.ts'

let simulator: Simulator
let env: Record<string, string>
let steward: TestSteward
const cluster = 'cluster'

beforeAll(async () => {
  simulator = await openSimulator(['--speed', '50'])
  const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
  writeFileSync(tokenFile, `${simulator.readingToken}\n`)
  env = simulatorEnvironment(simulator, tokenFile)
  steward = await startSteward(env)
  const root = steward.browser()
  await root.signIn(cluster)
  await eventually(async () => (await guestsOf(root, cluster)).length > 5, 'the first reading')
})
afterAll(async () => {
  await steward.end()
  await simulator.stop()
})

const account = (username: string) => {
  const found = simulator.accounts.find((item) => item.username === username)
  if (!found) throw new Error(username)
  return found
}

describe('sign-in', () => {
  test('with a connection from the environment, no setup code is needed', async () => {
    expect((await steward.browser().call('readSession')).setup).toBe('done')
  })

  test('reading realms without a sign-in does not call PVE each time', async () => {
    const total = async () => (await simulator.ask<{ log: { path: string }[] }>('/requests')).log
    const domains = async () => (await total()).filter(({ path }) => path.endsWith('/access/domains')).length
    const before = await domains()
    for (let tries = 0; tries < 20; tries += 1)
      expect((await steward.browser().call('listRealms', { params: { cluster } })).length).toBeGreaterThan(1)
    expect((await domains()) - before).toBe(1)
  })

  test('realms always have the same order, with pam first if none is marked', () => {
    const realm = (name: string, isDefault = false, usable = true) => ({
      realm: name,
      type: name,
      comment: null,
      isDefault,
      usable,
    })
    const names = (list: ReturnType<typeof sortRealms>) => list.map((row) => `${row.realm}${row.isDefault ? '*' : ''}`)
    expect(names(sortRealms([realm('pve'), realm('ldap'), realm('pam')]))).toEqual(['pam*', 'ldap', 'pve'])
    expect(names(sortRealms([realm('pam'), realm('pve', true)]))).toEqual(['pve*', 'pam'])
    expect(names(sortRealms([realm('sso', true, false), realm('pve'), realm('pam')]))).toEqual(['pam*', 'pve', 'sso'])
  })

  test('a wrong password shows PVE’s own text and opens no session', async () => {
    const browser = steward.browser()
    const refusal = await browser.refusal('signIn', {
      body: { cluster, username: 'root', realm: 'pam', password: 'wrong' },
    })
    expect(refusal).toMatchObject({
      status: 401,
      code: 'sign-in-refused',
      pve: { status: 401, message: 'authentication failure' },
    })
    expect((await browser.call('readSession')).session).toBeNull()
  })

  test('a second factor by TOTP works, and a mistyped digit does not cost the password step', async () => {
    const browser = steward.browser()
    const reply = await browser.signIn(cluster, 'otto@pve')
    expect(reply).toMatchObject({ kind: 'second-factor', methods: expect.arrayContaining(['totp', 'recovery']) })
    const { challenge } = reply as { challenge: string }
    expect(
      (await browser.refusal('answerSecondFactor', { body: { challenge, method: 'totp', response: '000000' } })).code,
    ).toBe('second-factor-refused')
    const state = await simulator.ask<{ now: number }>('/state')
    const done = await browser.call('answerSecondFactor', {
      body: { challenge, method: 'totp', response: totp(account('otto@pve').totpSecret ?? '', state.now) },
    })
    expect(done).toMatchObject({ kind: 'signed-in', session: { user: 'otto@pve' } })
  })

  test('a recovery code works once', async () => {
    const [code = ''] = account('otto@pve').recoveryCodes ?? []
    const attempt = async () => {
      const browser = steward.browser()
      const { challenge } = (await browser.signIn(cluster, 'otto@pve')) as { challenge: string }
      return browser.call('answerSecondFactor', { body: { challenge, method: 'recovery', response: code } })
    }
    expect(await attempt()).toMatchObject({ kind: 'signed-in' })
    await expect(attempt()).rejects.toThrow('second-factor-refused')
  })

  test('the session id changes at sign-in, and the old one no longer works', async () => {
    const browser = steward.browser()
    await browser.signIn(cluster)
    const before = browser.cookie()
    await browser.signIn(cluster, 'lena@pve')
    expect(browser.cookie()).not.toBe(before)
    expect((await steward.browser(before).refusal('listGuests', { params: { cluster } })).code).toBe('signed-out')
  })

  test('signing out everywhere ends only the other sessions of this user', async () => {
    const [here, there, other] = [steward.browser(), steward.browser(), steward.browser()]
    await here.signIn(cluster, 'auditor@pve')
    await there.signIn(cluster, 'auditor@pve')
    await other.signIn(cluster, 'mia@pve')
    expect((await here.call('readSession')).otherSessions).toBe(1)
    await here.call('signOutEverywhere')
    expect((await there.call('readSession')).session).toBeNull()
    expect((await other.call('readSession')).session?.user).toBe('mia@pve')
  })

  test('above the limit of sessions per user, the oldest ends', async () => {
    const browsers = []
    for (let count = 0; count < 14; count += 1) {
      const browser = steward.browser()
      await browser.signIn(cluster, 'lena@pve')
      browsers.push(browser)
      steward.clock.jump(1)
    }
    expect((await browsers[0]?.call('readSession'))?.session).toBeNull()
    expect((await browsers.at(-1)?.call('readSession'))?.session?.user).toBe('lena@pve')
  })
})

describe('tickets', () => {
  test('are renewed before they expire, so that an open page can keep reading', async () => {
    const lena = steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const own = `/api/clusters/${cluster}/pve/cluster/ha/status/current`
    expect((await lena.get(own)).status).toBe(200)
    // Three hours in steps, as for an open page; PVE's tickets are valid for two.
    for (let step = 0; step < 9; step += 1) {
      await simulator.advance(1200)
      steward.clock.jump(1200)
      await lena.call('readSession')
      await steward.keepAlive()
    }
    expect((await lena.call('readSession')).session?.mode).toBe('signed-in')
    expect((await lena.get(own)).status).toBe(200)
  })

  test('expire without renewal, and the session then only knows its user', async () => {
    const lena = steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    await simulator.advance(3 * 3600)
    steward.clock.jump(3 * 3600)
    await steward.keepAlive()
    expect((await lena.call('readSession')).session).toMatchObject({ mode: 'known', readOnly: true })
    // Her permissions are unknown now, so she is not told that she lacks one.
    for (const route of ['listTargets', 'listConnections', 'readOwnData'] as const)
      expect((await lena.refusal(route)).code, route).toBe('signed-out')
    expect((await guestsOf(lena, cluster)).length).toBeGreaterThan(5)
  })
})

describe('whose permissions', () => {
  test('users see what their own PVE permissions let them see', async () => {
    const [root, mia, nobody] = [steward.browser(), steward.browser(), steward.browser()]
    await root.signIn(cluster)
    await mia.signIn(cluster, 'mia@pve')
    await nobody.signIn(cluster, 'nobody@pve')
    const all = await guestsOf(root, cluster)
    const some = await guestsOf(mia, cluster)
    expect(all.length).toBeGreaterThan(10)
    expect(some).toHaveLength(2)
    expect(await guestsOf(nobody, cluster)).toEqual([])
    const nodes = (await mia.call('listNodes', { params: { cluster } })).rows
    expect(nodes.map((node) => node.state)).toEqual(['online', 'online', 'online'])
    expect(
      new Set(nodes.map((node) => node.cpu === null && node.unknown === 'no-right' && node.address === null)),
    ).toEqual(new Set([true]))
    expect((await clusterStatusOf(mia, cluster)).quorum).toMatchObject({
      state: 'quorate',
      unknown: 'no-right',
      votes: [],
    })
    for (const user of ['root@pam', 'mia@pve'])
      await simulator.event('task-start', {
        node: some[0]?.node,
        taskType: 'qmconfig',
        id: some[0]?.id,
        user,
        seconds: 1,
      })
    const tasks = await eventually(async () => {
      steward.clock.jump(1)
      const { rows } = await mia.call('listTasks', { params: { cluster } })
      return rows.some(({ type }) => type === 'qmconfig') && rows
    }, 'her task')
    expect(new Set(tasks.map(({ user }) => user))).toEqual(new Set(['mia@pve']))
    expect((await mia.call('listStorages', { params: { cluster } })).rows).toEqual([])
  })

  test('data that needs further permissions is read with the user’s own ticket', async () => {
    const [root, mia] = [steward.browser(), steward.browser()]
    await root.signIn(cluster)
    await mia.signIn(cluster, 'mia@pve')
    const foreign = (await guestsOf(root, cluster)).find(
      (row) => row.state === 'running' && !['101', '102'].includes(row.id),
    )
    const path = `/api/clusters/${cluster}/pve/nodes/${foreign?.node}/${foreign?.kind}/${foreign?.vmid}/status/current`
    expect((await root.get(path)).status).toBe(200)
    const refused = await mia.get(path)
    expect(refused.status).toBe(403)
    expect(JSON.parse(refused.text)).toMatchObject({ code: 'pve-refused', pve: { status: 403 } })
  })

  test('settings need Sys.Modify on /', async () => {
    const auditor = steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    expect((await auditor.call('readSession')).session?.admin).toBe(false)
    for (const name of ['listConnections', 'listAudit'] as const)
      expect((await auditor.refusal(name)).code).toBe('forbidden')
    expect(
      (await auditor.refusal('removeConnection', { params: { cluster }, body: { removeReader: false } })).code,
    ).toBe('forbidden')
  })

  test('users can see their own permissions and the commands that extend them', async () => {
    const mia = steward.browser()
    await mia.signIn(cluster, 'mia@pve')
    const check = await mia.call('checkPermissions', { params: { cluster }, query: { of: 'me' } })
    expect(check.features.find((item) => item.feature === 'guests')?.state).toBe('partly')
    expect(check.features.find((item) => item.feature === 'cluster')).toMatchObject({
      state: 'off',
      commands: ['pveum acl modify / --users mia@pve --roles PVEAuditor'],
    })
  })
})

describe('scripts', () => {
  const ask = (token: string, path = `/api/clusters/${cluster}/guests`) =>
    steward.app.inject({ method: 'GET', url: path, headers: { authorization: `PVEAPIToken=${token}` } })

  test('read the cluster with a PVE token, and see what the token may see', async () => {
    const reply = await ask(simulator.readingToken)
    expect(reply.statusCode).toBe(200)
    expect(reply.json().rows.length).toBeGreaterThan(10)
    expect((await ask(simulator.readingToken, `/api/clusters/${cluster}`)).json().quorum.state).toBe('quorate')
  })

  test('with a wrong token are refused, and cause at most one request to PVE a minute', async () => {
    const wrong = 'steward@pve!reading=01234567-89ab-cdef-0123-456789abcdef'
    expect((await ask(wrong)).json().code).toBe('signed-out')
    const refused = async () =>
      (await simulator.ask<{ log: { status: number }[] }>('/requests')).log.filter((entry) => entry.status === 401)
        .length
    const before = await refused()
    for (let tries = 0; tries < 5; tries += 1) expect((await ask(wrong)).statusCode).toBe(401)
    expect(await refused()).toBe(before)
  })

  test('can read through with their own token, but not see Steward’s settings', async () => {
    expect((await ask(simulator.readingToken, `/api/clusters/${cluster}/pve/cluster/options`)).statusCode).toBe(200)
    expect((await ask(simulator.readingToken, '/api/connections')).statusCode).toBe(401)
  })
})

describe('the live stream of an open page', () => {
  /** Reads a live stream until it ends, and returns its content. */
  async function listen(cookie: string) {
    const stream = await fetch(`${url}/api/clusters/${cluster}/live`, { headers: { cookie } })
    const reader = stream.body?.getReader()
    const ended = (async () => {
      let said = ''
      for (;;) {
        const chunk = await reader?.read()
        if (!chunk || chunk.done) return said
        said += Buffer.from(chunk.value).toString()
      }
    })()
    return { status: stream.status, ended, leave: () => reader?.cancel() }
  }
  let url = ''
  beforeAll(async () => {
    url = await steward.app.listen({ host: '127.0.0.1', port: 0 })
  })

  test('ends when the user’s permissions change', async () => {
    const lena = steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const before = (await guestsOf(lena, cluster)).length
    const stream = await listen(lena.cookie())
    expect(stream.status).toBe(200)
    await callAsRoot(simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path: '/vms', users: 'lena@pve', roles: 'NoAccess' },
    })
    steward.clock.jump(6 * 60)
    await lena.call('readSession')
    await steward.keepAlive()
    expect(await stream.ended).toContain('"hello"')
    expect((await guestsOf(lena, cluster)).length).toBeLessThan(before)
    await callAsRoot(simulator, {
      method: 'PUT',
      path: '/access/acl',
      args: { path: '/vms', users: 'lena@pve', roles: 'NoAccess', delete: 1 },
    })
  })

  test('is limited in number for each session', async () => {
    const root = steward.browser()
    await root.signIn(cluster)
    const streams = []
    for (let count = 0; count < 25; count += 1) streams.push(await listen(root.cookie()))
    expect(streams.map((stream) => stream.status)).toEqual([...Array.from({ length: 24 }, () => 200), 429])
    await root.call('signOut')
    await Promise.all(streams.map((stream) => stream.ended))
  })
})

describe('after a restart', () => {
  test('a session without a ticket sees the last known state read-only, with its own permissions, while signing in to PVE is impossible', async () => {
    const lost = await openSimulator(['--speed', '50'])
    const tokenFile = join(mkdtempSync(join(tmpdir(), 'steward-token-')), 'token')
    writeFileSync(tokenFile, lost.readingToken)
    const lostEnv = simulatorEnvironment(lost, tokenFile)
    const first = await startSteward(lostEnv)
    const mia = first.browser()
    await mia.signIn(cluster, 'mia@pve')
    await eventually(async () => (await guestsOf(mia, cluster)).length === 2, 'the first reading')
    // The session was used for half a day before the restart: its last use counts, not the sign-in.
    first.clock.jump(11 * 3600)
    await mia.call('readSession')
    await first.keepAlive()
    const cookie = mia.cookie()
    await first.end(true)

    for (const { name } of lost.nodes) await lost.event('node-power-off', { node: name })
    const second = await startSteward(lostEnv, first.dataDir)
    second.clock.jump(13 * 3600)
    const again = second.browser(cookie)
    expect((await again.call('readSession')).session).toMatchObject({ user: 'mia@pve', mode: 'known', readOnly: true })
    expect((await guestsOf(again, cluster)).map((row) => row.name)).toHaveLength(2)
    expect((await again.get(`/api/clusters/${cluster}/pve/cluster/options`)).status).toBe(401)
    const away = await eventually(
      async () =>
        (await clusterStatusOf(again, cluster)).connection.state === 'away' && (await clusterStatusOf(again, cluster)),
      'the connection to be away',
    )
    expect(away.parts.find((part) => part.part === 'resources')?.readAt).toBeGreaterThan(0)

    const terminal = second.browser()
    expect((await terminal.refusal('useTerminalCode', { body: { code: 'AAAA-AAAA-AAAA' } })).code).toBe(
      'terminal-code-wrong',
    )
    const code = second.terminal.current()
    await terminal.call('useTerminalCode', { body: { code } })
    expect((await terminal.call('readSession')).session).toMatchObject({
      mode: 'terminal',
      readOnly: true,
      admin: false,
    })
    expect((await guestsOf(terminal, cluster)).length).toBeGreaterThan(10)
    expect((await second.browser().refusal('useTerminalCode', { body: { code } })).code).toBe('terminal-code-wrong')
    await second.end()
    await lost.stop()
  })
})
