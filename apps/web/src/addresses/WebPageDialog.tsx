import type { GuestRow } from '@steward/contracts'
import { useState } from 'react'
import { useSubmit } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { confirmRun, followRun, startIfHarmless } from '../runs/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import { WebPageForm } from './WebPageForm.tsx'

/** Adds, confirms, changes or removes the link to a guest's web page. */
export function WebPageDialog({ guest, onClose }: { guest: GuestRow; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const [proposal] = useState(guest.proposedWebPage)
  const title = t('webPage:title', { name: sanitizeInlineName(guest.name ?? guest.id, 63) })
  const submit = useSubmit(async (url: string | null) => {
    const runRequest = { runbook: 'guest-web-page', input: { vmid: guest.vmid, url } } as const
    const id = await startIfHarmless(cluster, runRequest)
    onClose()
    if (id === null) confirmRun(cluster, runRequest, title)
    else followRun(cluster, id)
  })
  return (
    <WebPageForm
      title={title}
      lead={proposal === null ? undefined : t('webPage:proposed')}
      confirmed={guest.webPage}
      proposals={proposal === null ? [] : [proposal]}
      hint={t('webPage:hint')}
      placeholder={guest.address && !guest.address.text.includes(':') ? `http://${guest.address.text}` : 'https://'}
      submit={submit}
      onClose={onClose}
    />
  )
}
