import type { Session, SessionState } from '@steward/contracts'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { getRouteApi, Navigate, useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { basePath, apiQuery, refreshSession, useCrossTabSignIn } from '../../api/index.ts'
import { currentCluster, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { PlainPage } from '../../shell/index.ts'
import { Button, ButtonLink, SpiritLevel, Notice, PageHead, sanitizeInlineName, Section } from '../../ui/index.ts'
import { sessionAccessLevel } from './access-of.ts'
import type { PrefilledAccount } from './DemoAccounts.tsx'
import { EnterDemo } from './EnterDemo.tsx'
import { OpenIdReturn } from './OpenId.tsx'
import { PasswordForm } from './PasswordForm.tsx'
import { type Challenge, SecondFactorForm } from './SecondFactorForm.tsx'
import { TerminalCode } from './TerminalCode.tsx'

const route = getRouteApi('/sign-in')

// Only addresses of this app: "//host" and "https:" would lead elsewhere after the password was typed.
const isOwnAddress = (address: string | undefined): address is string => /^\/(?![/\\])/.test(address ?? '')

export function SignInPage() {
  const t = useT()
  const router = useRouter()
  const client = useQueryClient()
  const { cluster: requested, from, openid } = route.useSearch()
  const state = useQuery({ ...apiQuery('readSession'), refetchOnMount: 'always' })
  const enterAt = async (to: string | undefined, first: string) => {
    // Earlier data belongs to another user, or to none.
    client.removeQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'readSession' })
    await refreshSession()
    // The provider's response can be used only once, so Back must not return to it.
    const replace = openid !== undefined
    if (isOwnAddress(to)) router.history[replace ? 'replace' : 'push'](`${basePath}${to}`)
    else await router.navigate({ ...paths.overview(first), replace })
  }
  const [challenge, setChallenge] = useState<Challenge | null>(null)
  const [filled, setFilled] = useState<PrefilledAccount | null>(null)
  const notifyOtherTabs = useCrossTabSignIn(() => {
    const before = state.data
    if (!before) return
    void refreshSession().then(
      ({ session, clusters }) => {
        if (sessionAccessLevel(session, requested) > sessionAccessLevel(before.session, requested))
          void enterAt(from, requested ?? currentCluster(clusters) ?? '')
      },
      // Without a connection, the form stays as it is.
      () => undefined,
    )
  })
  if (state.error || !state.data)
    return (
      <PlainPage>
        {state.error && <PageHead title={t('session:title')} />}
        <QueryBoundary query={state} />
      </PlainPage>
    )
  const { clusters, demo, setup } = state.data
  if (setup !== 'done' && clusters.length === 0) return <Navigate {...paths.setup()} />
  const cluster = clusters.find(({ id }) => id === requested)?.id ?? currentCluster(clusters) ?? ''

  const signedIn = async (to: string | undefined, first: string) => {
    notifyOtherTabs()
    await enterAt(to, first)
  }
  const enter = (_session: Session) => signedIn(from, cluster)

  return (
    <PlainPage>
      <PageHead
        title={challenge ? t('session:secondTitle') : t('session:title')}
        size="headline"
        lead={challenge ? t('session:secondLead', { user: challenge.user }) : t('session:lead')}
      />
      <SpiritLevel worst="fine" />
      {/* An earlier answer may be the session that this tab has just ended. */}
      {state.isFetchedAfterMount && (
        <SignedInAlready state={state.data} cluster={requested} onEnter={() => enterAt(from, cluster)} />
      )}
      {clusters.some(({ id, isReinstalled }) => id === cluster && isReinstalled) && (
        <div className="grid justify-items-start gap-3 pt-3 pb-6">
          <Notice tone="critical">{t('reinstalled:signInNotice')}</Notice>
          <ButtonLink variant="primary" {...paths.reconnect(cluster)}>
            {t('shell:reconnect')}
          </ButtonLink>
        </div>
      )}
      {requested !== undefined && requested !== cluster && (
        <Notice tone="warn">
          {t('session:otherCluster', {
            name: sanitizeInlineName(clusters.find(({ id }) => id === cluster)?.name ?? cluster),
          })}
        </Notice>
      )}
      {state.data.replaced && <Notice>{t('session:replaced')}</Notice>}
      {demo && !challenge && <EnterDemo demo={demo} cluster={cluster} onDone={enter} onFill={setFilled} />}
      <Section label={challenge ? t('session:confirm') : t('session:account')}>
        {openid !== undefined && (
          <OpenIdReturn answer={openid} onDone={(reply) => signedIn(reply.from ?? undefined, reply.cluster)} />
        )}
        {challenge ? (
          <SecondFactorForm challenge={challenge} onDone={enter} onBack={() => setChallenge(null)} />
        ) : (
          <PasswordForm
            // A filled-in demo account starts the form afresh.
            key={filled?.key ?? 'empty'}
            filled={filled}
            clusters={clusters}
            cluster={cluster}
            from={from}
            onDone={enter}
            onChallenge={setChallenge}
          />
        )}
      </Section>
      <Section label={t('session:terminalTitle')}>
        <TerminalCode lead={t('session:terminalLead')} action={t('session:terminalOpen')} onDone={enter} />
      </Section>
      <Section label={t('session:ways')}>
        <p className="text-sm text-ink-2 max-w-[68ch]">{t('session:webauthn')}</p>
      </Section>
    </PlainPage>
  )
}

type AlreadyProps = { state: SessionState; cluster: string | undefined; onEnter: () => Promise<void> }

/** The page was opened again, or by its address, with a valid session: the form is still there for another account. */
function SignedInAlready({ state: { session }, cluster, onEnter }: AlreadyProps) {
  const t = useT()
  const [user] = useState(sessionAccessLevel(session, cluster) === 2 ? session?.user : undefined)
  if (user === undefined || session?.user !== user) return null
  return (
    <Notice>
      <span className="flex flex-wrap items-center gap-x-4 gap-y-2">
        {t('session:already', { user })}
        <Button onClick={() => void onEnter()}>{t('session:alreadyOpen')}</Button>
      </span>
    </Notice>
  )
}
