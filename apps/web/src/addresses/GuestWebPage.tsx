import type { GuestRow } from '@steward/contracts'
import { lazy, Suspense, useState } from 'react'
import { useSession } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { useOfferedRunbooks } from '../runs/index.ts'
import { cx, IconButton } from '../ui/index.ts'
import { GuestWebLink, linkHostOf } from './GuestWebLink.tsx'
import { PageCheckNote } from './PageCheckNote.tsx'

const WebPageDialog = lazy(async () => ({ default: (await import('./WebPageDialog.tsx')).WebPageDialog }))

/**
 * A guest's web page in its header. A suggested URL is not a link: a dialog shows it in full before it is confirmed.
 */
export function GuestWebPage({ guest }: { guest: GuestRow }) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const mayEdit = useOfferedRunbooks().has('guest-web-page') && isSignedIn && !guest.template
  const { webPage, proposedWebPage } = guest
  if (!mayEdit && webPage === null) return <span className="text-ink-3">–</span>
  const open = () => setOpen(true)
  return (
    <span className={cx('inline-flex max-w-full items-center gap-x-1.5', webPage !== null && 'flex-wrap')}>
      {webPage !== null ? (
        <>
          <GuestWebLink guest={guest} variant="accent" />
          {mayEdit && <IconButton size="small" icon="pencil" label={t('webPage:edit')} onClick={open} />}
          <PageCheckNote guest={guest} />
        </>
      ) : (
        <>
          {proposedWebPage !== null && (
            <span className="truncate text-ink-3" title={t('webPage:proposed')}>
              {linkHostOf(proposedWebPage)}
            </span>
          )}
          <button type="button" className="link-action tap relative" onClick={open}>
            {t(proposedWebPage === null ? 'webPage:add' : 'webPage:confirm')}
          </button>
        </>
      )}
      {isOpen && (
        <Suspense>
          <WebPageDialog guest={guest} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </span>
  )
}
