import type { RunReply } from '@steward/contracts'
import type { ComponentProps, ReactNode } from 'react'
import { useNow } from '../../api/index.ts'
import { formatDateTime, formatDuration } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import {
  isRunFinished,
  needsUser,
  runDisplayState,
  runLabel,
  runStateAppearance,
  translateRunMessage,
} from '../../runs/index.ts'
import { Badge, HeadlineClauses, PageHead, UntrustedText } from '../../ui/index.ts'
import type { ResultGuest } from './result/result-guests.ts'
import { resultHeadlineOf } from './result/result-headline.ts'
import { runHeadlineOf, runSubtitlesOf } from './run-headline.ts'

type Props = {
  run: RunReply
  guests: readonly ResultGuest[]
  actions: ReactNode
  headline?: { head: string; leads: string[] } | null
  /** Replaces the run's state, where later changes have overtaken it. */
  badge?: Pick<ComponentProps<typeof Badge>, 'kind'> & { text: string }
}

export function RunHead({ run, guests, actions, headline, badge }: Props) {
  const { t, locale } = useLocale()
  const { head, leads } = headline ??
    resultHeadlineOf(run, guests, t) ?? {
      head: runHeadlineOf(run, t, locale),
      leads: runSubtitlesOf(run, t, locale),
    }
  const { kind, text } = badge ?? badgeOf(run, t)
  return (
    <>
      <div className="mt-4 mb-2 flex flex-wrap items-center gap-x-3 gap-y-1 text-sm text-ink-2">
        <Badge kind={kind}>
          {text}
          {!isRunFinished(run) && run.planned === null && <SoFar since={run.startedAt} />}
        </Badge>
        {run.state !== 'succeeded' && (
          <span className={guests.length > 0 && isRunFinished(run) ? 'max-sm:hidden' : undefined}>
            {translateRunMessage(t, run.title)}
          </span>
        )}
        <span className="text-ink-3">
          <UntrustedText
            text={t('run:byAt', { user: run.user, time: formatDateTime(run.startedAt, locale) })}
            max={120}
          />
        </span>
        {run.endedAt !== null && (
          <span className="text-ink-3">
            {t('run:took', { time: formatDuration(run.endedAt - run.startedAt, locale, true) })}
          </span>
        )}
      </div>
      <PageHead
        title={`${head} ${runLabel(run.id)}`}
        size="headline"
        lead={leads.map((lead) => (
          <p key={lead}>{lead}</p>
        ))}
        aside={actions}
      >
        <HeadlineClauses text={head} />
      </PageHead>
    </>
  )
}

function badgeOf(run: RunReply, t: T) {
  const { total, unfinished } = run.result
  const done = total - unfinished.length
  if (unfinished.length > 0 && done > 0 && run.state !== 'cancelled')
    return { kind: 'warn', text: t('run:headMany', { done, total }) } as const
  const isHeldUp = needsUser(run) || (run.state === 'running' && run.runs.some(needsUser))
  if (isHeldUp && run.state !== 'needs-attention') return { kind: 'warn', text: t('run:needsYou') } as const
  const text = t(run.pausedFor === 'time' ? 'run:paused-time' : `run:state-${runDisplayState(run)}`)
  return { kind: runStateAppearance(run).flag, text }
}

function SoFar({ since }: { since: number }) {
  const { locale } = useLocale()
  const now = useNow()
  return <> · {formatDuration(now - since, locale, true)}</>
}
