import type { ClusterChoice, SessionState } from '@steward/contracts'
import { QueryClientProvider } from '@tanstack/react-query'
import {
  type AnyRouter,
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router'
import { act, cleanup, render } from '@testing-library/react'
import type { ReactNode } from 'react'
import { onTestFinished, vi } from 'vitest'
import { apiQuery, queryClient } from '../api/index.ts'
import { initialLocale, loadStartupStrings, LocaleProvider, withPageStrings } from '../messages/index.ts'

export const clusterChoice = (id: string): ClusterChoice => ({
  id,
  name: id,
  reachable: true,
  reading: 'token',
  news: null,
})

const signedOut: SessionState = {
  now: 1_800_000_000,
  version: '1.0.0',
  setup: 'done',
  session: null,
  clusters: [clusterChoice('home')],
  demo: null,
  otherSessions: 0,
  replaced: false,
}

type Options = {
  /** The page's route. All its parameters are `home`. */
  path: string
  state?: Partial<SessionState>
  /** The bodies of replies, by path and query. A promise gives the whole response. */
  replies?: Readonly<Record<string, unknown>>
}

/** Renders a page in the browser's language, without the shell. A request without a reply stays open. */
export async function renderPage(
  component: () => ReactNode,
  { path, state, replies }: Options,
): Promise<{ router: AnyRouter; requests: string[] }> {
  const session = { ...signedOut, ...state }
  const requests: string[] = []
  vi.stubGlobal('fetch', async (url: string) => {
    requests.push(url)
    const reply = url === '/api/session' ? session : replies?.[url]
    if (reply instanceof Promise) return reply
    return reply === undefined ? new Promise(() => {}) : Response.json(reply)
  })
  onTestFinished(() => {
    cleanup()
    queryClient.clear()
    vi.unstubAllGlobals()
    localStorage.clear()
    document.documentElement.lang = 'en'
  })
  queryClient.setQueryData(apiQuery('readSession').queryKey, session)
  const locale = initialLocale()
  document.documentElement.lang = locale
  const t = await loadStartupStrings(locale)
  await withPageStrings(async () => null)()

  // Pages find their parameters by the route's ID, which begins with `inside` if they need a sign-in.
  const root = createRootRoute({ notFoundComponent: () => null })
  const inside = createRoute({ getParentRoute: () => root, id: 'inside' })
  const page = createRoute({ getParentRoute: () => (session.session ? inside : root), path, component })
  const router = createRouter({
    routeTree: root.addChildren([session.session ? inside.addChildren([page]) : page]),
    history: createMemoryHistory({ initialEntries: [path.replaceAll(/\$\w+/g, 'home')] }),
  })
  await router.load()
  await act(async () =>
    render(
      <LocaleProvider first={{ locale, t }}>
        <QueryClientProvider client={queryClient}>
          <RouterProvider router={router} />
        </QueryClientProvider>
      </LocaleProvider>,
    ),
  )
  return { router, requests }
}
