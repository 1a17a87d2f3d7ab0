import { type ErrorComponentProps } from '@tanstack/react-router'
import { ApiError } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { ButtonLink, PveErrorNotice, PageHead } from '../ui/index.ts'

/** The margins of a page, also for errors that keep the app's frame from being drawn. */
export const pagePaddingClass = 'mx-auto max-w-368 px-gutter pt-8 pb-6 focus:shadow-none max-sm:pt-3.5 in-[main]:p-0'

/** The error boundary of a page, so that one broken page does not take down the navigation and the other pages. */
export function PageErrorBoundary({ error, reset }: ErrorComponentProps) {
  const t = useT()
  const away = error instanceof ApiError && error.code === 'steward-away'
  return (
    <div className={pagePaddingClass}>
      <PageHead title={away ? t('serverAway') : t('pageBroken')} />
      <PveErrorNotice
        title={away ? t('serverAway') : t('pageBroken')}
        said={away ? null : error instanceof ApiError ? `${error.call}: ${error.message}` : String(error)}
        onAgain={() => {
          reset()
          // A chunk of an older build is gone for good; only a fresh page finds the new ones.
          location.reload()
        }}
      >
        {away ? t('serverAwayTail') : t('pageBrokenTail')}
      </PveErrorNotice>
    </div>
  )
}

/** Shown when another tab has switched the demo to another scenario, and so to another cluster. */
export function DemoChangedNotice() {
  const t = useT()
  return (
    <div className={pagePaddingClass}>
      <PageHead title={t('demoChanged')} />
      <ButtonLink to="/">{t('toOverview')}</ButtonLink>
    </div>
  )
}

export function NotFoundPage() {
  const t = useT()
  return (
    <div className={pagePaddingClass}>
      <PageHead title={t('pageMissing')} lead={t('pageMissingTail')} />
      <ButtonLink to="/">{t('toOverview')}</ButtonLink>
    </div>
  )
}
