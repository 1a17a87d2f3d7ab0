import type { ClusterChoice, RecentConnectionChange, Session } from '@steward/contracts'
import { useEffect, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { Form } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { Notice, SelectField } from '../../ui/index.ts'
import { CredentialFields, type Credentials, useTypedUser } from './CredentialFields.tsx'
import { OpenIdButtons } from './OpenId.tsx'
import { proposedUser } from './proposed-user.ts'
import type { Challenge } from './SecondFactorForm.tsx'

type Props = {
  clusters: readonly ClusterChoice[]
  cluster: string
  filled: Credentials | null
  /** The page to open after signing in. */
  from: string | undefined
  onDone: (session: Session) => Promise<void>
  onChallenge: (challenge: Challenge) => void
}

export function PasswordForm({ clusters, cluster: first, filled, from, onDone, onChallenge }: Props) {
  const t = useT()
  const [cluster, setCluster] = useState(first)
  const [typed, setTyped] = useState<Credentials>(
    filled
      ? { username: filled.username, realm: filled.realm, password: filled.password }
      : { ...proposedUser(first), password: '' },
  )
  const user = useTypedUser(cluster, typed)
  const submit = useSubmit(async () => {
    const reply = await api.signIn({ body: { cluster, ...user, password: typed.password } })
    if (reply.kind === 'signed-in') await onDone(reply.session)
    else onChallenge({ ...reply, user: `${user.username}@${user.realm}` })
  })
  const isLate = useLate(submit.busy)
  return (
    <>
      <Form
        submit={submit}
        action={t('session:title')}
        aside={
          isLate && (
            <span className="text-xs text-ink-2" role="status">
              {t('session:waiting')}
            </span>
          )
        }
        width="narrow"
      >
        {clusters.length > 1 && (
          <SelectField
            label={t('session:cluster')}
            value={cluster}
            onChange={(event) => setCluster(event.target.value)}
          >
            {clusters.map(({ id, name, reachable }) => (
              <option key={id} value={id}>
                {reachable ? name : `${name} · ${t('shell:notReachable')}`}
              </option>
            ))}
          </SelectField>
        )}
        <News of={clusters.find(({ id }) => id === cluster)?.news ?? null} />
        <CredentialFields cluster={cluster} value={typed} onChange={setTyped} />
      </Form>
      <OpenIdButtons cluster={cluster} from={from} />
    </>
  )
}

/** A recent change of the address that the password will be sent to. */
function News({ of: news }: { of: RecentConnectionChange | null }) {
  const { t, locale } = useLocale()
  if (!news) return null
  const by = news.by === 'set-up' ? t('session:newsSetUp') : news.by
  const values = { by, address: news.address, time: formatDateTime(news.at, locale) }
  return <Notice tone="warn">{t(newsTexts[news.what], values)}</Notice>
}

/** Whether a sign-in has been pending for a second. PVE delays refusals, so the wait needs an explanation. */
function useLate(busy: boolean): boolean {
  const [late, setLate] = useState(false)
  useEffect(() => {
    if (!busy) return
    const timer = setTimeout(setLate, 1000, true)
    return () => {
      clearTimeout(timer)
      setLate(false)
    }
  }, [busy])
  return busy && late
}

const newsTexts = {
  added: 'session:newsAdded',
  moved: 'session:newsMoved',
  certificate: 'session:newsCertificate',
} as const
