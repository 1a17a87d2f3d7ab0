import { expect, test } from '../world.ts'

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

  await page.goto('/c/home-lab/runs/ask?runbook=guests-wanted&vmid=102,103')
  await document.fill(wanted)
  await differences.click()
  await expect(page.getByText('No difference: 2 guests are as in the document')).toBeVisible()
  await document.fill(wanted.replace('memory: 768', 'memory: 1024'))
  await differences.click()
  await expect(page.getByText(/pihole was changed after this document was exported/)).toBeVisible()
  await page.getByRole('button', { name: 'Apply anyway' }).click()
  await expect(page.getByRole('button', { name: 'Apply YAML to 1 guest' })).toBeVisible()
})
