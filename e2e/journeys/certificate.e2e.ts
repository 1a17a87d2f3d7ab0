import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { findProgram } from '@steward/testing/find-program'
import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { waitForOfflineCache } from '../offline-cache.ts'
import { inGuestList, inMainMenu } from '../locators.ts'
import { noProblemsHeadline, expect, test } from '../world.ts'

const isWanted = (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('certutil')

test.use({ serviceWorkers: 'allow', serverEnv: { STEWARD_TLS: 'own' } })

test('a browser that trusts only the root certificate opens Steward without a warning, even offline', async ({
  server,
  signInByForm,
  launchOptions,
}) => {
  test.skip(
    findProgram('certutil') === null && !isWanted,
    'there is no certutil (node tools/find-certutil.ts gets one)',
  )
  const home = mkdtempSync(join(tmpdir(), 'steward-home-'))
  const open = () =>
    chromium.launchPersistentContext(join(home, 'profile'), {
      ...launchOptions,
      env: { ...process.env, HOME: home },
      baseURL: server.url,
      locale: 'en-GB',
      acceptDownloads: true,
    })
  try {
    // The browser does not trust the certificate yet, and warns. The test only skips clicking through the warning.
    const before = await open()
    const stranger = await before.newPage()
    await expect(stranger.goto('/certificate')).rejects.toThrow('ERR_CERT_AUTHORITY_INVALID')
    await before.close()

    const past = await chromium.launch(launchOptions)
    const page = await past.newPage({ ignoreHTTPSErrors: true, baseURL: server.url, locale: 'en-GB' })
    await page.goto('/certificate')
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)
    const downloading = page.waitForEvent('download')
    await page.getByRole('link', { name: 'Download' }).first().click()
    mkdirSync(join(home, 'Downloads'))
    await (await downloading).saveAs(join(home, 'Downloads/steward-root.crt'))
    // Uses the command that the page shows for Linux.
    const command = (await page.getByText('certutil -d').first().textContent()) ?? ''
    await past.close()
    const done = spawnSync('sh', ['-c', command], { env: { ...process.env, HOME: home }, encoding: 'utf8' })
    expect(`${done.status} ${done.stderr}`).toBe('0 ')
    expect(readFileSync(join(home, 'Downloads/steward-root.crt')).length).toBeGreaterThan(300)

    const trusting = await open()
    const trusted = await trusting.newPage()
    await signInByForm(trusted)
    await expect(trusted.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    await waitForOfflineCache(trusted)
    await trusting.setOffline(true)
    await trusted.goto('/')
    await inMainMenu(trusted, 'Guests').click()
    await expect(inGuestList(trusted, 'jellyfin')).toBeVisible()
    await trusting.close()
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
})
