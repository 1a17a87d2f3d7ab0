import { useQuery } from '@tanstack/react-query'
import { Outlet, useMatches, useParams, useRouter } from '@tanstack/react-router'
import { lazy, Suspense, useEffect, useState } from 'react'
import {
  loadOfflineCache,
  markUnsavedInput,
  apiQuery,
  toApiError,
  useLiveStream,
  useSession,
  useSignInRequest,
} from '../api/index.ts'
import { ClusterContext, currentCluster } from '../cluster/index.ts'
import { useT, withPageStrings } from '../messages/index.ts'
import { loadPalette, Palette } from '../palette/index.ts'
import { RunHost } from '../runs/index.ts'
import { useMediaQuery } from '../ui/index.ts'
import { Banners } from './Banners.tsx'
import { BottomNavigation } from './BottomNavigation.tsx'
import { DemoControls, DemoLine } from './DemoControls.tsx'
import { pagePaddingClass } from './PageErrorBoundary.tsx'
import { PullToRefresh } from './PullToRefresh.tsx'
import { Sidebar } from './Sidebar.tsx'
import { FormDialogHost } from './FormDialogHost.tsx'

const loadSignInDialog = withPageStrings(async () => ({
  default: (await import('../pages/sign-in/index.ts')).SignInDialog,
}))
const SignInDialog = lazy(loadSignInDialog)

/**
 * Preloads the sign-in dialog once the user types: a page with input outlasts an update, which removes this release's
 * files.
 */
function followInput(): () => void {
  const stop = new AbortController()
  const options = { capture: true, signal: stop.signal }
  addEventListener('input', markUnsavedInput, options)
  addEventListener('input', () => void loadSignInDialog().catch(() => undefined), { ...options, once: true })
  return () => stop.abort()
}

const maxOpened = [
  '/inside/c/$cluster/guests/$vmid/{-$tab}',
  '/inside/c/$cluster/guests',
  '/inside/c/$cluster/nodes/$node/{-$tab}',
] as const

/** The pages that are opened most are loaded at the first sign of a user. A finger cannot point at a link in advance. */
function usePreloadedPages(): void {
  const router = useRouter()
  useEffect(() => {
    const stop = new AbortController()
    const preload = () => {
      stop.abort()
      for (const id of maxOpened)
        void Promise.resolve(router.loadRouteChunk(router.routesById[id])).catch(() => undefined)
    }
    for (const type of ['pointermove', 'touchstart', 'keydown'])
      addEventListener(type, preload, { signal: stop.signal, passive: true })
    return () => stop.abort()
  }, [router])
}

export function Shell() {
  usePreloadedPages()
  const t = useT()
  const session = useSession()
  const params = useParams({ strict: false })
  // From the matches: the address changes before the next page is shown.
  const isSettings = useMatches({ select: (matches) => /^\/(settings|about)/.test(matches.at(-1)?.fullPath ?? '') })
  const demo = session?.demo
  const hasRail = useMediaQuery('(width >= 73.8125rem)')
  const known = session?.clusters ?? []
  const requested = 'cluster' in params ? params.cluster : undefined
  const cluster = known.find(({ id }) => id === requested)?.id ?? currentCluster(known)
  const [finding, setFinding] = useState(false)
  const user = session?.session?.user ?? null
  const [firstUser] = useState(user)
  const { error } = useQuery({ ...apiQuery('readCluster', { params: { cluster: cluster ?? '' } }), enabled: false })
  // The stream would be refused too, and be opened again every few seconds.
  useEffect(followInput, [])
  useLiveStream(cluster, error && toApiError(error).code === 'signed-out' ? null : user)
  useEffect(() => {
    // Another tab has signed in as another user, who may not see this page's data.
    if (user !== null && firstUser !== null && user !== firstUser) location.reload()
  }, [user, firstUser])
  useEffect(() => void loadOfflineCache().then(({ startOfflineCache: keep }) => keep()), [])
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Control' || event.key === 'Meta') void loadPalette()
      if (event.key.toLowerCase() !== 'k' || !(event.metaKey || event.ctrlKey)) return
      event.preventDefault()
      setFinding(true)
    }
    document.addEventListener('keydown', onKey)
    // Preload the palette so that no keystroke is lost when it opens, but not while the first page is loading.
    const early = setTimeout(() => void loadPalette(), 10_000)
    return () => {
      clearTimeout(early)
      document.removeEventListener('keydown', onKey)
    }
  }, [])
  const [isAsked, closeSignIn] = useSignInRequest()
  // The page keeps its input, but the next user of this browser must not see it.
  const isCovered = session !== undefined && (user === null || (firstUser !== null && user !== firstUser))
  useEffect(() => {
    if (isCovered) void loadOfflineCache().then(({ clearOfflineCache: forget }) => forget())
  }, [isCovered])
  return (
    <ClusterContext value={cluster}>
      <div className={isCovered ? 'hidden' : 'contents'}>
        <a
          className="fixed top-2 left-2 z-30 rounded-md bg-sheet px-4 py-2.5 shadow-pop not-focus:sr-only"
          href="#content"
        >
          {t('shell:skip')}
        </a>
        <PullToRefresh />
        <div className="lg:grid lg:grid-cols-[var(--spacing-rail)_minmax(0,1fr)]">
          <Sidebar cluster={cluster} onSearch={() => setFinding(true)} />
          <div>
            {demo && (hasRail ? <DemoControls demo={demo} /> : <DemoLine demo={demo} />)}
            <Banners cluster={cluster} />
            <main className={pagePaddingClass} id="content" tabIndex={-1} data-side-labels={isSettings || undefined}>
              <Outlet />
            </main>
          </div>
        </div>
        <BottomNavigation cluster={cluster} onSearch={() => setFinding(true)} demo={hasRail ? null : (demo ?? null)} />
        <RunHost />
        <FormDialogHost />
        {finding && cluster !== null && (
          <Suspense fallback={null}>
            <Palette onClose={() => setFinding(false)} />
          </Suspense>
        )}
      </div>
      {(isAsked || isCovered) && (
        <Suspense fallback={null}>
          <SignInDialog cluster={cluster ?? ''} user={firstUser} hasEnded={isCovered} onClose={closeSignIn} />
        </Suspense>
      )}
    </ClusterContext>
  )
}
