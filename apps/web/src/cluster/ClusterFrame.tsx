import type { ReactNode } from 'react'
import { type ApiError, useNow, useSession } from '../api/index.ts'
import { formatAge, formatClock } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { PveErrorNotice, Forbidden, Icon, Loading } from '../ui/index.ts'
import { formatApiError } from './error-message.ts'
import { SignInLink } from './SignInLink.tsx'
import { SlowCallsPausedNotice } from './SlowCallsPausedNotice.tsx'

/** Shows an API error in the user's language, with PVE's own message and the call. */
export function ErrorNotice({ error, onAgain }: { error: ApiError; onAgain?: () => void }) {
  const t = useT()
  const mode = useSession()?.session?.mode
  const said = formatApiError(error, t)
  // The banner gives the reason. A section that has nothing but this line is hidden.
  if (error.code === 'signed-out' && (mode === 'known' || mode === 'terminal'))
    return (
      <p className="text-sm" data-signed-out>
        <SignInLink>{t('shell:signInToSee')}</SignInLink>
      </p>
    )
  const resting = error.body?.node
  if (resting !== undefined && onAgain) return <SlowCallsPausedNotice node={resting} onAgain={onAgain} />
  if (error.code === 'forbidden' || error.code === 'pve-refused') return <Forbidden>{said}</Forbidden>
  const call = error.body?.pve ? `${error.body.pve.status ?? ''} · ${error.body.pve.path}` : error.call
  return (
    <PveErrorNotice call={call} said={error.body?.pve?.message ?? null} {...(onAgain ? { onAgain } : {})}>
      {said}
    </PveErrorNotice>
  )
}

/** The last values, dimmed, with their age. */
export function StaleNote({ readAt }: { readAt: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <p className="inline-flex items-center gap-1.75 align-middle text-sm whitespace-normal text-ink-2">
      <Icon name="clock" size={14} />
      <span>{t('staleSince', { time: formatClock(readAt), age: formatAge(now - readAt, locale) })}</span>
    </p>
  )
}

type Shown = {
  isLoading: boolean
  isStale?: boolean
  readAt?: number | null
  error: ApiError | null
  again: () => void
}

/** Renders the loading, error and stale states of a cluster list, and the children once there is data. */
export function ClusterFrame({ source, children }: { source: Shown; children: ReactNode }) {
  if (source.error) return <ErrorNotice error={source.error} onAgain={source.again} />
  if (source.isLoading) return <Loading />
  if (!source.isStale || !source.readAt) return children
  return (
    <>
      <StaleNote readAt={source.readAt} />
      <div className="text-ink-3">{children}</div>
    </>
  )
}
