import { pressCounter, progress } from '../locators.ts'
import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations, fitsViewportWidth } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
  test('a blocked port is opened for one sender within six presses', async ({ page, signIn }) => {
    const presses = pressCounter()
    await signIn(page)
    await presses.on(page.getByRole('link', { name: 'nextcloud', exact: true }).first())
    await presses.on(page.getByRole('link', { name: 'Firewall', exact: true }))
    const question = page.getByRole('region', { name: 'Can a sender reach a port?' })
    const rules = page.getByRole('region', { name: 'Incoming' }).getByRole('listitem')
    await question.getByLabel('Can this sender').selectOption({ label: 'Another address' })
    presses.count += 1
    await question.getByLabel('Address of the sender').fill('192.168.1.133')
    await question.getByLabel('reach port').fill('3306')
    await expect(question).toContainText('No: rule 2 of nextcloud drops it')
    await expect(rules.nth(2)).toContainText('this rule decides')
    expect(await accessibilityViolations(page)).toEqual([])

    await presses.on(question.getByRole('button', { name: 'Allow it' }))
    await expect(page.getByRole('dialog')).toContainText('Rule 2 will be: Allow TCP 3306 from 192.168.1.133')
    await presses.on(page.getByRole('dialog').getByRole('button', { name: 'Add a firewall rule' }))
    await expect(question).toContainText('Yes: rule 2 of nextcloud allows it', { timeout: 30_000 })
    expect(presses.count).toBeLessThanOrEqual(6)
    await question.getByLabel('Address of the sender').fill('192.168.1.130')
    await expect(question).toContainText('No: rule 3 of nextcloud drops it')
  })

  test('a save point is created and rolled back with one press each', async ({ page, openSignedIn, simulator }) => {
    await openSignedIn(page, '/c/home-lab/guests?tag=network')
    await page.getByRole('checkbox', { name: 'Select all shown' }).check()
    await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: /^More/ }).click()
    await page.getByRole('menuitem', { name: 'Create save point' }).click()
    await page.getByLabel('Name', { exact: true }).fill('before the new router')
    // All guests that the list showed are selected. Templates are not offered.
    await expect(page.getByRole('checkbox', { name: /^pihole/ })).toBeChecked()
    await expect(page.getByRole('checkbox', { name: /^alpine-template/ })).toHaveCount(0)
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Show plan' }).click()
    await expect(page.getByText(/^Snapshots of \d+ guests at the same time/)).toBeVisible()
    await page.getByRole('button', { name: 'Save point: before the new router' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Save point “before the new router” was created')

    await simulator.event('guest-set', { vmid: 102, config: { memory: '4096' } })
    await navigate(page, '/c/home-lab/runs')
    const list = page.getByRole('region', { name: 'Save points' })
    await expect(list.getByText('before the new router')).toBeVisible()
    for (const width of [390, 820, 1440]) {
      await page.setViewportSize({ width, height: 900 })
      expect(await fitsViewportWidth(page), String(width)).toBe(true)
    }
    expect(await accessibilityViolations(page)).toEqual([])

    const back = list.getByRole('link', { name: 'Bring back: before the new router' })
    await back.focus()
    await page.keyboard.press('Enter')
    await expect(page.getByText('Changed since then, and will be reverted: memory')).toBeVisible()
    await page.getByLabel('Type “before the new router” to confirm').fill('before the new router')
    await page.getByRole('button', { name: 'Bring back “before the new router”' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('“before the new router” was brought back')

    await navigate(page, '/c/home-lab/runs')
    await list.getByRole('link', { name: 'Remove: before the new router' }).click()
    await page.getByRole('button', { name: 'Remove save point “before the new router”' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Save point “before the new router” was removed')
    await navigate(page, '/c/home-lab/runs')
    await expect(page.getByRole('heading', { name: 'Finished' })).toBeVisible()
    await expect(list).toHaveCount(0)
  })

  test('the plan of a larger change offers a save point, which then waits for its removal', async ({
    page,
    openSignedIn,
  }) => {
    const input = JSON.stringify({ guests: { 101: { onboot: false }, 102: { onboot: false } } })
    await openSignedIn(page, '/c/home-lab/guests/104/snapshots')
    // The guest's menu leaves out what its tabs offer.
    await expect(page.getByRole('link', { name: 'Create save point' })).toBeVisible()
    await page.getByRole('button', { name: 'More actions: paperless' }).click()
    await expect(page.getByRole('menuitem', { name: 'Remove' })).toBeEnabled()
    await expect(page.getByRole('menuitem', { name: /^Edit|Test restore|save point/ })).toHaveCount(0)
    await page.keyboard.press('Escape')

    await navigate(page, `/c/home-lab/runs/new?runbook=guests-wanted&input=${encodeURIComponent(input)}`)
    await page.getByRole('button', { name: 'Create a save point for 2 guests first' }).click()
    const dialog = page.getByRole('dialog')
    await expect(dialog.getByText(/^Removed automatically on /)).toBeVisible()
    await dialog.getByRole('button', { name: /^Save point: before “/ }).click()
    await expect(page.getByRole('status').filter({ hasText: 'done' })).toBeVisible({ timeout: 60_000 })
    await page.getByRole('button', { name: /2 guests/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('The YAML was applied to 2 guests', {
      timeout: 60_000,
    })

    await navigate(page, '/c/home-lab/runs')
    await page.getByRole('link', { name: /^will be removed / }).click()
    await expect(page.getByRole('button', { name: 'Start now' })).toBeVisible()
  })

  test('a VM gets one more disk and another network card', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/guests/101')
    await page.getByRole('link', { name: 'Hardware', exact: true }).click()
    await page.getByRole('button', { name: 'Add disk' }).click()
    const disk = page.getByRole('group', { name: 'Add disk' })
    await disk.getByLabel('Size').fill('8G')
    await openDetails(page)
    await expect(disk).toContainText(/--scsi1 \S+:8,/)
    await disk.getByRole('button', { name: 'Add disk' }).click()
    await expect(progress(page)).toContainText('Add a disk of 8 GiB to home-assistant Done', { timeout: 60_000 })
    await expect(page.getByRole('region', { name: 'Disks' })).toContainText('scsi1')

    const network = page.getByRole('region', { name: 'Network' })
    await network.getByRole('button', { name: 'Add device' }).click()
    await network.getByLabel('VLAN tag').fill('20')
    await expect(network).toContainText('tag=20')
    await network.getByRole('button', { name: 'Add network device' }).click()
    await expect(progress(page)).toContainText('Add a network card to home-assistant Done', { timeout: 60_000 })
    await expect(network).toContainText('VLAN tag 20')
  })

  test('a USB device is passed through with its consequences shown first, and a snapshot is taken, each in its tab', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/105/attach')
    await page.getByRole('link', { name: 'USB', exact: true }).click()
    await page.getByRole('radio', { name: /zigbee/ }).check()
    await expect(page.getByText('The guest can be migrated only while stopped, and only to birch')).toBeVisible()
    await page.getByRole('button', { name: /^Add/ }).click()
    await expect(page.getByRole('heading', { level: 1 })).toContainText(/nextcloud can open/, { timeout: 60_000 })

    await navigate(page, '/c/home-lab/guests/105/snapshots')
    await page.getByRole('button', { name: 'Take snapshot' }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('textbox', { name: 'Name' }).fill('before-upgrade')
    await dialog.getByRole('button', { name: 'Take snapshot' }).click()
    await expect(page.getByRole('region', { name: 'Snapshots' })).toContainText('before-upgrade', { timeout: 60_000 })
  })

  test('more memory with a reboot takes three presses on the guest’s page, and its undo two', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/guests/105')
    await page.getByRole('link', { name: 'Edit: Memory' }).click()
    const row = page.getByRole('group', { name: 'Memory' })
    await expect(row.getByRole('textbox')).toBeFocused()
    await expect(row.getByLabel('Leave pending')).toBeChecked()
    await page.keyboard.type('8192')
    await row.getByLabel('Reboot now').check()
    await openDetails(page)
    await expect(row).toContainText(/qm set 105 --memory 8192.*qm reboot 105/s)
    expect(await accessibilityViolations(page)).toEqual([])
    await row.getByRole('button', { name: 'Apply and reboot' }).click()
    await expect(page.getByRole('button', { name: 'Edit: Memory' })).toBeFocused()
    await expect(progress(page)).toContainText('Change memory of nextcloud Done', { timeout: 60_000 })

    await page.getByRole('link', { name: 'Summary' }).click()
    await page.getByRole('button', { name: /^Undo: Memory 6.GiB → 8.GiB/ }).click({ timeout: 60_000 })
    await page.getByRole('dialog').getByRole('button', { name: 'Put back settings of nextcloud' }).click()
    await expect(page.getByRole('region', { name: 'Settings' })).toContainText(/6.GiB · pending/, { timeout: 60_000 })
  })

  test('a Windows VM gets its drivers without leaving the form', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/home-lab/runs/ask?runbook=vm-create')
    await page.getByLabel('Name', { exact: true }).fill('desktop')
    await page.getByLabel('Guest OS').selectOption('windows')
    await page.getByLabel('ISO image', { exact: true }).selectOption({ index: 2 })
    await page.getByRole('button', { name: 'Download virtio-win.iso' }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Download virtio-win.iso/ })
      .click()
    await expect(page.getByLabel('VirtIO driver ISO')).toHaveValue(/:iso\/virtio-win.iso$/, { timeout: 60_000 })
    await page.getByRole('button', { name: 'Show plan' }).click()
    await page.getByRole('button', { name: /^Create.* desktop/ }).click()
    await expect(page.getByRole('row', { name: /desktop/ })).toContainText(/on \w+ · next backup/, { timeout: 60_000 })
  })
})
