import { Link, useLocation } from '@tanstack/react-router'
import { useEffect, useEffectEvent, useState } from 'react'
import { refreshSession, useSession, useCrossTabSignIn } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Dialog, Notice } from '../../ui/index.ts'
import { PasswordForm } from './PasswordForm.tsx'
import { type Challenge, SecondFactorForm } from './SecondFactorForm.tsx'

type Props = {
  cluster: string
  /** The user whose page is open. */
  user: string | null
  /** Without a session the dialog hides the page, and cannot be closed. */
  hasEnded: boolean
  onClose: () => void
}

/** Signs in again without leaving the page, which keeps everything that was typed. */
export function SignInDialog({ cluster, user, hasEnded, onClose }: Props) {
  const t = useT()
  const state = useSession()
  const from = useLocation({ select: ({ href }) => href })
  const [challenge, setChallenge] = useState<Challenge | null>(null)
  // Without a connection, the form stays as it is.
  const notifyOtherTabs = useCrossTabSignIn(() => void refreshSession().catch(() => undefined))
  const isSignedIn = state?.session?.clusters.includes(cluster) ?? false
  const [wasSignedIn] = useState(isSignedIn)
  const close = useEffectEvent(onClose)
  useEffect(() => {
    if (isSignedIn && !wasSignedIn) close()
  }, [isSignedIn, wasSignedIn])
  const onDone = async () => {
    notifyOtherTabs()
    await refreshSession()
    onClose()
  }
  const at = user?.lastIndexOf('@') ?? -1
  const filled =
    user !== null && at > 0 ? { username: user.slice(0, at), realm: user.slice(at + 1), password: '' } : null
  return (
    <Dialog
      open
      hidesPage={hasEnded}
      onClose={() => !hasEnded && onClose()}
      title={t(challenge ? 'session:secondTitle' : 'session:title')}
      lead={
        challenge
          ? t('session:secondLead', { user: challenge.user })
          : t(hasEnded ? 'session:ended' : 'session:inPlace')
      }
    >
      {state?.replaced && <Notice>{t('session:replaced')}</Notice>}
      {challenge ? (
        <SecondFactorForm challenge={challenge} onDone={onDone} onBack={() => setChallenge(null)} />
      ) : (
        <PasswordForm
          filled={filled}
          clusters={state?.clusters ?? []}
          cluster={cluster}
          from={from}
          onDone={onDone}
          onChallenge={setChallenge}
        />
      )}
      <div className="flex flex-wrap items-center justify-between gap-2">
        <Link {...paths.signIn({ from })} className="link text-sm">
          {t('session:otherWays')}
        </Link>
        {!hasEnded && <Button onClick={onClose}>{t('cancel')}</Button>}
      </div>
    </Dialog>
  )
}
