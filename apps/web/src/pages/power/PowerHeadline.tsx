import type { RunRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery, currentAppPath, openSignInDialog } from '../../api/index.ts'
import { useCluster, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, HeadlineClauses, Loading, PageHead, UntrustedText, WithRunStrings } from '../../ui/index.ts'
import { powerTextOf } from './power-text.ts'
import { ShutdownStages } from './ShutdownStages.tsx'
import { StartEverything } from './StartEverything.tsx'

/** A fallback in case the live stream is lost. */
const askAgainMs = 10_000

type Props = { run: RunRow; /** Between the headline and the stages. */ children?: ReactNode }

/** Heads a page while everything is being shut down, is off, or is coming back. */
export const PowerHeadline = (props: Props) => (
  <WithRunStrings fallback={<Loading rows={4} />}>
    <Headline {...props} />
  </WithRunStrings>
)

function Headline({ run: row, children }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { data: run } = useQuery({
    ...apiQuery('readRun', { params: { cluster, run: String(row.id) } }),
    refetchInterval: askAgainMs,
  })
  const isAutomatic = useCluster().clusterStatus?.ups?.automatic?.run === row.id
  const text = run && powerTextOf(run, t, locale)
  if (!run?.shutdown || !text) return <Loading rows={4} />
  const since = formatDateTime(run.power?.offSince ?? run.startedAt, locale)
  return (
    <>
      <p className="mb-1.5 text-xs text-ink-3">
        <UntrustedText text={t(isAutomatic ? 'ups:since' : 'power:since', { time: since, user: run.user })} max={120} />
      </p>
      <PageHead
        title={text.head}
        size="headline"
        lead={text.leads.map((lead) => (
          <p key={lead}>{lead}</p>
        ))}
        aside={
          <div className="flex flex-wrap items-start gap-2 sm:justify-end">
            <StartEverything run={run} />
            {run.pausedFor === 'sign-in' && !run.token && (
              <ButtonLink {...paths.signIn({ from: currentAppPath() })} onClick={openSignInDialog} variant="primary">
                {t('run:signIn')}
              </ButtonLink>
            )}
            <ButtonLink {...paths.run(cluster, run.id)}>{t('power:showRun')}</ButtonLink>
          </div>
        }
      >
        <HeadlineClauses text={text.head} />
      </PageHead>
      {children}
      <ShutdownStages run={run} summary={run.shutdown} />
    </>
  )
}
