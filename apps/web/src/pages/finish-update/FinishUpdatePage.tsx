import type { CallResult, UpdateTask } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { api, apiQuery, invalidate, useIsClusterAdmin, useSession, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { loadSshAccessStrings, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  Button,
  ButtonLink,
  Disclosure,
  Loading,
  Notice,
  PageHead,
  StatusList,
  StatusListItem,
  WithLazyStrings,
} from '../../ui/index.ts'
import { PlannedCalls } from '../setup/index.ts'
import { SetupNodes, SetupTerminal, useSshSetup } from '../ssh-setup/index.ts'

/** Lists what an update of Steward has left to do, and does it with one press. */
export function FinishUpdatePage() {
  const isAdmin = useIsClusterAdmin(useClusterId())
  return (
    <WithLazyStrings load={loadSshAccessStrings} fallback={<Loading rows={6} />}>
      {isAdmin ? <Tasks /> : <NotAllowed />}
    </WithLazyStrings>
  )
}

function NotAllowed() {
  const t = useT()
  return <PageHead title={t('channel:finishTitle')} lead={t('channel:finishAsRoot')} />
}

function Tasks() {
  const t = useT()
  const cluster = useClusterId()
  const params = { cluster }
  const isRoot = useSession()?.session?.user === 'root@pam'
  const query = useQuery({ ...apiQuery('readUpdateTasks', { params }), gcTime: 0 })
  const { data } = query
  const setup = useSshSetup(cluster, { action: 'install', onlyOutdated: true })
  // Finished tasks stay in the list.
  const [atStart, setAtStart] = useState<readonly UpdateTask[] | null>(null)
  const [results, setResults] = useState<readonly CallResult[]>([])
  const finish = useSubmit(async () => {
    setAtStart(atStart ?? data?.tasks ?? null)
    if (!data?.calls?.length) return
    setResults((await api.finishUpdate({ params })).results)
    await invalidate('readUpdateTasks')
  })
  if (!data)
    return (
      <>
        <PageHead title={t('channel:finishTitle')} />
        <QueryBoundary query={query} rows={4} />
      </>
    )
  const tasks = atStart ?? data.tasks
  const hasSshFailed = setup.results.some(({ outcome }) => outcome !== 'done')
  const isOpen = (kind: UpdateTask['kind']) =>
    data.tasks.some((task) => task.kind === kind) ||
    (kind === 'ssh-script' && (hasSshFailed || (isRoot && setup.phase !== 'ended')))
  const isDone = !tasks.some(({ kind }) => isOpen(kind))
  const hasScript = tasks.some(({ kind }) => kind === 'ssh-script')
  const hasTerminal = hasScript && isRoot && setup.phase !== 'ended' && setup.plan?.terminal !== null
  const calls = results.length > 0 ? results.map(({ call }) => call) : (data.calls ?? [])
  const adds = setup.plan?.adds.map((name) => t(`channel:adds-${name}`)).join(t('channel:separator'))
  const reasonFor = (kind: UpdateTask['kind']) =>
    kind === 'ssh-script' ? adds && t('channel:adds', { names: adds }) : t(`channel:why-${kind}`)
  return (
    <>
      <PageHead
        title={t(isDone ? 'channel:finishedTitle' : 'channel:finishTitle')}
        lead={<span role="status">{t(isDone ? 'channel:finishedLead' : 'channel:finishLead')}</span>}
        aside={
          isDone && (
            <ButtonLink {...paths.overview(cluster)} variant="primary">
              {t('channel:toOverview')}
            </ButtonLink>
          )
        }
      />
      <div className="grid grid-cols-1 items-start gap-x-12 gap-y-6 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <div className="grid grid-cols-1 gap-3 text-sm">
          <StatusList>
            {tasks.map(({ kind, count }) => (
              <StatusListItem
                key={kind}
                mark={isOpen(kind) ? 'notice' : 'ok'}
                small={isOpen(kind) ? reasonFor(kind) : t('setup:offerDone')}
              >
                {t(`channel:task-${kind}`, { count })}
                {(kind === 'backup-password' || (kind === 'ssh-script' && (hasSshFailed || !isRoot))) && (
                  <Link
                    {...(kind === 'ssh-script' ? paths.nodeShell(cluster) : paths.ownBackup())}
                    className="link tap ms-3"
                  >
                    {t('reinstalled:open')}
                  </Link>
                )}
              </StatusListItem>
            ))}
          </StatusList>
          {calls.length > 0 && (
            <Disclosure summary={t('channel:showCalls')} open={results.some(({ outcome }) => outcome === 'failed')}>
              <PlannedCalls calls={calls} results={results} />
            </Disclosure>
          )}
          {!isDone && !isRoot && (hasScript || data.calls === null) && <Notice>{t('channel:finishAsRoot')}</Notice>}
          <FormError error={finish.error} />
          {hasScript && isRoot && (
            <SetupTerminal setup={setup} label={t('channel:finishGo')} onStart={() => finish.run()} />
          )}
          {Boolean(data.calls?.length) && (
            <div>
              <Button
                {...(hasTerminal ? { size: 'small' } : { variant: 'primary' })}
                busy={finish.busy}
                onClick={() => finish.run()}
              >
                {t(hasScript ? 'channel:finishTokens' : 'channel:finishGo')}
              </Button>
            </div>
          )}
          <p>
            <Link {...paths.about()} className="link">
              {t('channel:whatIsNew')}
            </Link>
          </p>
        </div>
        {hasScript && <SetupNodes setup={setup} />}
      </div>
    </>
  )
}
