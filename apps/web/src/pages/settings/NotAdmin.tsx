import { useSession } from '../../api/index.ts'
import { SignInLink } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Forbidden } from '../../ui/index.ts'

/**
 * Why settings cannot be changed. A session without its sign-in has unknown permissions, so `reason` would be a guess.
 */
export function NotAdmin({ reason }: { reason: string }) {
  const t = useT()
  const mode = useSession()?.session?.mode
  if (mode !== 'known') return <Forbidden>{mode === 'terminal' ? t('settings:terminalOnly') : reason}</Forbidden>
  return (
    <p className="pb-4 text-sm">
      <SignInLink>{t('settings:signInToChange')}</SignInLink>
    </p>
  )
}
