import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, createRootRoute, createRoute, createRouter, RouterProvider } from '@tanstack/react-router'
import { act, cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { apiQuery, queryClient } from '../../api/index.ts'
import { ClusterContext } from '../../cluster/index.ts'
import { loadRunStrings, loadStartupStrings, LocaleProvider } from '../../messages/index.ts'
import { RunPage } from './RunPage.tsx'

afterEach(() => {
  cleanup()
  // All web tests share the query client.
  queryClient.clear()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

test('the page of a run stops asking when it needs a sign-in', async () => {
  await loadRunStrings('en')
  const t = await loadStartupStrings('en')
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const calls: string[] = []
  vi.stubGlobal('fetch', async (path: string) => {
    calls.push(path)
    return Response.json({ code: 'signed-out', requestId: '1', message: '' }, { status: 401 })
  })
  queryClient.setQueryData(apiQuery('readSession').queryKey, { session: { mode: 'known', ownGuests: [] } } as never)
  const root = createRootRoute()
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path: '$run', component: RunPage })])
  const router = createRouter({ routeTree, history: createMemoryHistory({ initialEntries: ['/7'] }) })
  render(
    <LocaleProvider first={{ locale: 'en', t }}>
      <QueryClientProvider client={queryClient}>
        <ClusterContext value="home">
          <RouterProvider router={router} />
        </ClusterContext>
      </QueryClientProvider>
    </LocaleProvider>,
  )
  await screen.findByRole('link', { name: 'Sign in to see this' })
  await act(() => vi.advanceTimersByTimeAsync(60_000))
  expect(calls.filter((path) => path.endsWith('/runs/7'))).toHaveLength(1)
})
