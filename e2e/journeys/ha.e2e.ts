import { pressCounter } from '../locators.ts'
import { expect, inOneWorld, test } from '../world.ts'

const soon = { timeout: 90_000 }

inOneWorld(() => {
  test('a hosts file without the node is refused at its field, and saved once corrected', async ({
    page,
    openSignedIn,
  }) => {
    await openSignedIn(page, '/c/home-lab/nodes/alder/system')
    await page.getByRole('button', { name: /Hosts file/ }).click()
    const editor = page.getByRole('group', { name: 'Hosts file' })
    const field = editor.getByRole('textbox')
    const before = await field.inputValue()
    await field.fill('127.0.1.1 alder')
    await expect(field).toHaveAccessibleDescription(/needs an address other than loopback/)
    await field.fill(`${before}192.168.1.9 printer # attic`)
    await editor.getByRole('button', { name: 'Apply' }).click()
    await expect(editor).toBeHidden()
    await expect(page.getByRole('region', { name: 'DNS and time' })).toContainText('192.168.1.9 printer', soon)
  })

  test('a guest is under HA within six presses, and restarts where its row says', async ({
    page,
    signIn,
    simulator,
  }) => {
    const presses = pressCounter()
    await signIn(page)
    await presses.on(page.getByRole('link', { name: 'Cluster', exact: true }))
    await presses.on(page.getByRole('link', { name: 'HA', exact: true }))
    await presses.on(page.getByRole('button', { name: 'Add guest' }))
    const editor = page.getByRole('group', { name: 'Add guest' })
    await editor.getByRole('combobox').selectOption('105')
    await expect(editor).toContainText('Restarts on alder or birch', soon)
    await presses.on(editor.getByRole('button', { name: 'Add guest' }))
    // The choice from the list is a press too.
    expect(presses.count + 1).toBeLessThanOrEqual(6)

    const row = page.getByRole('list', { name: 'HA resources' }).getByRole('listitem')
    await expect(row).toContainText('Restarts on alder or birch if cedar fails', soon)
    await simulator.event('node-power-off', { node: 'cedar' })
    await expect(row).toContainText('Running on alder', soon)
  })
})
