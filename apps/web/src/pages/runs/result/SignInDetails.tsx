import { propertiesOf, textPropertiesOf, type RunReply } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import { absoluteUrlOf, api, usePublicUrl, useSubmit } from '../../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { CopyButton, KeyValues, UntrustedText } from '../../../ui/index.ts'

type Input = { user?: string; userid?: string; id?: string; tokenid?: string; password?: unknown }

/** The server hands a secret out once, so it stays out of the query cache, which would ask again. */
function useNewSecret(cluster: string, run: number) {
  const [secret, setSecret] = useState<string | null>()
  const request = useSubmit(async () =>
    setSecret((await api.takeNewSecret({ params: { cluster, run: String(run) } })).secret),
  )
  const wasAsked = useRef(false)
  useEffect(() => {
    if (!wasAsked.current) request.run()
    wasAsked.current = true
  }, [request])
  return { secret, request }
}

/** What a person or program needs to sign in. */
export function SignInDetails({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const address = usePublicUrl()
  const { secret, request } = useNewSecret(cluster, run.id)
  if (request.error || secret === undefined)
    return <QueryBoundary query={{ data: secret, error: request.error, refetch: request.run }} />
  const {
    user,
    userid = user ?? '',
    tokenid,
    id: token = tokenid && `${userid}!${tokenid}`,
    password,
  }: Input = { ...textPropertiesOf(run.input), password: propertiesOf(run.input).password }
  const details: { label: string; text: string }[] = token
    ? [{ label: t('users:token'), text: token }]
    : [
        { label: t('users:address'), text: address ?? absoluteUrlOf('') },
        { label: t('users:user'), text: userid },
      ]
  if (secret !== null) details.push({ label: t(token ? 'users:secret' : 'users:password'), text: secret })
  const note = secret !== null ? 'once' : token ? 'secretGone' : password ? 'passwordGone' : null
  const rows = details.map(({ label, text }) => ({
    label,
    value: (
      <span className="flex items-center justify-between gap-2 *:[button]:-my-1">
        <UntrustedText text={text} max={300} mono />
        {token && <CopyButton text={text} short />}
      </span>
    ),
  }))
  return (
    <section aria-label={t('users:details')} className="grid max-w-160 grid-cols-1 gap-2 pt-2 pb-6 text-sm">
      <h2 className="font-semibold">{t('users:details')}</h2>
      <KeyValues rows={rows} />
      {note && <p className="font-medium">{t(`users:${note}`)}</p>}
      {!token && address === null && <p className="text-ink-2">{t('users:localOnly')}</p>}
      <p className="flex items-center gap-4">
        <CopyButton text={details.map(({ label, text }) => `${label}: ${text}`).join('\n')} />
        <Link {...paths.cluster(cluster, 'users')} className="link-action tap">
          {t('users:showUsers')}
        </Link>
      </p>
    </section>
  )
}
