import { type ApiError, useSession } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { PveErrorNotice, Forbidden } from '../ui/index.ts'
import { formatApiError } from './error-message.ts'
import { SignInLink } from './SignInLink.tsx'
import { SlowCallsPausedNotice } from './SlowCallsPausedNotice.tsx'

/** Shows an API error in the user's language, with PVE's own message and the call. */
export function ErrorNotice({ error, onAgain }: { error: ApiError; onAgain?: () => void }) {
  const t = useT()
  const mode = useSession()?.session?.mode
  const said = formatApiError(error, t)
  // The banner gives the reason. A section that has nothing but this line is hidden.
  if (error.code === 'signed-out' && (mode === 'known' || mode === 'terminal'))
    return (
      <p className="text-sm" data-signed-out>
        <SignInLink>{t('shell:signInToSee')}</SignInLink>
      </p>
    )
  const resting = error.body?.node
  if (resting !== undefined && onAgain) return <SlowCallsPausedNotice node={resting} onAgain={onAgain} />
  if (error.code === 'forbidden' || error.code === 'pve-refused') return <Forbidden>{said}</Forbidden>
  const call = error.body?.pve ? `${error.body.pve.status ?? ''} · ${error.body.pve.path}` : error.call
  return (
    <PveErrorNotice call={call} said={error.body?.pve?.message ?? null} {...(onAgain ? { onAgain } : {})}>
      {said}
    </PveErrorNotice>
  )
}
