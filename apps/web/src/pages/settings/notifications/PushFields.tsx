import { useState } from 'react'
import { apiQuery, queryClient, useSession, useSubmit } from '../../../api/index.ts'
import { FormError } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, StatusLabel } from '../../../ui/index.ts'
import { type PushRefusal, subscribeToPush, type PushSubscriptionKeys, pushUnavailableReason } from './push.ts'

type Props = {
  isKept: boolean
  /** The browser has revoked the subscription. */
  isExpired: boolean
  onAllowed: (subscription: PushSubscriptionKeys, device: string) => void
}

/** The fields of a web push target. The browser's subscription supplies the values, so nothing is typed. */
export function PushFields({ isKept, isExpired, onAllowed }: Props) {
  const t = useT()
  const user = useSession()?.session?.user ?? ''
  const [refusal, setRefusal] = useState<PushRefusal | null>(pushUnavailableReason)
  const [isAllowed, setAllowed] = useState(false)
  const allow = useSubmit(async () => {
    const { publicKey } = await queryClient.fetchQuery(apiQuery('readPushKey'))
    const made = await subscribeToPush(publicKey)
    setRefusal(typeof made === 'string' ? made : null)
    if (typeof made === 'string') return
    setAllowed(true)
    onAllowed(made, [user, deviceWord()].filter(Boolean).join(', '))
  })
  const hasEnded = isExpired && !isAllowed
  const said = hasEnded
    ? null
    : isAllowed
      ? t('notifications:pushAllowed')
      : isKept
        ? t('notifications:pushKept')
        : null
  return (
    <div className="grid justify-items-start gap-2">
      <p className="text-sm text-ink-2">{t('notifications:pushWhy')}</p>
      {refusal !== null && (
        <StatusLabel mark="warn" wrap>
          {t(`notifications:pushNot-${refusal}`)}
        </StatusLabel>
      )}
      {hasEnded && (
        <StatusLabel mark="warn" wrap>
          {t('notifications:pushExpired')}
        </StatusLabel>
      )}
      {said !== null && <StatusLabel mark="ok">{said}</StatusLabel>}
      {refusal !== 'insecure' && refusal !== 'missing' && !isAllowed && (
        <Button busy={allow.busy} onClick={() => allow.run()}>
          {t('notifications:pushAllow')}
        </Button>
      )}
      <FormError error={allow.error} />
    </div>
  )
}

/** "Android", "iPhone", "Windows": enough to distinguish one's own devices. */
const deviceWord = () =>
  /iPhone|iPad|Android|Windows|Macintosh|CrOS|Linux/.exec(navigator.userAgent)?.[0].replace('Macintosh', 'Mac') ?? ''
