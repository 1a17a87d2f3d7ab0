import type { BrowserContext, Page, Request } from '@playwright/test'
import { navigate } from '../navigate.ts'
import { expect, noProblemsHeadline, test } from '../world.ts'

const isAlive = (page: Page) => expect(page.getByTitle(/^Data updated/)).toContainText(/just now|\d+\ss ago/)

/** The tabs that hold a live stream open. */
function holders(context: BrowserContext): () => Page[] {
  const open = new Map<Request, Page>()
  const ended = (request: Request) => void open.delete(request)
  context.on('requestfailed', ended).on('requestfinished', ended)
  context.on('request', (request) => {
    if (request.url().endsWith('/live')) open.set(request, request.frame().page())
  })
  return () => [...open.values()].filter((page) => !page.isClosed())
}

/** Returns a check that exactly one tab holds the stream, and that none had to steal the lock after a timeout. */
async function watchHandOver(context: BrowserContext, held: () => Page[]): Promise<() => Promise<void>> {
  await context.addInitScript(() => {
    // An empty tab has no locks.
    if (!('locks' in navigator)) return
    const request = navigator.locks.request.bind(navigator.locks)
    Object.assign(navigator.locks, {
      request(name: string, options: LockOptions, hold: LockGrantedCallback<unknown>) {
        if (options.steal) localStorage.setItem('lock-stolen', name)
        return request(name, options, hold)
      },
    })
  })
  return async () => {
    await expect.poll(() => held().length).toBe(1)
    expect(await held()[0]?.evaluate(() => localStorage.getItem('lock-stolen'))).toBeNull()
  }
}

test.use({ withOwnContext: true })

test('tabs share one live stream, which follows their account and survives its holder', async ({
  context,
  page,
  simulator,
  signIn,
  signInByForm,
}) => {
  // Each tab compiles the app, so both parts use the same three.
  test.slow()
  const held = holders(context)
  const handedOver = await watchHandOver(context, held)

  await test.step('the stream ends for all tabs when one signs out, and no tab receives another account’s data', async () => {
    await signIn(page)
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(noProblemsHeadline)
    const other = await context.newPage()
    await other.goto(`${page.url()}/guests`)
    await expect(other.getByText('jellyfin')).toBeVisible()

    const third = await context.newPage()
    await signInByForm(third, 'mia@pve')
    for (const tab of context.pages())
      await expect(tab.getByRole('button', { name: 'Account of mia@pve' })).toBeVisible()
    await expect(other.getByText('home-assistant')).toBeVisible()
    await expect(other.getByText('jellyfin')).toHaveCount(0)
    await handedOver()

    await other.goto('/about')
    await third.getByRole('button', { name: 'Account of mia@pve' }).click()
    await third.getByRole('button', { name: 'Sign out', exact: true }).click()
    for (const tab of context.pages())
      await expect(tab.getByRole('heading', { name: 'Sign in', exact: true })).toBeVisible()
    expect(held()).toEqual([])

    // Signing in on one tab signs in all of them, and each continues where it was.
    await signInByForm(third)
    for (const tab of context.pages())
      await expect(tab.getByRole('button', { name: 'Account of root@pam' })).toBeVisible()
    await expect(other).toHaveURL(/about$/)
    await other.goto('/sign-in')
    await expect(other.getByText('Signed in as root@pam')).toBeVisible()
    await other.getByRole('button', { name: 'Continue' }).click()
    await expect(other.getByRole('button', { name: 'Account of root@pam' })).toBeVisible()
  })

  await test.step('another tab takes the stream over when its holder closes or hangs', async () => {
    // One tab closes, one hangs, and one is left to take over.
    for (const tab of context.pages()) await navigate(tab, '/c/home-lab/guests/105')
    /** Checks that all tabs but `except` show the new state. */
    const show = async (state: 'running' | 'stopped', except?: Page) => {
      await simulator.event('guest-set', { vmid: 105, state })
      for (const tab of context.pages())
        if (tab !== except) await expect(tab.getByRole('main').getByText(state).first()).toBeVisible()
    }
    for (const tab of context.pages()) await isAlive(tab)
    await show('stopped')
    const [first] = held()
    expect(held()).toEqual([first])

    await first?.close()
    await handedOver()
    await show('running')

    const [second] = held()
    if (!second) throw new Error('No tab holds the stream')
    // A tab that is paused in the debugger hangs for exactly as long as the test needs.
    const devtools = await context.newCDPSession(second)
    await devtools.send('Debugger.enable')
    await devtools.send('Debugger.pause')
    await expect.poll(() => held().some((tab) => tab !== second)).toBe(true)
    await show('stopped', second)
    await devtools.send('Debugger.disable')
    // The tab then receives updates like the others.
    await show('running')
    await expect.poll(() => held().length).toBe(1)
    expect(held()).not.toEqual([second])
    expect(await held()[0]?.evaluate(() => localStorage.getItem('lock-stolen'))).not.toBeNull()
  })
})
