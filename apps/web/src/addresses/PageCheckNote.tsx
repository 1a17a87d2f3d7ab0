import type { GuestRow } from '@steward/contracts'
import { useState } from 'react'
import { api, useIsClusterAdmin, useSubmit } from '../api/index.ts'
import { useClusterId, DialogForm } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { UntrustedText } from '../ui/index.ts'

/** Says when a guest's web page is not checked, and lets an administrator approve its address. */
export function PageCheckNote({ guest: { id, webPage, pageCheck } }: { guest: GuestRow }) {
  const t = useT()
  const isAdmin = useIsClusterAdmin(useClusterId())
  const [shownUrl, setShownUrl] = useState<string | null>(null)
  const state = pageCheck?.state
  if (state !== 'needs-approval' && state !== 'never-reached') return null
  if (state === 'never-reached' || !isAdmin) return <span className="text-ink-3">{t(`webPage:${state}`)}</span>
  return (
    <>
      <span className="text-ink-3">{t('webPage:unchecked')}</span>
      <button type="button" className="link-action tap relative" onClick={() => setShownUrl(webPage)}>
        {t('webPage:approve')}
      </button>
      {shownUrl !== null && <ApprovalDialog vmid={id} url={shownUrl} onClose={() => setShownUrl(null)} />}
    </>
  )
}

function ApprovalDialog({ vmid, url, onClose }: { vmid: string; url: string; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const submit = useSubmit(async () => {
    await api.approveWebPage({ params: { cluster, vmid }, body: { url } })
    onClose()
  })
  return (
    <DialogForm
      onClose={onClose}
      title={t('webPage:approve')}
      lead={t('webPage:approveLead')}
      submit={submit}
      action={t('webPage:approve')}
    >
      <p className="wrap-anywhere">
        <UntrustedText text={url} max={500} mono />
      </p>
    </DialogForm>
  )
}
