import { Outlet, useRouter } from '@tanstack/react-router'
import { lazy, Suspense, useEffect, useState } from 'react'
import { useSession } from '../api/index.ts'
import { useT, withPageStrings } from '../messages/index.ts'
import { HatchPattern } from '../ui/index.ts'

const MissingKeyPage = lazy(
  withPageStrings(async () => ({ default: (await import('./MissingKeyPage.tsx')).MissingKeyPage })),
)

export function RootLayout() {
  const missingKey = useSession()?.missingKey
  return (
    <>
      <HatchPattern />
      {missingKey ? (
        <Suspense>
          <MissingKeyPage missing={missingKey} />
        </Suspense>
      ) : (
        <Outlet />
      )}
      <RouteAnnouncer />
    </>
  )
}

/**
 * After a change of page the focus goes to its h1 and the page is announced; not on the first load, where the browser
 * does it, and not when only the search parameters change.
 */
function RouteAnnouncer() {
  const t = useT()
  const router = useRouter()
  const [title, setTitle] = useState('')
  useEffect(() => {
    const announce = () => {
      // The page itself may still be loading its code: its h1 is looked for over a few frames.
      let tries = 0
      const findHeading = () => {
        const heading = document.querySelector('h1')
        if (!heading && tries++ < 60) return void requestAnimationFrame(findHeading)
        // A tab keeps the focus, so that the next one is a single key away.
        const tab = document.activeElement?.closest('[data-tabs] a')
        // A page that needs no loading has already put the focus into its first field.
        const isInField = document.activeElement?.matches('main :is(input, select, textarea)')
        if (!tab && !isInField) heading?.focus({ preventScroll: true })
        setTitle((tab ?? heading)?.textContent ?? '')
      }
      requestAnimationFrame(findHeading)
    }
    return router.subscribe('onResolved', ({ pathChanged, fromLocation }) => {
      if (pathChanged && fromLocation) announce()
    })
  }, [router])
  return (
    <p className="sr-only" aria-live="polite">
      {title && t('shell:pageIs', { title })}
    </p>
  )
}
