import { fork, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { Page } from '@playwright/test'
import { killChildOnExit } from '@steward/testing/end-with-parent'
import { acquireSimulator } from '@steward/testing/open-simulator'
import type { Simulator } from '@steward/testing/start-simulator'
import { testV8Flags } from '@steward/testing/v8-flags'
import { writeDispatcherFile } from '../apps/bff/src/channel/dispatcher-file.ts'
import type { HostMessage } from '../apps/bff/src/testing/steward-host.ts'
import { progress } from './locators.ts'
import { measuredTest as base } from './measured-test.ts'
import { navigate } from './navigate.ts'
import { desktop } from './page-checks.ts'
import { collectPageErrors, reportPolicyViolations } from './page-errors.ts'
import { relayTo } from './relay.ts'
import { borrowTab, scopeAdditions, stopApp } from './shared-tab.ts'

export { expect } from '@playwright/test'

/** Matches the overview's headline while no problem is known. The first full scan takes a while. */
export const noProblemsHeadline = /^(Checking|No problems)/

/** For `test.use`, where backups, copies or migrations take minutes and no test needs to see them running. */
export const fastTasks = { speed: 150 }

export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** For `test.use` with `startOwnServer`. The usual server then has no cluster to read. */
export const withOwnServer = { withOwnContext: true, serverEnv: { STEWARD_DEMO_CONTROL_URL: undefined } }

export type Server = { url: string; output: () => string; stop(): Promise<void> }

const settings = (dataDir: string) => ({
  STEWARD_PORT: '0',
  STEWARD_LOG_LEVEL: 'warn',
  STEWARD_DATA_DIR: dataDir,
})
const ownEnv = Object.fromEntries(
  ['PATH', 'NODE_COMPILE_CACHE', 'OPENSSL_CONF'].map((name) => [name, process.env[name] ?? '']),
)

/** Starts Steward with its real start command, on a free port and with its own data directory. */
async function startServer(env: Record<string, string>): Promise<Server> {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-e2e-'))
  const child = spawn(process.execPath, [join(import.meta.dirname, '../apps/bff/src/main.ts')], {
    env: { ...ownEnv, ...settings(dataDir), ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  killChildOnExit(child)
  let output = ''
  const url = await new Promise<string>((settle, fail) => {
    const collect = (chunk: Buffer) => {
      output += chunk.toString()
      // The URL is printed first, and a code right after it.
      const found = /Steward is at (\S+)\n[\s\S]*[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}/.exec(output)
      if (found?.[1]) settle(found[1])
    }
    child.stdout.on('data', collect)
    child.stderr.on('data', collect)
    child.once('exit', () => fail(new Error(`Steward ended: ${output}`)))
  })
  return {
    url,
    output: () => output,
    async stop() {
      await end(child)
      rmSync(dataDir, { recursive: true, force: true })
    },
  }
}

async function end(child: ChildProcess) {
  if (child.exitCode !== null) return
  const gone = new Promise((done) => child.once('exit', done))
  child.kill('SIGTERM')
  await gone
}

/** One host process is shared by all tests in this worker. */
let host: ChildProcess | null = null
/** The simulator that the host's server reads. */
let hostedSimulator: Simulator | null = null

type Settings = Record<string, string | undefined>
type HostedServer = { url: string; setupCode: string | null }

async function sendToHost(message: HostMessage): Promise<HostedServer> {
  if (host?.exitCode !== null) {
    host = fork(join(import.meta.dirname, '../apps/bff/src/testing/steward-host.ts'), {
      env: ownEnv,
      // Node only writes its compile cache at an orderly exit. Without it, a start costs three times as much.
      execArgv: [...testV8Flags, `--import=data:text/javascript,process.on('SIGTERM', () => process.exit())`],
    })
    killChildOnExit(host)
  }
  const done = new AbortController()
  const answered = once(host, 'message', done)
  const ended = once(host, 'exit', done).then(() => Promise.reject(new Error('Steward ended')))
  host.send(message)
  try {
    const [server]: HostedServer[] = await Promise.race([answered, ended])
    if (!server) throw new Error('Steward did not answer')
    return server
  } finally {
    // Stops waiting for whichever event did not happen.
    done.abort()
  }
}

type WorldOptions = {
  /** The simulator's scenario; set it with `test.use({ scenario })`. */
  scenario: string
  speed: number
  /** Whether the home lab gets the history that it has in the demo. */
  withPast: boolean
  /** Whether the scenario's backups, reboots and downloads run. They would race with most tests. */
  withBackgroundActivity: boolean
}

const defaults: WorldOptions = { scenario: 'home-lab', speed: 20, withPast: false, withBackgroundActivity: false }

export function openSimulator(options: Partial<WorldOptions>): Promise<Simulator> {
  const { scenario, speed, withPast, withBackgroundActivity } = { ...defaults, ...options }
  // As in the demo, each simulated node has an SSH server.
  const dispatcher = writeDispatcherFile(tmpdir())
  const args = ['--scenario', scenario, '--speed', String(speed), '--dispatcher', dispatcher]
  if (withPast) args.push('--with-past')
  if (!withBackgroundActivity) args.push('--quiet')
  return acquireSimulator(args)
}

/** Starts Steward in demo mode, connected to the simulator. A worker has one at a time. */
export async function openServer(
  simulator: Simulator,
  env: Settings = {},
): Promise<HostedServer & Pick<Server, 'stop'>> {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-e2e-'))
  const { url, setupCode } = await sendToHost({
    type: 'start',
    env: {
      ...settings(dataDir),
      STEWARD_DEMO_CONTROL_URL: simulator.control,
      STEWARD_SOURCE_ADDRESS: '192.168.1.20',
      ...env,
    },
  })
  hostedSimulator = simulator
  return {
    url: await relayTo(url),
    setupCode,
    async stop() {
      await sendToHost({ type: 'stop' })
      rmSync(dataDir, { recursive: true, force: true })
    },
  }
}

const skippedSeconds = 10

/**
 * Awaits something that takes one of Steward's longer intervals. Each second, the clocks of the simulator and the server
 * skip ten, and so do those of `pages`, whose clocks must be installed.
 */
export async function skippingTime(waiting: Promise<unknown>, ...pages: Page[]): Promise<void> {
  const done = waiting.then(() => true)
  while (!(await Promise.race([done, setTimeout(1000, false)]))) {
    // The simulator goes first, or its statistics would seem to have stalled.
    await hostedSimulator?.advance(skippedSeconds)
    await sendToHost({ type: 'skip', seconds: skippedSeconds })
    for (const page of pages) await page.clock.fastForward(skippedSeconds * 1000)
  }
}

export async function signInByApi(page: Page, simulator: Simulator, user = 'root@pam'): Promise<void> {
  const password = simulator.accounts.find((account) => account.username === user)?.password
  const [username, realm] = user.split('@')
  const response = await page.request.post('/api/session/sign-in', {
    headers: { 'x-steward': '1' },
    data: { cluster: simulator.scenario, username, realm, password },
  })
  base.expect(response.ok(), await response.text()).toBe(true)
  // A test must not depend on whether the browser or the first poll is faster.
  await base.expect.poll(async () => (await page.request.get('/readyz')).status(), { intervals: [100] }).toBe(200)
}

/** What a journey has opened, or several that continue in one world. */
type Opened = {
  cleanups: AsyncDisposableStack
  simulator?: Simulator
  server?: HostedServer
  tab?: Page
  /** Who is signed in in the tab. */
  user?: string
}

type World = WorldOptions & {
  opened: Opened
  /** Whether `page` is a new tab in `context`. Otherwise it is the tab that the worker's tests share. */
  withOwnContext: boolean
  /** Further settings of the server. */
  serverEnv: Settings
  simulator: Simulator
  /** Steward in demo mode, connected to the simulator. */
  server: HostedServer
  /** Starts a further server for `page`, with its own settings. It runs until the test has ended. */
  startOwnServer: (env: Record<string, string>) => Promise<Omit<Server, 'stop'>>
  /**
   * Signs in through the API, and opens the path directly. Loading the app is expensive, so later pages are opened
   * with `navigate`.
   */
  openSignedIn: (page: Page, path: string, username?: string) => Promise<void>
  /** Signs in through the API, and opens the overview. */
  signIn: (page: Page, username?: string) => Promise<void>
  signInByForm: (page: Page, username?: string) => Promise<void>
  /** Stops the app in the shared tab and removes its cookies, so that the next sign-in loads it again. */
  signOut: () => Promise<void>
  /**
   * Borrows another of the worker's shared tabs, whose logged errors do not fail the test. Choose a device that `page`
   * is not.
   */
  openOtherTab: (device?: typeof phone) => Promise<Page>
}

export const test = base.extend<World>({
  scenario: [defaults.scenario, { option: true }],
  speed: [defaults.speed, { option: true }],
  withPast: [defaults.withPast, { option: true }],
  withBackgroundActivity: [defaults.withBackgroundActivity, { option: true }],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern
  opened: async ({}, use) => {
    await using cleanups = new AsyncDisposableStack()
    await use({ cleanups })
  },
  simulator: async ({ opened, scenario, speed, withPast, withBackgroundActivity }, use) => {
    const options = { scenario, speed, withPast, withBackgroundActivity }
    opened.simulator ??= opened.cleanups.adopt(await openSimulator(options), (simulator) => simulator.stop())
    await use(opened.simulator)
  },
  serverEnv: [{}, { option: true }],
  server: async ({ opened, simulator, serverEnv }, use) => {
    opened.server ??= opened.cleanups.adopt(await openServer(simulator, serverEnv), (server) => server.stop())
    await use(opened.server)
  },
  startOwnServer: async ({ page }, use) => {
    const servers: Server[] = []
    await use(async (env) => {
      const server = await startServer(env)
      servers.push(server)
      return server
    })
    // Requests that are still open would fail once the server stops.
    await page.goto('about:blank')
    await Promise.all(servers.map((server) => server.stop()))
  },
  baseURL: async ({ server }, use) => use(server.url),
  signOut: async ({ opened }, use) => {
    await use(async () => {
      if (!opened.tab) return
      await stopApp(opened.tab)
      await opened.tab.context().clearCookies()
      delete opened.user
    })
  },
  openOtherTab: async ({ browser, timezoneId, server }, use) => {
    await using cleanups = new AsyncDisposableStack()
    await use(async ({ viewport, ...device } = { viewport: desktop, hasTouch: false, isMobile: false }) => {
      const tab = await borrowTab(
        browser,
        { ...device, timezoneId: timezoneId ?? 'UTC', baseURL: server.url },
        cleanups,
      )
      await tab.setViewportSize(viewport)
      return tab
    })
  },
  openSignedIn: async ({ opened, simulator, signOut }, use) => {
    await use(async (page, path, user = 'root@pam') => {
      if (page === opened.tab && user === opened.user) return continueAt(page, path)
      if (page === opened.tab) {
        // An app that is open would reload itself for the new user, at the same time as the test.
        if (opened.user) await signOut()
        opened.user = user
      }
      await signInByApi(page, simulator, user)
      await page.goto(path)
    })
  },
  signIn: async ({ openSignedIn, scenario }, use) => use((page, user) => openSignedIn(page, `/c/${scenario}`, user)),
  signInByForm: async ({ simulator }, use) => {
    await use(async (page, username = 'root@pam') => {
      const account = simulator.accounts.find((item) => item.username === username)
      const [user = '', realm = ''] = username.split('@')
      await page.goto('/sign-in')
      await page.getByLabel('User name').fill(user)
      await page.getByLabel('Realm').selectOption(realm)
      await page.getByLabel('Password').fill(account?.password ?? '')
      await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    })
  },
  withOwnContext: [false, { option: true }],
  page: async (
    { browser, context, withOwnContext, serviceWorkers, viewport, isMobile, hasTouch, timezoneId, server, opened },
    use,
  ) => {
    // Every test also verifies that nothing violates the content security policy, and that no error is logged.
    const run = async (page: Page) => {
      const errors = collectPageErrors(page)
      await use(page)
      base.expect(errors).toEqual([])
    }
    if (withOwnContext || serviceWorkers === 'allow') {
      const page = await context.newPage()
      await reportPolicyViolations(page)
      await run(page)
    } else {
      const device = { isMobile, hasTouch, timezoneId: timezoneId ?? 'UTC', baseURL: server.url }
      opened.tab ??= await borrowTab(browser, device, opened.cleanups)
      if (viewport) await opened.tab.setViewportSize(viewport)
      const additions = scopeAdditions(opened.tab)
      await run(opened.tab)
      await additions.disposeAsync()
    }
  },
})

/** Opens a path in the app that an earlier journey has loaded, without the reports of that journey's changes. */
async function continueAt(page: Page, path: string): Promise<void> {
  await navigate(page, path)
  await progress(page)
    .getByRole('button', { name: 'Close' })
    .evaluateAll((buttons: HTMLElement[]) => buttons.forEach((button) => button.click()))
}

/**
 * The journeys that `declare` adds run in order, with one simulator, one server and one load of the app. Each must also
 * pass alone, and they cannot differ in their options.
 */
export function inOneWorld(declare: () => void): void {
  test.describe(() => {
    // Keeps the tests in one worker, without skipping the rest after a failure.
    test.describe.configure({ mode: 'default' })
    const opened: Opened = { cleanups: new AsyncDisposableStack() }
    test.use({ opened })
    test.afterAll(() => opened.cleanups.disposeAsync())
    declare()
  })
}
