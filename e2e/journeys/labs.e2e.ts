import { crawl } from '../crawl.ts'
import { routes } from '../routes.ts'
import { expect, signInByApi, test } from '../world.ts'

const labs = [
  { cluster: 'first-installation', node: 'pve', guest: '122', container: '107' },
  { cluster: 'zfs-at-home', node: 'proxmox', guest: '100', container: '103' },
  { cluster: 'two-nodes', node: 'pve1', guest: '100', container: '101' },
  { cluster: 'small-firm', node: 'node1', guest: '100', container: '104' },
  { cluster: 'upgraded', node: 'px2', guest: '101', container: '103' },
]

/** These show the same for every cluster, or the same as another route, so the home lab's crawl covers them. */
const repeats = /^\/(settings(\/clusters\/add|\/backup|\/audit)?|about\/api|c\/\{cluster\}\/runs)$/

/** The pages of a signed-in user. No change has run yet, so there is none with the number 1. */
const pages = routes.filter(
  (route) => /^\/(c|settings|about)\b/.test(route) && !route.endsWith('/runs/1') && !repeats.test(route),
)

for (const lab of labs)
  crawl(`every page of ${lab.cluster} loads all its sections`, {
    params: { ...lab, plan: encodeURIComponent(JSON.stringify({ vmid: Number(lab.guest), action: 'stop' })) },
    routes: pages,
    async check({ page, path, refused }) {
      await expect(page.getByText('Could not load data'), path).toHaveCount(0)
      expect(refused, path).toEqual([])
    },
  })

test.describe('a user of Active Directory', () => {
  test.use({ scenario: 'small-firm' })
  test('signs in with a mail address, and can connect a guest to a VNet', async ({ page }) => {
    await page.goto('/sign-in')
    await page.getByLabel('User name').fill('anna.berg@example.org')
    await page.getByLabel('Realm').selectOption('office')
    await page.getByLabel('Password').fill('steward-demo')
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    await page.waitForURL('**/c/small-firm')
    await page.goto('/c/small-firm/runs/ask?runbook=guest-network&vmid=101')
    await expect(page.getByLabel('Bridge').getByRole('option')).toContainText(['vmbr0', 'dmz · VNet', 'staff · VNet'])
  })
})

test.describe('a node with hard disks', () => {
  test.use({ scenario: 'first-installation' })
  test('shows the known SMART values, and is only asked for new ones on request', async ({ page, simulator }) => {
    const smartRequests: string[] = []
    page.on('request', (request) => {
      if (request.url().endsWith('/disks/health')) smartRequests.push(request.url())
    })
    await signInByApi(page, simulator)
    // Steward reads the disks only after it has become ready.
    const knownDisks = '/api/clusters/first-installation/pve/nodes/pve/disks/list?skipsmart=1'
    await expect.poll(async () => (await page.request.get(knownDisks)).text()).toContain('PASSED')
    await page.goto('/c/first-installation/nodes/pve/disks')
    const read = page.getByRole('button', { name: 'Read now' })
    await expect(read).toBeVisible()
    await expect(page.getByText('Good', { exact: true })).toHaveCount(3)
    expect(smartRequests).toEqual([])
    await read.click()
    await expect.poll(() => smartRequests).toHaveLength(1)
    await expect(page.getByText('Good', { exact: true })).toHaveCount(3)
  })
})
