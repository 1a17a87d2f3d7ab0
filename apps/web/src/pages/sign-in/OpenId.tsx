import { openIdReturnPath } from '@steward/contracts'
import { useEffect, useRef, useState } from 'react'
import { api, absoluteUrlOf, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { AddressLine, Button, Notice } from '../../ui/index.ts'
import { useRealms } from './use-realms.ts'

/** Set while the user is at the provider: a return without a response means that the provider refused. */
const awayMark = 'steward-openid'

type ButtonsProps = { cluster: string; from: string | undefined }

/** A button for each realm whose users sign in at an OpenID provider. */
export function OpenIdButtons({ cluster, from }: ButtonsProps) {
  const t = useT()
  const { openId } = useRealms(cluster)
  const [isBackWithout, setBackWithout] = useState(false)
  const submit = useSubmit(async (realm: string) => {
    const { url } = await api.startOpenId({ body: { cluster, realm, ...(from !== undefined && { from }) } })
    sessionStorage.setItem(awayMark, realm)
    location.assign(url)
  })
  useEffect(() => {
    const checkReturn = () => {
      setBackWithout(sessionStorage.getItem(awayMark) !== null)
      sessionStorage.removeItem(awayMark)
    }
    checkReturn()
    // Check again when the page is restored from the back/forward cache.
    addEventListener('pageshow', checkReturn)
    return () => removeEventListener('pageshow', checkReturn)
  }, [])
  if (openId.length === 0) return null
  return (
    <div className="grid content-start gap-4 pt-6 max-w-120">
      <div className="flex flex-wrap items-center gap-2">
        {openId.map(({ realm, comment }) => (
          <Button key={realm} busy={submit.busy} onClick={() => submit.run(realm)}>
            {t('session:openIdWith', { name: comment ?? realm })}
          </Button>
        ))}
      </div>
      <FormError error={submit.error} />
      {isBackWithout && <Notice tone="warn">{t('session:openIdNoAnswer')}</Notice>}
      {isBackWithout && <OpenIdAddress />}
    </div>
  )
}

/** The address that has to be allowed at the provider. */
export function OpenIdAddress() {
  const t = useT()
  return (
    <div>
      <p className="text-sm text-ink-2">{t('session:openIdAddress')}</p>
      <AddressLine address={absoluteUrlOf(openIdReturnPath)} />
    </div>
  )
}

type ReturnProps = { answer: string; onDone: (reply: { cluster: string; from: string | null }) => Promise<void> }

/** Passes on the provider's response, which is in the address of this page. */
export function OpenIdReturn({ answer, onDone }: ReturnProps) {
  const t = useT()
  const sent = useRef('')
  const submit = useSubmit(async () => {
    sessionStorage.removeItem(awayMark)
    await onDone(await api.finishOpenId({ body: { answer } }))
  })
  useEffect(() => {
    // The provider's response can be used only once.
    if (sent.current === answer) return
    sent.current = answer
    submit.run()
  })
  if (!submit.error)
    return (
      <p className="text-sm text-ink-2" role="status">
        {t('session:openIdReturning')}
      </p>
    )
  return (
    <div className="grid content-start gap-4 pb-6 max-w-120">
      <FormError error={submit.error} />
      {submit.error.code === 'openid-denied' && <OpenIdAddress />}
    </div>
  )
}
