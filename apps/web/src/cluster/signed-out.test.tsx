import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router'
import { act, cleanup, render, screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, expect, test, vi } from 'vitest'
import { ApiError, apiQuery, queryClient, useLiveStream, useSession } from '../api/index.ts'
import { loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { ErrorNotice } from './ErrorNotice.tsx'
import { FormError } from './FormError.tsx'

afterEach(() => {
  cleanup()
  // All web tests share the query client.
  queryClient.clear()
  vi.unstubAllGlobals()
})

const page = '/c/home/runs/ask?runbook=guest-clones'
const signedOut = new ApiError('signed-out', 'GET /x')

async function show(mode: string, component: () => ReactNode) {
  // Steward has restarted.
  vi.stubGlobal('fetch', async () => Response.json({ session: { mode: 'known' } }))
  queryClient.setQueryData(apiQuery('readSession').queryKey, { session: { mode } } as never)
  const history = createMemoryHistory({ initialEntries: [page] })
  const router = createRouter({ routeTree: createRootRoute({ component }), history })
  render(
    <LocaleProvider first={{ locale: 'en', t: await loadStartupStrings('en') }}>
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </LocaleProvider>,
  )
}

async function targetOf(name: string) {
  const { pathname, searchParams } = new URL((await screen.findByRole<HTMLAnchorElement>('link', { name })).href)
  return [pathname, searchParams.get('from')]
}

test('after a restart of Steward, a section that needs a sign-in links to it instead of showing an error', async () => {
  await show('known', () => <ErrorNotice error={signedOut} />)
  expect(await targetOf('Sign in to see this')).toEqual(['/sign-in', page])
  expect(screen.queryByText(/Sign in again/)).toBeNull()
  cleanup()
  await show('signed-in', () => <ErrorNotice error={signedOut} />)
  expect(await screen.findByText(/Sign in again/)).not.toBeNull()
})

test('a form that needs a sign-in links to it', async () => {
  await show('known', () => <FormError error={signedOut} />)
  expect(await targetOf('Sign in')).toEqual(['/sign-in', page])
})

function Mode() {
  useLiveStream('home', 'root@pam')
  return <p>{useSession()?.session?.mode}</p>
}

test('the session is read again when the live stream reopens', async () => {
  const stream = Object.assign(new EventTarget(), { close() {} })
  vi.stubGlobal('EventSource', function EventSource() {
    return stream
  })
  const data = JSON.stringify({ type: 'hello', build: 'one', now: Date.now() / 1000, readAt: null, versions: {} })
  const greet = () => act(() => void stream.dispatchEvent(new MessageEvent('message', { data })))
  await show('signed-in', Mode)
  await screen.findByText('signed-in')
  greet()
  greet()
  expect(await screen.findByText('known')).not.toBeNull()
})
