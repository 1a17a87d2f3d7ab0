import { useQuery } from '@tanstack/react-query'
import { api, invalidate, apiQuery, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { Button, UntrustedText } from '../../ui/index.ts'

/** Other sessions of this account, each of which can be ended here. */
export function OwnSessions() {
  const { t, locale } = useLocale()
  const { data } = useQuery(apiQuery('listSessions'))
  const submit = useSubmit(async (id: string) => {
    await api.endSession({ body: { id } })
    await invalidate('listSessions', 'readSession')
  })
  const others = data?.filter(({ current }) => !current) ?? []
  if (others.length === 0) return null
  return (
    <>
      <ul className="grid content-start gap-4" aria-label={t('settings:sessionOthers')}>
        {others.map(({ id, device, address, lastSeenAt, run }) => (
          <li key={id} className="flex flex-wrap items-center gap-2">
            <span>
              {run !== null ? (
                t('settings:sessionRun', { id: run })
              ) : device === null ? (
                t('settings:deviceUnknown')
              ) : (
                <UntrustedText text={device} max={60} />
              )}
              {address !== null && (
                <>
                  {' · '}
                  <UntrustedText text={address} max={60} mono />
                </>
              )}
              {' · '}
              {t('settings:sessionSeen', { time: formatDateTime(lastSeenAt, locale) })}
            </span>
            <Button busy={submit.busy} onClick={() => submit.run(id)}>
              {t('settings:signOutThere')}
            </Button>
          </li>
        ))}
      </ul>
      <FormError error={submit.error} />
    </>
  )
}
