import { pressCounter } from '../locators.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, test } from '../world.ts'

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
