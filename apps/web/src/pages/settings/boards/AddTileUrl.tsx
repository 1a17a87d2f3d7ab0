import type { TileSubject, UrlTestReply } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, cleanText, UntrustedText, StatusLabel, TextField } from '../../../ui/index.ts'

type Address = { url: string; pageOf?: { cluster: string; vmid: string } | undefined }
/** `pages`: the confirmed web pages of the tile's guests. */
type Props = { pages: readonly Address[]; onAdd: (subject: TileSubject) => void }

/** Tests a web address first. Addresses in the local network need the user's confirmation, for each one. */
export function AddTileUrl({ pages, onAdd }: Props) {
  const t = useT()
  const [typed, setTyped] = useState('')
  const [found, setFound] = useState<(UrlTestReply & Address & { isOpened: boolean }) | null>(null)
  const submit = useSubmit(async ({ url, pageOf }: Address, isOpened: boolean) => {
    const reply = await api.tryUrl({ body: { url, isOpened } })
    if (reply.result !== 'answers') return setFound({ ...reply, url, pageOf, isOpened })
    add({ url, pageOf }, isOpened)
  })
  const add = ({ url: id, pageOf }: Address, isOpened: boolean) => {
    onAdd({ cluster: '', kind: 'url', id, isOpened, ...(pageOf && { pageOf }) })
    setTyped('')
    setFound(null)
  }
  // Users type "192.168.1.20:8096".
  const url = /^https?:\/\//.test(typed.trim()) ? typed.trim() : `http://${typed.trim()}`
  return (
    <div className="grid gap-2">
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-2">
        <TextField
          ascii
          label={t('boards:url')}
          mono
          inputMode="url"
          placeholder="https://films.example.org"
          maxLength={480}
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value)
            setFound(null)
          }}
        />
        <Button busy={submit.busy} onClick={() => typed.trim() && submit.run({ url }, false)}>
          {t('boards:urlAdd')}
        </Button>
      </div>
      {pages.map((page) => (
        <div key={page.url}>
          <Button variant="quiet" icon="plus" wrap onClick={() => submit.run(page, false)}>
            {t('boards:urlOfGuest', { url: cleanText(page.url, 120).plain })}
          </Button>
        </div>
      ))}
      <FormError error={submit.error} />
      {found?.result === 'closed' && (
        <div className="grid justify-items-start gap-2 text-sm">
          <p>{t('boards:urlClosed', { url: cleanText(found.url, 120).plain })}</p>
          <Button busy={submit.busy} onClick={() => submit.run(found, true)}>
            {t('boards:urlOpen')}
          </Button>
        </div>
      )}
      {found?.result === 'silent' && (
        <div className="grid justify-items-start gap-2 text-sm">
          <StatusLabel mark="warn" tone="warn">
            {t('boards:urlSilent')} <UntrustedText text={found.told} max={120} mono />
          </StatusLabel>
          <Button onClick={() => add(found, found.isOpened)}>{t('boards:urlAnyway')}</Button>
        </div>
      )}
    </div>
  )
}
