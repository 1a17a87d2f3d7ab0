import type { Page } from '@playwright/test'
import { expect } from './world.ts'

/** Imitates putting a phone away: the service worker has installed, and the last state is cached. */
export async function waitForOfflineCache(page: Page) {
  const isActive = () => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state)
  await expect.poll(isActive).toBe('activated')
  const isKept = () =>
    page.evaluate(async () => {
      Object.defineProperty(document, 'visibilityState', { value: 'hidden', configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
      return (await caches.match('/last-known')) !== undefined
    })
  await expect.poll(isKept).toBe(true)
}
