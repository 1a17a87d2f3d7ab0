import { crawl } from '../crawl.ts'
import { routes } from '../routes.ts'
import { navigate, openDetails } from '../navigate.ts'
import { accessibilityViolations } from '../page-checks.ts'
import { expect, inOneWorld, test } from '../world.ts'

/** These show the same for every cluster, or the same as another route, so the home lab's crawl covers them. */
const repeats = /^\/(settings(\/clusters\/add|\/backup|\/audit)?|about\/api|c\/\{cluster\}\/runs)$/

/** The pages of a signed-in user. No change has run yet, so there is none with the number 1. */
const pages = routes.filter(
  (route) => /^\/(c|settings|about)\b/.test(route) && !route.endsWith('/runs/1') && !repeats.test(route),
)

const inCluster = (places: readonly string[]) => places.map((place) => `/c/{cluster}/${place}`)
const except = (list: readonly string[], others: readonly string[]) => list.filter((route) => !others.includes(route))

/** In a new world, these differ between labs only in names, so the first lab stands for all. */
const alikeInAllLabs = [
  ...inCluster([
    'guests/templates',
    'nodes/{node}/recovery',
    'nodes/{node}/shell',
    'finish-update',
    'cluster/pools',
    'permissions',
    'activity',
    'guests/{guest}/activity',
    'nodes/{node}/log',
    'nodes/{node}/rebuild',
    'ssh-access',
    'welcome',
    'schedules/edit',
    'schedules/edit?action=application-updates&vmids={guest}',
    'backup-files',
    'versions',
    'versions/acl?id=/',
    'versions/guest?id={guest}',
    'versions/node?id={node}',
    'versions/storage?id=local',
    'activity/{task}',
    'reinstalled',
  ]),
  ...pages.filter((route) => !route.startsWith('/c/') && route !== '/settings/clusters/{cluster}'),
]

/** These have nothing to show without a cluster, so the first lab stands for the other standalone node. */
const aboutTheCluster = inCluster([
  'backups/replication',
  'cluster',
  'cluster/ha',
  'cluster/health',
  'cluster/options',
  'cluster/quorum',
  'runs/ask?runbook=guest-migrate&vmid={guest}',
])

type Lab = { cluster: string; node: string; guest: string; container: string; visits?: readonly string[] }

/** Visits the pages of a lab, and then runs the journeys that need this lab in the same world. */
function inLab({ visits = except(pages, alikeInAllLabs), ...lab }: Lab, declareJourneys = () => {}) {
  test.describe(lab.cluster, () => {
    test.use({ scenario: lab.cluster })
    inOneWorld(() => {
      crawl('every page loads all its sections', {
        params: { ...lab, plan: encodeURIComponent(JSON.stringify({ vmid: Number(lab.guest), action: 'stop' })) },
        routes: visits,
        async check({ page, path, refused }) {
          await expect(page.getByText('Could not load data'), path).toHaveCount(0)
          expect(refused, path).toEqual([])
        },
      })
      declareJourneys()
    })
  })
}

inLab({ cluster: 'first-installation', node: 'pve', guest: '122', container: '107', visits: pages }, () => {
  test('a node with hard disks shows the known SMART values, and is only asked for new ones on request', async ({
    page,
    openSignedIn,
  }) => {
    const smartRequests: string[] = []
    page.on('request', (request) => {
      if (request.url().endsWith('/disks/health')) smartRequests.push(request.url())
    })
    await openSignedIn(page, '/about')
    // Steward reads the disks only after it has become ready.
    const knownDisks = '/api/clusters/first-installation/pve/nodes/pve/disks/list?skipsmart=1'
    await expect.poll(async () => (await page.request.get(knownDisks)).text()).toContain('PASSED')
    await navigate(page, '/c/first-installation/nodes/pve/disks')
    const read = page.getByRole('button', { name: 'Read now' })
    await expect(read).toBeVisible()
    await expect(page.getByText('Good', { exact: true })).toHaveCount(3)
    expect(smartRequests).toEqual([])
    await read.click()
    await expect.poll(() => smartRequests).toHaveLength(1)
    await expect(page.getByText('Good', { exact: true })).toHaveCount(3)
  })
})

inLab({
  cluster: 'zfs-at-home',
  node: 'proxmox',
  guest: '100',
  container: '103',
  visits: except(pages, [...alikeInAllLabs, ...aboutTheCluster]),
})

