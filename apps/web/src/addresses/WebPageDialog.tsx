import type { GuestRow } from '@steward/contracts'
import { normalizeWebPageUrl } from '@steward/pve-format'
import { type SyntheticEvent, useState } from 'react'
import { useSubmit } from '../api/index.ts'
import { FormError, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { confirmRun, followRun, startIfHarmless } from '../runs/index.ts'
import { Button, Dialog, sanitizeInlineName, TextField } from '../ui/index.ts'

/** Users type `nas.local:5000`, as in a browser's address bar. */
const withScheme = (typed: string): string =>
  /^[a-z][a-z\d+.-]*:(?!\d+(\/|$))/i.test(typed) ? typed : `http://${typed}`

/** Adds, confirms, changes or removes the link to a guest's web page. */
export function WebPageDialog({ guest, onClose }: { guest: GuestRow; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const [proposal] = useState(guest.proposedWebPage)
  const [typed, setTyped] = useState(guest.webPage ?? proposal ?? '')
  const [isInvalid, setInvalid] = useState(false)
  const title = t('webPage:title', { name: sanitizeInlineName(guest.name ?? guest.id, 63) })
  const submit = useSubmit(async (url: string | null) => {
    const runRequest = { runbook: 'guest-web-page', input: { vmid: guest.vmid, url } } as const
    const id = await startIfHarmless(cluster, runRequest)
    onClose()
    if (id === null) confirmRun(cluster, runRequest, title)
    else followRun(cluster, id)
  })
  const save = (event: SyntheticEvent) => {
    event.preventDefault()
    const url = normalizeWebPageUrl(withScheme(typed.trim()))
    setInvalid(url === null)
    if (url !== null) submit.run(url)
  }
  return (
    <Dialog open onClose={onClose} title={title} lead={proposal === null ? undefined : t('webPage:proposed')}>
      <form className="grid gap-4" onSubmit={save}>
        <TextField
          ascii
          label={t('webPage:address')}
          hint={t('webPage:hint')}
          error={isInvalid ? t('webPage:invalid') : null}
          inputMode="url"
          autoCapitalize="none"
          spellCheck={false}
          placeholder={guest.address && !guest.address.text.includes(':') ? `http://${guest.address.text}` : 'https://'}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        <FormError error={submit.error} />
        <div className="flex flex-wrap gap-2">
          <Button type="submit" variant="primary" busy={submit.busy}>
            {t(typed === proposal ? 'webPage:confirm' : 'save')}
          </Button>
          <Button onClick={onClose}>{t('cancel')}</Button>
          {guest.webPage !== null && (
            <span className="ms-auto">
              <Button variant="quiet" onClick={() => !submit.busy && submit.run(null)}>
                {t('webPage:remove')}
              </Button>
            </span>
          )}
        </div>
      </form>
    </Dialog>
  )
}
