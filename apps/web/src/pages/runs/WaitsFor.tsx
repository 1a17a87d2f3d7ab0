import type { RunReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { currentAppPath, q, useAdministers, useMayOpen, useNow, useSession, signInHere } from '../../api/index.ts'
import { useCluster, useClusterId } from '../../cluster/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { currentStep, sayRun, StepCall } from '../../runs/index.ts'
import { ButtonLink, CodeLine, Quote, Section, State } from '../../ui/index.ts'
import { Confirm } from './Confirm.tsx'
import { RootForm } from './RootForm.tsx'
import { freezeWords } from './run-head.ts'

/** The reason why a run is paused, and what this user can do about it. */
export function WaitsFor({ run }: { run: RunReply }) {
  if (run.state !== 'paused') return null
  switch (run.pausedFor) {
    case 'person':
      return <YourTurn run={run} />
    case 'confirmation':
      return <Confirm run={run} />
    case 'root-sign-in':
      return run.may.signInAsRoot ? <RootForm run={run} /> : null
    case 'sign-in':
      return <SignIn run={run} />
    case 'freeze':
      return <Frozen />
    case 'pve':
      return <Away returnsAt={run.returnsAt} />
    case 'busy':
    case 'time':
    case null:
      return null
  }
}

function YourTurn({ run }: { run: RunReply }) {
  const t = useT()
  const step = run.steps[currentStep(run)]
  if (step?.act.kind !== 'shell' && step?.act.kind !== 'person') return null
  const { act } = step
  return (
    <Section label={t('run:yourTurn')} small={t('run:yourTurnSmall')} heavy>
      <div className="grid content-start gap-4">
        <div>
          {act.kind === 'shell' && (
            <h3 className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
              {t('run:runThis', { node: act.node })}
            </h3>
          )}
          <p className="text-sm text-ink-2">{sayRun(t, step.title)}</p>
        </div>
        {act.kind === 'shell' ? <CodeLine command={act.command} /> : <StepCall act={act} />}
        {act.kind === 'shell' && <OpenShell node={act.node} />}
        <div className="text-sm text-ink-2">
          <State mark="busy" wrap>
            {t('run:watching')}
          </State>
        </div>
        {run.user === 'root@pam' && <BySsh node={act.kind === 'shell' ? act.node : null} />}
      </div>
    </Section>
  )
}

function OpenShell({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  if (!useMayOpen('shells', cluster)) return null
  return (
    <div className="flex flex-wrap items-center gap-2">
      <ButtonLink {...paths.shell(cluster, node)}>{t('run:openShell', { node })}</ButtonLink>
    </div>
  )
}

/** Only for users who may set up SSH access. This run remains manual, as a plan keeps its method. */
function BySsh({ node }: { node: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const mayView = useAdministers(cluster)
  const { data, isPending } = useQuery({ ...q('readChannel', { params: { cluster } }), enabled: mayView })
  if (!mayView || isPending) return null
  // A manual step stays manual even with SSH access.
  if (node === null && data?.nodes.every(({ state }) => state === 'proven')) return null
  if (data?.nodes.some((one) => one.node === node && one.state === 'proven'))
    return <p className="text-sm text-ink-2">{t('run:bySshNow')}</p>
  return (
    <p className="text-sm text-ink-2">
      {t('run:bySsh')}{' '}
      <Link {...paths.nodeShell(cluster)} className="link">
        {t('run:bySshLink')}
      </Link>
    </p>
  )
}

function SignIn({ run }: { run: RunReply }) {
  const t = useT()
  const own = useSession()?.session?.user === run.user
  return (
    <Section label={t('run:state-paused')} heavy>
      <div className="grid content-start gap-4">
        <p>{t('run:signInWhy', { user: run.user })}</p>
        {own && (
          <div className="flex flex-wrap items-center gap-2">
            <ButtonLink {...paths.signIn({ from: currentAppPath() })} onClick={signInHere} variant="primary">
              {t('run:signIn')}
            </ButtonLink>
          </div>
        )}
      </div>
    </Section>
  )
}

function Frozen() {
  const { t, locale } = useSpeech()
  const freeze = useCluster().clusterStatus?.freeze
  return (
    <Section label={t('run:state-paused')} heavy>
      <div className="grid content-start gap-2">
        {freeze && (
          <State mark="frozen" tone="frozen" wrap>
            {freezeWords(freeze, t, locale)}
          </State>
        )}
        <p className="text-sm text-ink-2">{t('run:freezeWhy')}</p>
      </div>
    </Section>
  )
}

function Away({ returnsAt }: { returnsAt: number | undefined }) {
  const t = useT()
  const left = Math.ceil((returnsAt ?? 0) - useNow())
  const connection = useCluster().clusterStatus?.connection
  return (
    <Section label={t('run:state-paused')} heavy>
      <div className="grid content-start gap-2">
        <State mark="busy" wrap>
          {returnsAt === undefined
            ? t('run:awayWhy')
            : left > 0
              ? t('run:awayReturns', { count: left })
              : t('run:awayReturned')}
        </State>
        {connection?.state === 'away' && (
          <p className="text-sm">
            <Quote text={connection.message} max={300} mono />
          </p>
        )}
      </div>
    </Section>
  )
}
