import type { SchedulePlan } from '@steward/contracts'
import { hashKey } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useState } from 'react'
import { ClusterFrame, FormError, useClusterId, useGuests, useNodes } from '../../cluster/index.ts'
import { formatClock, formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths, search } from '../../routes/index.ts'
import {
  Checks,
  needsTestToken,
  TestTokenSetUp,
  TokenDetails,
  toPlanSearch,
  translateRunMessage,
} from '../../runs/index.ts'
import { Button, ButtonLink, EmptyState, Loading, Notice, PageHead, WithRunStrings } from '../../ui/index.ts'
import { ActionFields } from './ActionFields.tsx'
import { definitionOf, type Draft, draftOf, newDraft, onceRequestOf } from './draft.ts'
import { weekdayName } from './timing.ts'
import { TimingFields } from './TimingFields.tsx'
import { useSchedulePlan } from './use-schedule-plan.ts'
import { useSchedules } from './use-schedules.ts'

export function ScheduleFormPage() {
  const t = useT()
  const given = search.scheduleSearch(useSearch({ strict: false }))
  const source = useSchedules()
  const existing = source.rows.find(({ id }) => String(id) === given.id)
  return (
    <>
      <PageHead title={t(given.id === undefined ? 'actions:schedule' : 'schedules:editTitle')} />
      <WithRunStrings fallback={<Loading rows={6} />}>
        <ClusterFrame source={source}>
          {given.id !== undefined && !existing ? (
            <EmptyState title={t('schedules:gone')} />
          ) : (
            <Form
              key={JSON.stringify(given)}
              id={existing?.id ?? null}
              initial={existing ? draftOf(existing.definition) : newDraft(given)}
            />
          )}
        </ClusterFrame>
      </WithRunStrings>
    </>
  )
}

function Form({ id, initial }: { id: number | null; initial: Draft }) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const guests = useGuests().rows
  const nodes = useNodes().rows.flatMap(({ name, ghost }) => (ghost ? [] : name))
  const [draft, setDraft] = useState(initial)
  const change = (values: Partial<Draft>) => setDraft({ ...draft, ...values })
  const parsed = definitionOf(draft, nodes)
  const definition = typeof parsed === 'string' ? null : parsed
  const { plan, error, busy, save } = useSchedulePlan(definition, id, () => void navigate(paths.schedules(cluster)))
  const isBlocked = !busy && (plan === undefined || plan.blocked)
  const off = typeof parsed === 'string' ? t(`schedules:missing-${parsed}`) : isBlocked ? t('run:blockedOff') : null
  const isRepeated = useSchedules().rows.some(
    (other) => other.id !== id && definition !== null && hashKey([other.definition]) === hashKey([definition]),
  )
  const once = definition && id === null ? onceRequestOf(definition.action, guests) : null
  return (
    <form
      className="grid grid-cols-1 items-start gap-x-12 gap-y-6 pt-4 md:grid-cols-2"
      onSubmit={(event) => {
        event.preventDefault()
        if (off === null && !busy) save()
      }}
    >
      <div className="grid grid-cols-1 gap-4">
        <ActionFields draft={draft} onChange={change} />
        <TimingFields draft={draft} onChange={change} />
      </div>
      <div className="grid grid-cols-1 gap-4">
        {plan && <PlanDetails plan={plan} />}
        {isRepeated && !busy && <Notice tone="warn">{t('schedules:exists')}</Notice>}
        <FormError error={error} />
        <div className="flex flex-wrap items-center gap-2">
          <Button type="submit" variant="primary" busy={busy} off={off}>
            {t('schedules:save')}
          </Button>
          {once && <ButtonLink {...paths.planRun(cluster, toPlanSearch(once))}>{t('schedules:once')}</ButtonLink>}
          <ButtonLink {...paths.schedules(cluster)}>{t('cancel')}</ButtonLink>
        </div>
      </div>
    </form>
  )
}

function PlanDetails({ plan: { title, times, checks, token } }: { plan: SchedulePlan }) {
  const { t, locale } = useLocale()
  return (
    <>
      <h2 className="text-lg font-medium wrap-anywhere">{translateRunMessage(t, title)}</h2>
      <div className="text-sm">
        <p className="font-medium">{t('schedules:times')}</p>
        <ol className="flex flex-wrap gap-x-4 text-ink-2 tabular-nums">
          {times.map((at) => (
            <li
              key={at}
            >{`${weekdayName(new Date(at * 1000).getDay(), locale)} ${formatDay(at, locale)} ${formatClock(at)}`}</li>
          ))}
        </ol>
      </div>
      <Checks checks={checks} small />
      {token && <TokenDetails plan={token} />}
      {needsTestToken(checks) && <TestTokenSetUp />}
    </>
  )
}
