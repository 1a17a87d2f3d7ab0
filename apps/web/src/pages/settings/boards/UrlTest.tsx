import type { TileSubject, UrlTestReply } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, cleanText, StatusLabel, UntrustedText } from '../../../ui/index.ts'

export type Address = { url: string; pageOf?: { cluster: string; vmid: string } | undefined }

/** Tests a web address before a tile watches it. One in the local network needs the user's confirmation. */
export function useUrlTest<Tested extends Address>(onAdd: (subject: TileSubject, address: Tested) => void) {
  const [found, setFound] = useState<{ reply: UrlTestReply; address: Tested; isOpened: boolean } | null>(null)
  const add = (address: Tested, isOpened: boolean) => {
    const { url: id, pageOf } = address
    onAdd({ cluster: '', kind: 'url', id, isOpened, ...(pageOf && { pageOf }) }, address)
    setFound(null)
  }
  const submit = useSubmit(async (address: Tested, isOpened: boolean) => {
    const reply = await api.tryUrl({ body: { url: address.url, isOpened } })
    if (reply.result === 'answers') add(address, isOpened)
    else setFound({ reply, address, isOpened })
  })
  return {
    busy: submit.busy,
    start: (address: Tested) => submit.run(address, false),
    forget: () => setFound(null),
    outcome: {
      error: submit.error,
      busy: submit.busy,
      found,
      onAllow: () => found && submit.run(found.address, true),
      onAddAnyway: () => found && add(found.address, found.isOpened),
    },
  }
}

/** Why an address was not added at once, and the way to add it. */
export function UrlTestOutcome({ error, busy, found, onAllow, onAddAnyway }: ReturnType<typeof useUrlTest>['outcome']) {
  const t = useT()
  return (
    <>
      <FormError error={error} />
      {found?.reply.result === 'closed' && (
        <div className="grid justify-items-start gap-2 text-sm">
          <p>{t('boards:urlClosed', { url: cleanText(found.address.url, 120).plain })}</p>
          <Button busy={busy} onClick={onAllow}>
            {t('boards:urlOpen')}
          </Button>
        </div>
      )}
      {found?.reply.result === 'silent' && (
        <div className="grid justify-items-start gap-2 text-sm">
          <StatusLabel mark="warn" tone="warn">
            {t('boards:urlSilent')} <UntrustedText text={found.reply.told} max={120} mono />
          </StatusLabel>
          <Button onClick={onAddAnyway}>{t('boards:urlAnyway')}</Button>
        </div>
      )}
    </>
  )
}
