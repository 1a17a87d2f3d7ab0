import { fitsViewportWidth, accessibilityViolations } from '../page-checks.ts'
import { navigate } from '../navigate.ts'
import { expect, inOneWorld, test } from '../world.ts'

inOneWorld(() => {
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
})
