import { headline, inMainMenu } from '../locators.ts'
import { navigate } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, noProblemsHeadline, test } from '../world.ts'

inOneWorld(() => {
  test('from what changed since yesterday to the history of a guest', async ({ page, signIn }) => {
    await signIn(page)
    const recent = page.getByRole('region', { name: 'Since yesterday' })
    await expect(recent).toContainText('frigate: Rebooted')
    await recent.getByRole('link', { name: 'Activity' }).click()
    await page.getByRole('radio', { name: '7 days' }).click()
    await expect(page).toHaveURL(/history\?days=/)
    const rows = page.getByRole('region', { name: 'Changes' }).getByRole('listitem')
    await expect(rows.filter({ hasText: 'frigate Rebooted' })).toHaveCount(1)
    await expect(rows.filter({ hasText: /guests Backed up to nas/ }).first()).toContainText('Every night')

    await navigate(page, '/c/home-lab/guests/102/activity')
    const history = page.getByRole('region', { name: /^History/ })
    await expect(history).toContainText('recorded since')
    await expect(history.getByRole('img', { name: /recorded since/ })).toBeVisible()
    await expect(history).toContainText('Usage of /')
  })

  test('the list finds a guest by its address, leaves out templates, remembers its columns and selects a range', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests')
    const rowOf = (name: string) => page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) })
    await expect(rowOf('jellyfin')).toContainText('192.168.1.123')
    await expect(rowOf('debian-13-template')).toHaveCount(0)
    await page.getByRole('searchbox').fill('1.122')
    await expect(page.getByRole('button', { name: 'All 1', exact: true })).toBeVisible()
    await expect(rowOf('pihole')).toBeVisible()

    await page.getByRole('button', { name: 'Columns' }).click()
    await page.getByRole('checkbox', { name: 'Tags' }).check()
    await page.goto('/c/home-lab/guests')
    await page.getByRole('button', { name: 'Stopped 1' }).click()
    await expect(rowOf('jellyfin')).toHaveCount(0)
    await expect(rowOf('windows-taxes')).toContainText('office')

    await navigate(page, '/c/home-lab/guests?state=templates')
    await expect(rowOf('debian-13-template')).toBeVisible()

    await navigate(page, '/c/home-lab/guests')
    const ticks = page.getByRole('checkbox', { name: /^Select (?!all)/ })
    await ticks.nth(0).focus()
    await page.keyboard.press('Space')
    await page.keyboard.press('Shift+ArrowDown')
    await page.keyboard.press('Shift+ArrowDown')
    await expect(page.getByText('3 selected')).toBeVisible()
    await page.getByRole('button', { name: 'Clear selection' }).click()
    await ticks.nth(0).click()
    await ticks.nth(3).click({ modifiers: ['Shift'] })
    await expect(page.getByText('4 selected')).toBeVisible()
  })

  test('a proposed web page becomes a link when it is confirmed', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests?q=unifi')
    const link = page.getByRole('link', { name: 'Open unifi.home.arpa:8443' })
    await page.getByRole('button', { name: 'Confirm' }).click()
    await expect(link).toHaveCount(0)
    const dialog = page.getByRole('dialog', { name: 'Web page of unifi' })
    await expect(dialog.getByLabel('Address')).toHaveValue('https://unifi.home.arpa:8443/')
    await dialog.getByLabel('Address').fill('ftp://unifi.home.arpa')
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('alert')).toContainText('http or https')
    expect(await accessibilityViolations(page)).toEqual([])
    await dialog.getByLabel('Address').fill('https://unifi.home.arpa:8443/')
    await dialog.getByRole('button', { name: 'Confirm' }).click()
    await expect(link).toHaveAttribute('href', 'https://unifi.home.arpa:8443/')
    expect(await accessibilityViolations(page)).toEqual([])
  })

  test('two guests are edited as one document, and submitting it again changes nothing', async ({ page, signIn }) => {
    await signIn(page)
    await page.getByRole('navigation').getByRole('link', { name: 'Guests', exact: true }).first().click()
    for (const name of ['jellyfin', 'pihole']) await page.getByRole('checkbox', { name }).check()
    await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'More actions' }).click()
    await page.getByRole('menuitem', { name: 'As YAML' }).click()

    const document = page.getByRole('textbox', { name: 'Document' })
    const exported = await document.inputValue()
    const differences = page.getByRole('button', { name: 'Show differences' })
    await differences.click()
    await expect(page.getByText('No difference: 2 guests are as in the document')).toBeVisible()

    await document.fill(exported.replace('size: 64G', 'size: 32G'))
    await differences.click()
    await expect(page.getByText('scsi0 is 64G. PVE cannot shrink disks.')).toBeVisible()
    await document.fill(exported.replace('tags: [media]', 'tags: [media'))
    await expect(page.getByRole('button', { name: /^Line \d+, column \d+:$/ }).first()).toBeVisible()

    const wanted = exported
      .replace('tags: [media]', 'tags: [media, tv]')
      .replace('size: 64G', 'size: 80G')
      .replace('memory: 512', 'memory: 768')
    await document.fill(wanted)
    await differences.click()
    await expect(page.getByText('64 GiB → 80 GiB')).toBeVisible()
    await page.getByRole('button', { name: 'Apply YAML to 2 guests' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The YAML was applied to 2 guests', {
      timeout: 60_000,
    })

    await navigate(page, '/c/home-lab/runs/ask?runbook=guests-wanted&vmid=102,103')
    await document.fill(wanted)
    await differences.click()
    await expect(page.getByText('No difference: 2 guests are as in the document')).toBeVisible()
    await document.fill(wanted.replace('memory: 768', 'memory: 1024'))
    await differences.click()
    await expect(page.getByText(/pihole was changed after this document was exported/)).toBeVisible()
    await page.getByRole('button', { name: 'Apply anyway' }).click()
    await expect(page.getByRole('button', { name: 'Apply YAML to 1 guest' })).toBeVisible()
  })

  test('search opens pages by keyboard alone, and takes a verb in the other language and asks for its guest', async ({
    page,
    signIn,
  }) => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    await page.keyboard.press('Control+k')
    await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
    await page.keyboard.type('jelly')
    await expect(page.getByRole('option', { name: /^jellyfin VM 103/ })).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/guests\/103/)
    await expect(page.getByRole('heading', { level: 1 })).toContainText('jellyfin')

    await page.keyboard.press('Control+k')
    await expect(page.getByRole('combobox', { name: 'Search' })).toBeFocused()
    await page.keyboard.type('quorum')
    await expect(page.getByRole('option', { name: /Quorum/ })).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name: /any 1 node can fail/ })).toBeFocused()

    await navigate(page, '/c/home-lab/nodes')
    await page.getByRole('button', { name: 'Search' }).click()
    await page.getByRole('combobox', { name: 'Search' }).fill('创建快照')
    await page.getByRole('option', { name: /^Take snapshot …/ }).click()
    await page.keyboard.type('jelly')
    await page.keyboard.press('Enter')
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Name').fill('from-search')
    await expect(dialog).toContainText('qm snapshot 103 from-search')
    await dialog.getByRole('button', { name: /^Take snapshot/ }).click()
    await expect(page.getByRole('region', { name: 'Running changes' })).toContainText(/from-search.* Done/)
    await expect(page).toHaveURL(/nodes$/)
  })

  test('a change is undone from its row in Activity', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=guest-config&vmid=104')
    await page.getByLabel('Cores').fill('3')
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Change .*paperless/ }).click()
    await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible({ timeout: 60_000 })
    await navigate(page, '/c/home-lab/history')
    await expect(headline(page)).toHaveText('Activity')
    const row = page.getByRole('listitem').filter({ hasText: /paperless.*cores/i })
    await expect(row.getByRole('button', { name: 'Undo' })).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
    await row.getByRole('button', { name: 'Undo' }).click()
    await expect(row.filter({ hasText: /undone/i })).toBeVisible({ timeout: 60_000 })
  })

  test('a user with access to two guests sees and starts them, and sees no nodes or storages', async ({
    page,
    signIn,
  }) => {
    await signIn(page, 'mia@pve')
    await expect(page.getByRole('heading', { name: 'My guests' })).toBeVisible()
    await expect(page.getByText('2 of 2 running')).toBeVisible()
    await expect(page.getByText('home-assistant')).toBeVisible()
    await expect(page.getByText('jellyfin')).toHaveCount(0)
    expect(await accessibilityViolations(page)).toEqual([])
    expect(await fitsViewportWidth(page)).toBe(true)
    const cluster = new URL(page.url()).pathname.replace(/\/mine$/, '')
    for (const place of ['', '/nodes', '/storage', '/cluster/quorum', '/guests']) {
      await navigate(page, `${cluster}${place}`)
      await expect(page).toHaveURL(/\/mine$/)
    }
    await inMainMenu(page, 'Guests').click()
    const pihole = page.getByRole('listitem').filter({ hasText: 'pihole' })
    await pihole.getByRole('button', { name: 'Reboot' }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Reboot/ })
      .click()
    await expect(page.getByRole('region', { name: 'Running changes' })).toContainText('Reboot pihole Done', {
      timeout: 60_000,
    })
    await pihole.getByRole('link', { name: 'pihole' }).click()
    await page.getByRole('link', { name: /^Snapshots/ }).click()
    await expect(page.getByRole('heading', { name: 'Snapshots' })).toBeVisible()
    for (const hidden of ['Hardware', 'Options']) await expect(page.getByRole('link', { name: hidden })).toHaveCount(0)
    await page.getByRole('link', { name: 'Diagnose' }).click()
    await expect(page.getByRole('group', { name: 'Symptom' })).toContainText('No network')
  })
})
