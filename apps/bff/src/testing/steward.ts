import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import type { ClusterStatus, CollectionReply, ErrorBody, GuestRow, RouteName } from '@steward/contracts'
import { routes } from '@steward/contracts'
import type { CallArgs, Reply } from '@steward/contracts/schemas'
import { createApi, createTransport, signIn, type RawCall } from '@steward/pve-client'
import type { Simulator } from '@steward/testing/start-simulator'
import { buildApp, type Steward } from '../app.ts'
import { readConfig, type Config } from '../config.ts'
import { openDatabase } from '../data/store/database.ts'
import { loadSecretCipher } from '../data/store/secret-cipher.ts'
import { openCertificate } from '../http/certificate/service.ts'
import { createLog } from '../runtime/log.ts'
import { checkResponse } from './check-response.ts'
import { testClock, type TestClock } from './clock.ts'
import { runningTestServers } from './idle.ts'

export { testClock, type TestClock } from './clock.ts'
export { eventually, waitUntilIdle, passTime, pauseWhen, pollInRealTime } from './time.ts'

export type TestBrowser = {
  /** Calls a route as a browser would; throws with the error's body if it is refused. */
  call<N extends Exclude<RouteName, 'live'>>(name: N, args?: CallArgs<N>): Promise<Reply<N>>
  refusal<N extends Exclude<RouteName, 'live'>>(name: N, args?: CallArgs<N>): Promise<ErrorBody & { status: number }>
  get(url: string): Promise<{ status: number; text: string }>
  signIn(cluster: string, username?: string, password?: string): Promise<unknown>
  cookie(): string
}

export type TestSteward = Steward & {
  dataDir: string
  clock: TestClock
  log: () => string
  /** Begins the initial scan, if it was left until it is needed. */
  scan(): void
  browser(cookie?: string): TestBrowser
  end(keepData?: boolean): Promise<void>
}

const isEmpty = (directory: string) => existsSync(directory) && readdirSync(directory).length === 0

let emptyDatabase: Promise<Buffer> | undefined

/** Each new server begins with a copy of this file, instead of running all migrations again. */
async function migrateOnce(): Promise<Buffer> {
  const directory = mkdtempSync(join(tmpdir(), 'steward-empty-'))
  await (await openDatabase(directory)).destroy()
  const content = readFileSync(join(directory, 'steward.db'))
  rmSync(directory, { recursive: true })
  return content
}

export async function startSteward(
  env: Record<string, string> = {},
  dataDir = mkdtempSync(join(tmpdir(), 'steward-test-')),
  { scansOnDemand = false, ...more }: Partial<Config> & { scansOnDemand?: boolean } = {},
  clock = testClock(),
): Promise<TestSteward> {
  const config = { ...readConfig({ STEWARD_DATA_DIR: dataDir, ...env }), ...more }
  const lines: string[] = []
  const sink = new PassThrough()
  sink.on('data', (chunk: Buffer) => lines.push(chunk.toString()))
  if (isEmpty(dataDir)) writeFileSync(join(dataDir, 'steward.db'), await (emptyDatabase ??= migrateOnce()))
  const database = await openDatabase(dataDir)
  let mayScan = !scansOnDemand
  const scan = () => void (mayScan = true)
  const steward = await buildApp({
    config,
    clock,
    log: createLog('debug', sink),
    database,
    seal: loadSecretCipher(dataDir, null),
    certificate: await openCertificate(config, clock),
    web: null,
    build: 'test',
    mayScan: () => mayScan,
  })
  await steward.app.ready()
  const server = { isBusy: () => steward.isBusy(), scan }
  runningTestServers.add(server)
  return {
    ...steward,
    get app() {
      scan()
      return steward.app
    },
    dataDir,
    clock,
    log: () => lines.join(''),
    scan,
    browser: (cookie = '') => createBrowser(steward, cookie, scan),
    async end(keepData = false) {
      await steward.close().finally(() => runningTestServers.delete(server))
      if (!keepData) rmSync(dataDir, { recursive: true, force: true })
    },
  }
}

