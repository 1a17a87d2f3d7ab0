import type { RunReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { currentAppPath, apiQuery, useIsClusterAdmin, useNow, useSession, openSignInDialog } from '../../api/index.ts'
import { useCluster, useClusterId } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { ButtonLink, UntrustedText, Section, StatusLabel } from '../../ui/index.ts'
import { ManualStep, useManualStep } from '../manual-step/index.ts'
import { RollbackCountdown } from './RollbackCountdown.tsx'
import { RootSignInForm } from './RootSignInForm.tsx'
import { describeFreeze } from './run-headline.ts'
import { runParts } from './parts/run-parts.tsx'

/** The reason why a run is paused, and what this user can do about it. */
export function PausedRunNotice({ run }: { run: RunReply }) {
  return (
    <>
      <YourTurn run={run} />
      <PauseReason run={run} />
    </>
  )
}

/** Every reason but a manual step. */
export function PauseReason({ run }: { run: RunReply }) {
  if (run.state !== 'paused') return null
  switch (run.pausedFor) {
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
    case 'person':
    case 'busy':
    case 'time':
    case null:
      return null
  }
}

function YourTurn({ run }: { run: RunReply }) {
  const t = useT()
  const { manual, onRunning } = useManualStep(run)
  if (!manual) return null
  // SSH access must never be able to overwrite a disk or a pool, or to put a key into a guest.
  const staysManual =
    manual.says?.key === 'ssh-key.says' ||
    (manual.says !== null && run.changes?.some((topic) => topic === 'disks' || topic === 'disk-pools'))
  const [command] = manual.commands
  return (
    <Section label={t('run:yourTurn')} small={t('run:yourTurnSmall')} heavy>
      <div className="grid max-w-224 grid-cols-1 content-start gap-3">
        <h3 className="text-lg leading-snug font-medium wrap-anywhere sm:text-xl">
          {translateRunMessage(t, manual.title)}
        </h3>
        <ManualStep manual={manual} owner={run.user} onRunning={onRunning} />
        <div className="text-sm text-ink-2">
          <StatusLabel mark="busy" wrap>
            {t('run:watching')}
          </StatusLabel>
        </div>
        {run.user === 'root@pam' && command?.kind === 'node' && !staysManual && (
          <BySsh node={manual.says ? null : command.node} />
        )}
      </div>
    </Section>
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
  if (data?.nodes.some((candidate) => candidate.node === node && candidate.state === 'proven'))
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
  const { TokenSetUp } = runParts[run.runbook] ?? {}
  return (
    <Section label={t('run:state-paused')} heavy>
      {TokenSetUp ? <TokenSetUp /> : <p>{t('run:lostTokenWhy')}</p>}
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
