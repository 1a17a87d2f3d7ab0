import { traitsOf, type RunPlan } from '@steward/contracts'
import { Link, useRouter, useSearch } from '@tanstack/react-router'
import { type ReactNode, Suspense, useMemo } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths, useUrlSearch } from '../../routes/index.ts'
import {
  endsWithSignInDetails,
  PlanDetails,
  PlanError,
  PlanSummary,
  WaysOut,
  type PlanView,
  translateRunMessage,
  joinSentences,
  needsTestToken,
  StartBar,
  toRunRequest,
  usePlan,
  type RunRequest,
} from '../../runs/index.ts'
import {
  Button,
  HeadlineClauses,
  Loading,
  Notice,
  PageHead,
  WithRunStrings,
  SelectField,
  FoldedSection,
} from '../../ui/index.ts'
import { TryOnCopy } from '../../world-file/index.ts'
import { planHeadlineOf, ShutdownOrder } from '../power/index.ts'
import { ExportSection } from './ExportSection.tsx'
import { PlannedSteps } from './PlannedSteps.tsx'
import { RunCrumbs } from './RunCrumbs.tsx'
import { SavePointOffer } from './SavePointOffer.tsx'
import { useRunOfHistoryEntry } from './started-here.ts'
import { StartedAlready } from './StartedAlready.tsx'
import { planParts } from './parts/plan-parts.tsx'

export function PlanPage() {
  return (
    <WithRunStrings fallback={<Loading rows={4} />}>
      <RequestedPlan />
    </WithRunStrings>
  )
}

function RequestedPlan() {
  const t = useT()
  const cluster = useClusterId()
  const { runbook, input, action, guests, perNode, word, continues } = useSearch({ strict: false })
  const runRequest = useMemo(
    () => toRunRequest({ ...given({ runbook, input, action, guests, perNode, word, continues }) }),
    [runbook, input, action, guests, perNode, word, continues],
  )
  const { run: started, forget } = useRunOfHistoryEntry()
  if (started !== null) return <StartedAlready id={started} onAnew={forget} />
  if (runRequest) return <PlanLoader key={keyOf(runRequest)} runRequest={runRequest} />
  return (
    <>
      <RunCrumbs />
      <PageHead title={t('run:planGone')} lead={t('run:planGoneWhy')} />
      <Link {...paths.guests(cluster)} className="link">
        {t('shell:guests')}
      </Link>
    </>
  )
}

/** A choice that is made on the plan itself keeps the page, and with it the focus. */
const keyOf = (runRequest: RunRequest): string =>
  JSON.stringify(runRequest, (name, value: unknown) => (name === 'onFailure' ? undefined : value))

/** Drops the parameters that are absent from the URL. */
const given = <Values extends Record<string, string | undefined>>(values: Values) =>
  Object.fromEntries(Object.entries(values).filter((entry): entry is [string, string] => entry[1] !== undefined))

type PlannedProps = {
  runRequest: RunRequest
  onStarted?: (run: number) => void
  /** Returns to the form that requested the plan. */
  onBack?: () => void
  renderSummary?: (plan: RunPlan) => ReactNode
}

export function PlanLoader({ runRequest, onStarted, onBack, renderSummary }: PlannedProps) {
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const { keep } = useRunOfHistoryEntry()
  const view = usePlan(runRequest, (id) => {
    keep(id)
    onStarted?.(id)
    void router.navigate(paths.run(cluster, id))
  })
  const { plan, error } = view
  const details = plan && <Details view={view} plan={plan} runRequest={runRequest} />
  const own = plan && planParts[plan.runbook]?.page?.({ view, plan, runRequest, details })
  if (own) return <Suspense fallback={<Loading rows={5} />}>{own}</Suspense>
  if (plan)
    return <Shown view={view} plan={plan} runRequest={runRequest} onBack={onBack} summary={renderSummary?.(plan)} />
  return (
    <>
      <RunCrumbs />
      <PageHead title={t('run:planTitle')} />
      {error ? (
        <PlanError error={error} runRequest={runRequest} onAgain={view.again} />
      ) : (
        <Loading rows={5} what={t('run:planReading')} />
      )}
    </>
  )
}

type Props = {
  view: PlanView
  plan: NonNullable<PlanView['plan']>
  runRequest: RunRequest
  onBack: PlannedProps['onBack'] | undefined
  summary: ReactNode
}

