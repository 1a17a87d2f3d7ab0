import { readFileSync } from 'node:fs'
import { navigate } from '../navigate.ts'
import { expect, test } from '../world.ts'

test.use({ scenario: 'ghost-node' })

test('a downloaded copy of the cluster contains no names', async ({ page, signIn }) => {
  await signIn(page)
  await expect(page.getByRole('main').getByText('walnut was removed').first()).toBeVisible()

  await navigate(page, '/about')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download copy' }).click(),
  ])
  expect(download.suggestedFilename()).toBe('steward-world.json')
  const text = readFileSync(await download.path(), 'utf8')
  expect(text).not.toMatch(/walnut|old-mail/)
  const { world } = JSON.parse(text)
  expect(world.guests.map(({ vmid }: { vmid: number }) => vmid)).toEqual([101, 102, 301, 302])

  // The demo does not offer to start another demo.
  await navigate(page, '/c/ghost-node/cluster/quorum')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Quorate')
  await expect(page.getByText('on a copy')).toHaveCount(0)
})
