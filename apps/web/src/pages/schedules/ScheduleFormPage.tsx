import type { ScheduleDefinition, SchedulePlan } from '@steward/contracts'
import { hashKey } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useState } from 'react'
import { invalidate, useSubmit } from '../../api/index.ts'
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
import {
  Button,
  ButtonLink,
  CheckField,
  Disclosure,
  TextField,
  EmptyState,
  Loading,
  Notice,
  PageHead,
  WithRunStrings,
} from '../../ui/index.ts'
import { ActionFields } from './ActionFields.tsx'
import { definitionOf, type Draft, draftOf, newDraft, onceRequestOf, timingOf } from './draft.ts'
import { startAfter } from './off-period.ts'
import { weekdayName } from './timing.ts'
import { TimingFields } from './TimingFields.tsx'
import { useSchedulePlan } from './use-schedule-plan.ts'
import { useSchedules } from './use-schedules.ts'
import { useUpdatableApplications } from './use-updatable-applications.ts'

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
  const others = useSchedules().rows.filter((other) => other.id !== id)
  const exists = (wanted: ScheduleDefinition | null) =>
    others.some((other) => hashKey([other.definition]) === hashKey([wanted]))
  const isRepeated = exists(definition)

  const { repeat, time } = timingOf(draft)
  const offersStart = id === null && draft.kind === 'shutdown' && (repeat === 'daily' || repeat === 'weekly')
  // A tag or pool may include guests that are meant to stay off.
  const startsAgain = offersStart && (draft.startsAgain ?? draft.target === 'vmids')
  const startDefinition = definition && startsAgain ? startAfter(definition, draft.startTime) : null
  const needsStart = startDefinition !== null && !exists(startDefinition)
  const main = useSchedulePlan(definition, id)
  const start = useSchedulePlan(needsStart ? startDefinition : null, null)
  const submit = useSubmit(async () => {
    // The start comes first, so that a failure in between leaves no guest off for good.
    await start.save()
    await main.save(needsStart)
    await invalidate('listSchedules')
    await navigate(paths.schedules(cluster))
  })
  const busy = submit.busy || main.busy || start.busy
  const isBlocked =
    !busy && (needsStart ? [main, start] : [main]).some(({ plan }) => plan === undefined || plan.blocked)
  const missing = typeof parsed === 'string' ? parsed : startsAgain && !startDefinition ? 'start' : null
  const off = missing ? t(`schedules:missing-${missing}`) : isBlocked ? t('run:blockedOff') : null
  const applications = useUpdatableApplications(draft)
  const once = definition && id === null ? onceRequestOf(definition.action, guests, applications) : null
  return (
    <form
      className="grid grid-cols-1 items-start gap-x-12 gap-y-6 pt-4 md:grid-cols-2"
      onSubmit={(event) => {
        event.preventDefault()
        if (off === null && !busy) submit.run()
      }}
    >
      <div className="grid grid-cols-1 gap-4">
        <ActionFields draft={draft} onChange={change} />
        <TimingFields draft={draft} onChange={change}>
          {offersStart && (
            <div className="col-span-full grid items-end gap-3 sm:grid-cols-2">
              <CheckField
                label={t('schedules:startsAgain')}
                checked={startsAgain}
                onChange={() => change({ startsAgain: !startsAgain })}
              />
              {startsAgain && (
                <TextField
                  type="time"
                  label={t('schedules:startTime')}
                  value={draft.startTime}
                  onChange={({ target }) => change({ startTime: target.value })}
                />
              )}
            </div>
          )}
        </TimingFields>
      </div>
      <div className="grid grid-cols-1 gap-4">
        {startDefinition && <p className="text-xl">{t('schedules:offPeriod', { from: time, to: draft.startTime })}</p>}
        {main.plan && <PlanDetails plan={main.plan} />}
        {start.plan && <PlanDetails plan={start.plan} />}
        {isRepeated && !busy && <Notice tone="warn">{t('schedules:exists')}</Notice>}
        <FormError error={main.error ?? start.error ?? submit.error} />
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
      {token && (
        <Disclosure
          key={token.adminCommands.length}
          summary={t('schedules:ownToken')}
          open={token.adminCommands.length > 0}
        >
          <TokenDetails plan={token} />
        </Disclosure>
      )}
      {needsTestToken(checks) && <TestTokenSetUp />}
    </>
  )
}
