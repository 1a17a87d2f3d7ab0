import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig } from '@playwright/test'
import { compileCacheDirectory } from '@steward/testing/compile-cache'
import { findBrowser } from './find-browser.ts'

process.env['NODE_COMPILE_CACHE'] = compileCacheDirectory
process.env['OPENSSL_CONF'] = join(import.meta.dirname, '../tools/testing/tls.cnf')

const executablePath = findBrowser()
/** Quiet hours, a board's night colours and the date in a time must not depend on when the tests run. */
const hoursPastNoon = new Date().getUTCHours() - 12
const zoneAtNoon = `Etc/GMT${hoursPastNoon < 0 ? '' : '+'}${hoursPastNoon}`

/** As in `testV8Flags`, memory is traded for CPU time. No page lives long enough to repay the most expensive compiler. */
const pageV8Flags = [
  '--max-opt=2',
  '--invocation-count-for-maglev=2000',
  '--min-semi-space-size=32',
  '--initial-old-space-size=256',
  '--no-memory-reducer',
  '--no-flush-bytecode',
  '--single-threaded-gc',
]

export default defineConfig({
  testDir: 'journeys',
  testMatch: '**/*.e2e.ts',
  globalSetup: './global-setup.ts',
  // Node runs TypeScript itself.
  build: { external: ['**/*.ts'] },
  fullyParallel: true,
  // Each worker warms up a browser, a server and a simulator of its own, and keeps most of a core busy.
  workers: Math.min(4, availableParallelism()),
  retries: 0,
  forbidOnly: Boolean(process.env['CI']),
  timeout: 180_000,
  expect: { timeout: 20_000 },
  reporter: [['list']],
  outputDir: 'test-results',
  use: {
    viewport: { width: 1440, height: 900 },
    locale: 'en-GB',
    timezoneId: zoneAtNoon,
    reducedMotion: 'reduce',
    // The service worker would fetch the whole app in every test. Tests that go offline allow it.
    serviceWorkers: 'block',
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: [
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        `--js-flags=${pageV8Flags.join(' ')}`,
      ],
    },
  },
})
