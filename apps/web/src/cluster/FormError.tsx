import { type ApiError, useHasReconnected } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { StatusIcon, UntrustedText } from '../ui/index.ts'
import { formatApiError } from './error-message.ts'
import { SignInLink } from './SignInLink.tsx'

/** Shows inline why a form was rejected, with PVE's own message if there is one. */
export function FormError({ error }: { error: ApiError | null }) {
  const t = useT()
  const isBack = useHasReconnected(error?.code === 'steward-away')
  if (!error) return null
  if (isBack) return <p className="text-sm text-ink-2">{t('serverBack')}</p>
  const said = error.body?.pve?.message
  // Every other reason already says what is wrong with the field.
  const isExplained = error.body?.reason && error.body.reason.key !== 'field-invalid'
  const fields = isExplained ? [] : Object.entries(error.body?.fields ?? {})
  return (
    <div className="flex gap-1.75 text-sm leading-[1.45] text-critical *:[svg]:mt-[0.25em]" role="alert">
      <StatusIcon name="critical" />
      <span>
        {formatApiError(error, t)} {(error.code === 'signed-out' || error.code === 'read-only') && <SignInLink />}
        {fields.map(([field, problem]) => (
          <span key={field}>
            {' '}
            <UntrustedText text={`${field}: ${problem}`} mono />
          </span>
        ))}
        {said !== undefined && said !== '' && (
          <>
            {' '}
            <UntrustedText text={said} max={300} mono />
          </>
        )}
      </span>
    </div>
  )
}