inLab({ cluster: 'two-nodes', node: 'pve1', guest: '100', container: '101' }, () => {
  test('a storage, a replication job and a pool are edited in place', async ({ page, openSignedIn }) => {
    await openSignedIn(page, '/c/two-nodes/storage/pve1/nas/options')
    await page.getByRole('button', { name: /^Edit.*Backup retention/ }).click()
    await page.getByLabel('Keep monthly').fill('6')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page.getByText('keep-daily=7,keep-monthly=6,keep-weekly=4', { exact: true })).toBeVisible()

    await navigate(page, '/c/two-nodes/backups/replication')
    await page.getByRole('button', { name: 'Add replication job' }).click()
    await page.getByLabel('Guest', { exact: true }).selectOption('103')
    await page.getByRole('group').getByRole('button', { name: 'Add replication job' }).click()
    const job = page.getByRole('list', { name: 'Replication' }).getByRole('listitem').filter({ hasText: 'wiki' })
    await job.getByRole('button', { name: /^Edit/ }).click()
    await page.getByLabel('Schedule').fill('*/5')
    await expect(page.getByRole('button', { name: 'Apply' })).toBeEnabled()
    // Somebody else edits the job while its plan is open.
    const post = async (path: string, data: object) =>
      (await page.request.post(`/api/clusters/two-nodes/${path}`, { headers: { 'x-steward': '1' }, data })).json()
    const theirs = { runbook: 'replication-edit', input: { id: '103-0', schedule: '*/20' } }
    const { id } = await post('runs', {
      ...theirs,
      hash: (await post('runs/plan', theirs)).hash,
      key: crypto.randomUUID(),
    })
    await expect
      .poll(async () => (await (await page.request.get(`/api/clusters/two-nodes/runs/${id}`)).json()).state)
      .toBe('succeeded')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page.getByText('Review the new plan')).toBeVisible()
    await expect(page.getByRole('row', { name: 'Schedule */20 */5' })).toBeVisible()
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(job).toContainText('Every 5 minutes')

    await navigate(page, '/c/two-nodes/cluster/pools')
    await page.getByRole('button', { name: 'Add pool' }).click()
    await page.getByLabel('Name').fill('steward-restore-tests')
    await page.getByRole('group').getByRole('button', { name: 'Add pool' }).click()
    await page.getByText('Steward’s own (1)').click()
    await expect(page.getByRole('list', { name: 'Steward’s own' })).toContainText('No guests')
  })

  test('with HA and without the QDevice, a reboot is blocked, and starts only after the override and the typed name', async ({
    page,
    simulator,
    openSignedIn,
  }) => {
    await simulator.event('qdevice-disconnect', {})
    await openSignedIn(
      page,
      `/c/two-nodes/runs/new?runbook=node-power&input=${encodeURIComponent('{"node":"pve2","command":"reboot"}')}`,
    )
    await expect(page.getByRole('heading', { name: /HA resets pve1/ })).toBeVisible()
    await expect(page.getByRole('link', { name: 'Migrate its HA guests first' })).toBeVisible()
    await openDetails(page)
    await page.getByRole('button', { name: 'Override…' }).click()
    await expect(page.getByText(/Overridden · HA resets pve1/)).toBeVisible()
    expect(await accessibilityViolations(page)).toEqual([])
    await page.getByRole('textbox').fill('pve2')
    await page.getByRole('button', { name: 'Reboot pve2' }).click()
    await page.waitForURL(/\/runs\/\d+$/)
    await expect(page.getByText(/Overridden · HA resets pve1/)).toBeAttached()
  })
})

inLab({ cluster: 'small-firm', node: 'node1', guest: '100', container: '104' }, () => {
  test('a user of Active Directory signs in with a mail address, and can connect a guest to a VNet', async ({
    page,
    signOut,
  }) => {
    await signOut()
    await page.goto('/sign-in')
    await page.getByLabel('User name').fill('anna.berg@example.org')
    await page.getByLabel('Realm').selectOption('office')
    await page.getByLabel('Password').fill('steward-demo')
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    await page.waitForURL('**/c/small-firm')
    await navigate(page, '/c/small-firm/runs/ask?runbook=guest-network&vmid=101')
    await expect(page.getByLabel('Bridge').getByRole('option')).toContainText(['vmbr0', 'dmz · VNet', 'staff · VNet'])
  })
})

inLab({ cluster: 'upgraded', node: 'px2', guest: '101', container: '103' }, () => {
  test('a major upgrade is refused with its checklist, and cannot be overridden', async ({ page, openSignedIn }) => {
    await openSignedIn(page, `/c/upgraded/runs/new?runbook=node-update&input=${encodeURIComponent('{"node":"px2"}')}`)
    await expect(page.getByText('This would upgrade px2 from PVE 8 to PVE 9')).toBeVisible()
    await expect(page.getByText('pve8to9 --full')).toBeVisible()
    await openDetails(page)
    await expect(page.getByRole('button', { name: 'Override…' })).toHaveCount(0)
    expect(await accessibilityViolations(page)).toEqual([])
  })
})