/** Settings that connect Steward to the simulator with its reading token, as in containers. */
export function simulatorEnvironment(simulator: Simulator, tokenFile: string): Record<string, string> {
  const node = simulator.proxy ?? simulator.nodes[0]
  return {
    STEWARD_PVE_URL: `https://${node?.host}:${node?.port}`,
    STEWARD_PVE_FINGERPRINT: node?.fingerprint ?? '',
    STEWARD_PVE_TOKEN_FILE: tokenFile,
  }
}

let browsers = 0

/** These routes serve to plan and follow runs. Any other may show what the scan has read. */
const needNoScan = new Set<RouteName>([
  'signIn',
  'listGuests',
  'planRun',
  'startRun',
  'readRun',
  'decideRun',
  'exportRun',
  'listRuns',
  'listAudit',
  'setUpChannel',
  'confirmHostKey',
  'proveChannel',
])

function createBrowser(steward: Steward, initialCookie: string, scan: () => void): TestBrowser {
  // Each browser has its own address, because the limit on sign-ins counts by address.
  browsers += 1
  const remoteAddress = `127.1.${Math.floor(browsers / 250)}.${(browsers % 250) + 1}`
  const [firstName = '', firstValue = ''] = initialCookie.split('=', 2)
  const jar = new Map(initialCookie === '' ? [] : [[firstName, firstValue] as const])
  const cookieHeader = () => [...jar].map(([name, value]) => `${name}=${value}`).join('; ')

  async function send(
    name: Exclude<RouteName, 'live'>,
    args: { params?: Record<string, string>; query?: Record<string, unknown>; body?: object } = {},
  ) {
    if (!needNoScan.has(name)) scan()
    const route = routes[name]
    const path = route.path.replace(/:(\w+)/g, (_, key: string) => encodeURIComponent(args.params?.[key] ?? ''))
    const query = new URLSearchParams(
      Object.entries(args.query ?? {})
        .filter(([, value]) => value !== undefined)
        .map(([key, value]) => [key, String(value)] as [string, string]),
    ).toString()
    const response = await steward.app.inject({
      method: route.method,
      remoteAddress,
      url: query ? `${path}?${query}` : path,
      headers: { 'x-steward': 'used', cookie: cookieHeader() },
      ...(args.body === undefined ? {} : { payload: args.body }),
    })
    checkResponse(route.method, path, response)
    for (const { name: cookie, value } of response.cookies) {
      if (value === '') jar.delete(cookie)
      else jar.set(cookie, value)
    }
    return response
  }

  const browser: TestBrowser = {
    async call(name, args) {
      const response = await send(name, args)
      if (response.statusCode >= 400) throw new Error(`${name}: ${response.statusCode} ${response.body}`)
      return JSON.parse(response.body)
    },
    async refusal(name, args) {
      const response = await send(name, args)
      if (response.statusCode < 400) throw new Error(`${name} was not refused: ${response.body.slice(0, 300)}`)
      return { status: response.statusCode, ...JSON.parse(response.body) }
    },
    async get(url) {
      scan()
      const response = await steward.app.inject({
        method: 'GET',
        url,
        remoteAddress,
        headers: { cookie: cookieHeader() },
      })
      checkResponse('GET', url, response)
      return { status: response.statusCode, text: response.body }
    },
    signIn(cluster, username = 'root@pam', password = 'steward-demo') {
      const [name = '', realm = ''] = username.split('@')
      return browser.call('signIn', { body: { cluster, username: name, realm, password } })
    },
    cookie: () => cookieHeader(),
  }
  return browser
}

/** Changes the simulated PVE as an administrator would, without Steward. */
export async function callAsRoot({ nodes }: Simulator, call: RawCall): Promise<unknown> {
  const transport = createTransport({ endpoints: nodes.slice(0, 1) })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error(ticket.kind)
  const { data } = await createApi(transport, ticket.auth).callRaw(call)
  await transport.close()
  return data
}

export const guestsOf = async (browser: TestBrowser, cluster: string): Promise<GuestRow[]> =>
  ((await browser.call('listGuests', { params: { cluster } })) as CollectionReply<GuestRow>).rows
export const clusterStatusOf = (browser: TestBrowser, cluster: string): Promise<ClusterStatus> =>
  browser.call('readCluster', { params: { cluster } })
