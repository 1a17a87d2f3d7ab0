import type { RunReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import {
  currentAppPath,
  apiQuery,
  useIsClusterAdmin,
  useMayOpenConsole,
  useNow,
  useSession,
  openSignInDialog,
} from '../../api/index.ts'
import { useCluster, useClusterId } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { currentStepIndex, translateRunMessage, StepCall, TestTokenSetUp } from '../../runs/index.ts'
import { ButtonLink, CodeLine, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { RollbackCountdown } from './RollbackCountdown.tsx'
import { RootSignInForm } from './RootSignInForm.tsx'
import { describeFreeze } from './run-headline.ts'

/** The reason why a run is paused, and what this user can do about it. */
export function PausedRunNotice({ run }: { run: RunReply }) {
  if (run.state !== 'paused') return null
  switch (run.pausedFor) {
    case 'person':
      return <YourTurn run={run} />
    case 'confirmation':
      return <RollbackCountdown run={run} />
    case 'root-sign-in':
      return run.may.signInAsRoot ? <RootSignInForm run={run} /> : null
    case 'sign-in':
      return run.token ? <LostToken run={run} /> : <SignIn run={run} />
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
  const step = run.steps[currentStepIndex(run)]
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
          <p className="text-sm text-ink-2">{translateRunMessage(t, step.title)}</p>
        </div>
        {act.kind === 'shell' ? <CodeLine command={act.command} /> : <StepCall act={act} />}
        {act.kind === 'shell' && <OpenShell node={act.node} />}
        <div className="text-sm text-ink-2">
          <StatusLabel mark="busy" wrap>
            {t('run:watching')}
          </StatusLabel>
        </div>
        {run.user === 'root@pam' && <BySsh node={act.kind === 'shell' ? act.node : null} />}
      </div>
    </Section>
  )
}

function OpenShell({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  if (!useMayOpenConsole('shells', cluster)) return null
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
  const mayView = useIsClusterAdmin(cluster)
  const { data, isPending } = useQuery({ ...apiQuery('readChannel', { params: { cluster } }), enabled: mayView })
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
            <ButtonLink {...paths.signIn({ from: currentAppPath() })} onClick={openSignInDialog} variant="primary">
              {t('run:signIn')}
            </ButtonLink>
          </div>
        )}
      </div>
    </Section>
  )
}

function LostToken({ run }: { run: RunReply }) {
  const t = useT()
  return (
    <Section label={t('run:state-paused')} heavy>
      {run.runbook === 'restore-test' ? <TestTokenSetUp /> : <p>{t('run:lostTokenWhy')}</p>}
    </Section>
  )
}

function Frozen() {
  const { t, locale } = useLocale()
  const freeze = useCluster().clusterStatus?.freeze
  return (
    <Section label={t('run:state-paused')} heavy>
      <div className="grid content-start gap-2">
        {freeze && (
          <StatusLabel mark="frozen" tone="frozen" wrap>
            {describeFreeze(freeze, t, locale)}
          </StatusLabel>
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
        <StatusLabel mark="busy" wrap>
          {returnsAt === undefined
            ? t('run:awayWhy')
            : left > 0
              ? t('run:awayReturns', { count: left })
              : t('run:awayReturned')}
        </StatusLabel>
        {connection?.state === 'away' && (
          <p className="text-sm">
            <UntrustedText text={connection.message} max={300} mono />
          </p>
        )}
      </div>
    </Section>
  )
}