function Shown({ view, plan, runRequest, onBack, summary }: Props) {
  const { t, locale } = useLocale()
  const shutdown = plan.shutdown && !plan.blocked ? planHeadlineOf(plan.shutdown, t, locale) : null
  const title = shutdown?.head ?? translateRunMessage(t, plan.title)
  const again = (
    <Button variant="quiet" size="small" icon="restart" busy={view.isReading} onClick={view.again}>
      {t('run:planAgain')}
    </Button>
  )
  const { Choice, startsAtOnce } = planParts[plan.runbook] ?? {}
  const place = { plan, isPage: true, onEdit: onBack }
  const reason = headlineCheckOf(plan)
  const [headline = title, ...explanation] = reason
    ? translateRunMessage(t, reason.says).split(/\. (?=\p{Lu})|。(?!$)/u)
    : []
  const unchanged = translateRunMessage(t, { key: 'plan.unchanged', params: { title } })
  // New values are read before the button that writes them. Longer plans would push it off the screen.
  const showsValues =
    !isComparison(plan.runbook) &&
    plan.steps.length <= 2 &&
    plan.impact.data === 'none' &&
    plan.steps.some(({ change }) => change.length > 0)
  return (
    <>
      <RunCrumbs subject={plan.subject} />
      <PageHead
        title={title}
        size="headline"
        lead={reason ? joinSentences([...explanation, unchanged]) : (shutdown?.lead ?? t(leadOf(plan)))}
      >
        <HeadlineClauses text={headline} />
      </PageHead>
      {summary}
      {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
      <div className="grid grid-cols-1 content-start gap-4 border-t border-ink py-5">
        {reason?.waysOut && <WaysOut ways={reason.waysOut} place={place} />}
        <PlanSummary
          {...place}
          plan={{ ...plan, checks: plan.checks.filter((check) => check !== reason) }}
          showsValues={showsValues}
        />
        {plan.impact.data === 'lost' && plan.subject.kind === 'guest' && traitsOf(plan.runbook).guestData && (
          <BackupFirst vmid={plan.subject.id} />
        )}
        {plan.saves && <SavePointOffer vmids={plan.saves} title={title} onSaved={view.again} />}
        {plan.runbook === 'many' && <PerNode />}
        {traitsOf(plan.runbook).isWide && <TryOnCopy />}
        {Choice && <Choice runRequest={runRequest} />}
        <StartBar plan={plan} view={view} hasDetails mayWait={!startsAtOnce && !endsWithSignInDetails(plan)}>
          {onBack && <Button onClick={onBack}>{t('run:editValues')}</Button>}
          {again}
        </StartBar>
      </div>
      {plan.shutdown && !plan.blocked && <ShutdownOrder summary={plan.shutdown} />}
      <Details view={view} plan={plan} runRequest={runRequest} />
    </>
  )
}

function Details({ view, plan, runRequest }: Pick<Props, 'view' | 'plan' | 'runRequest'>) {
  const t = useT()
  return (
    <PlanDetails
      plan={plan}
      open={isComparison(plan.runbook) || plan.steps.some(({ wayBack }) => wayBack)}
      onOverride={view.override}
      steps={
        plan.steps.length > 0 && (
          <div>
            <PlannedSteps plan={plan} open />
            <FoldedSection label={t('run:exportTitle')} small={t('run:exportSmall')}>
              <ExportSection runRequest={runRequest} />
            </FoldedSection>
          </div>
        )
      }
    />
  )
}

/** Users open these plans to see the differences, which are in the steps. */
const isComparison = (runbook: string): boolean =>
  traitsOf(runbook).result === 'document' || traitsOf(runbook).result === 'former-values'

/** The only reason against a plan, if it is a plain sentence. */
function headlineCheckOf({ checks }: RunPlan) {
  const [first, ...others] = checks.filter(({ level }) => level === 'block')
  const isPlain = first?.waysOut && !first.command && !first.id.includes('/') && !first.says.params?.['rule']
  return isPlain && others.length === 0 && !needsTestToken([first]) ? first : null
}

const leadOf = ({ blocked, checks, missing }: NonNullable<PlanView['plan']>) => {
  if (!blocked) return 'run:planLead'
  const failed = checks.some(({ level }) => level === 'block')
  return missing.length > 0 && !failed ? 'run:planMissing' : 'run:planBlocked'
}

/** Offers a backup before a change that destroys data. */
function BackupFirst({ vmid }: { vmid: string }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <p className="text-sm">
      <Link {...paths.askRun(cluster, { runbook: 'guest-backup', vmid })} className="link">
        {t('run:backupFirst')}
      </Link>
    </p>
  )
}

const choices = [1, 2, 4, 8, 16]
const usual = 4

/** The option for how many guests to process at a time per node. It is stored in the URL and changes the plan. */
function PerNode() {
  const t = useT()
  const { search, change } = useUrlSearch()
  // PVE backs up one guest of a node after the other, whatever is chosen.
  if (search.guests === undefined || search.action === 'backup') return null
  const chosen = Number(search.perNode ?? usual)
  return (
    <div className="w-48">
      <SelectField label={t('run:perNode')} value={chosen} onChange={({ target }) => change({ perNode: target.value })}>
        {[...new Set([...choices, chosen])]
          .toSorted((a, b) => a - b)
          .map((count) => (
            <option key={count} value={count}>
              {count}
            </option>
          ))}
      </SelectField>
    </div>
  )
}
