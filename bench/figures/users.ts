import { resultWithMaximum, type Benchmark } from '../result.ts'
import { timePage } from './page-time.ts'

const guests = Array.from({ length: 15 }, (_, index) => ({ vmid: 100 + index, name: `guest-${index}`, node: 'alder' }))

/** Each user has permissions on five guests. */
function worldOf(count: number) {
  const users = Array.from({ length: count }, (_, index) => ({ userid: `user-${index}@pve` }))
  const acl = users.flatMap(({ userid: ugid }, index) =>
    guests.slice(index % 10, (index % 10) + 5).map(({ vmid }) => ({ path: `/vms/${vmid}`, ugid, roleid: 'PVEVMUser' })),
  )
  return { nodes: [{ name: 'alder' }], guests, access: { users, acl }, life: [] }
}

/** The page can be used once a row says what its user may do, and its menu opens. */
const timeUntilUsable = (count: number) =>
  timePage(worldOf(count), 'cluster/users', async (page) => {
    await page
      .locator('li', { hasText: /user-0@pve.*Use guest-0/ })
      .locator('button')
      .last()
      .click()
    await page.locator('[role=menuitem]').first().waitFor()
  })

export const usersPageBenchmark: Benchmark = {
  figures: ['users.page-ratio'],
  run: async () => [
    resultWithMaximum('users.page-ratio', (await timeUntilUsable(1000)) / (await timeUntilUsable(10)), 2),
  ],
}
