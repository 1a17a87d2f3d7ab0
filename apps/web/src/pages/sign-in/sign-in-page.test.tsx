import { act, cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { renderPage } from '../../testing/render-page.tsx'
import { SignInPage } from './SignInPage.tsx'

afterEach(() => void vi.restoreAllMocks())

async function openedHeading(state = {}) {
  cleanup()
  await renderPage(SignInPage, { path: '/sign-in', state })
  return (await screen.findByRole('heading', { level: 1 })).textContent
}

test('only a session that ended because of too many devices says so', async () => {
  const notice = /^Signed out here: this account signed in on too many other devices/
  await openedHeading()
  expect(screen.queryByText(notice)).toBeNull()
  await openedHeading({ replaced: true })
  expect(screen.queryByText(notice)).not.toBeNull()
})

test('a Chinese browser is greeted in Chinese', async () => {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['zh-CN'])
  expect(await openedHeading()).toBe('登录')
})

test('a chosen language applies at once, and again at the next visit', async () => {
  expect(await openedHeading()).toBe('Sign in')
  for (const [name, locale, heading] of [
    ['简体中文', 'zh-CN', '登录'],
    ['English', 'en', 'Sign in'],
  ] as const) {
    fireEvent.click(screen.getByRole('radio', { name }))
    await screen.findByRole('heading', { level: 1, name: heading })
    expect(document.documentElement.lang).toBe(locale)
    expect(await openedHeading()).toBe(heading)
  }
})

test('a link to an unknown cluster says where the password would go', async () => {
  const { router } = await renderPage(SignInPage, { path: '/sign-in' })
  await act(() => router.navigate({ to: '/sign-in', search: { cluster: 'gone' } }))
  expect((await screen.findByText(/is not set up/)).textContent).toContain('home')
})
