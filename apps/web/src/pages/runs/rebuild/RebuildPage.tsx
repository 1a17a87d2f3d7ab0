import type { RebuildSummary, RunPlan } from '@steward/contracts'
import { Link, Navigate, useParams, useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { useClusterId, QueryBoundary } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  Checks,
  isRunFinished,
  PlanNotes,
  runLabel,
  StartBar,
  translateRunMessage,
  usePlan,
  useRuns,
  type PlanView,
} from '../../../runs/index.ts'
import {
  Button,
  CheckField,
  Crumbs,
  Disclosure,
  FoldedSection,
  HeadlineClauses,
  Icon,
  Loading,
  Notice,
  PageHead,
  sanitizeInlineName,
  Section,
  SelectField,
  WithRunStrings,
} from '../../../ui/index.ts'
import { PlannedSteps } from '../PlannedSteps.tsx'
import { FileDifferences, TodoList } from './ByHand.tsx'
import { rememberedChoices, type ChoiceProps, type Choices } from './choices.ts'
import { returns } from './guest-texts.ts'
import { JoinForm } from './JoinForm.tsx'
import { PlannedGuests } from './PlannedGuests.tsx'
import { PlannedStorages } from './PlannedStorages.tsx'
import { useRebuilds } from './use-rebuilds.ts'
import { useScrollToTop } from './use-scroll-to-top.ts'

export function RebuildPage() {
  const t = useT()
  const cluster = useClusterId()
  const { node = '' } = useParams({ strict: false })
  const runs = useRuns()
  const active = runs.rows.find(
    (run) => run.runbook === 'node-rebuild' && run.subject.id === node && !isRunFinished(run),
  )
  if (active) return <Navigate {...paths.run(cluster, active.id)} replace />
  return (
    <>
      <Crumbs label={t('shell:nodes')}>
        <Link {...paths.nodes(cluster)}>{t('shell:nodes')}</Link>
        <Icon name="right" size={12} />
        <Link {...paths.node(cluster, node)}>{sanitizeInlineName(node)}</Link>
      </Crumbs>
      <WithRunStrings fallback={<Loading rows={5} />}>
        <Planner key={node} node={node} />
      </WithRunStrings>
    </>
  )
}

function Planner({ node }: { node: string }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const router = useRouter()
  // Kept while a plan fails, so that the form stays on the page.
  const [known, setKnown] = useState<RebuildSummary>()
  const [changed, setChanged] = useState<Choices>({})
  const { runs, isPending } = useRebuilds(node, known?.savedAt)
  const [last] = runs
  const choices = { ...rememberedChoices(last?.input), ...changed }
  const onChange = (more: Choices) => setChanged({ ...changed, ...more })
  const view = usePlan({ runbook: 'node-rebuild', input: { node, ...choices } }, (id) => {
    void router.navigate({ ...paths.run(cluster, id), replace: true })
  })
  const { error } = view
  if (view.plan?.rebuild && view.plan.rebuild !== known) setKnown(view.plan.rebuild)
  // The first plan only finds the earlier rebuilds. Without their choices, it would promise guests that are lost.
  const lacksChoices =
    Object.keys(changed).length === 0 && JSON.stringify(rememberedChoices(view.plan?.input)) !== JSON.stringify(choices)
  const plan = isPending || lacksChoices ? undefined : view.plan
  const rebuild = plan?.rebuild && plan.rebuild.storages.length > 0 ? plan.rebuild : null
  useScrollToTop(rebuild !== null)
  const name = sanitizeInlineName(node)
  const counts = {
    back: rebuild?.guests.filter(returns).length ?? 0,
    count: rebuild?.guests.filter(({ way }) => way !== 'elsewhere').length ?? 0,
  }
  const title = t(counts.count > 0 ? 'rebuild:forecast' : 'rebuild:title', { node: name, ...counts })
  const asksForJoin =
    known?.joinAt && (!rebuild || plan?.checks.some(({ id, level }) => id === 'password' && level === 'block'))
  return (
    <>
      <PageHead
        title={title}
        size="headline"
        lead={known && t('rebuild:lead', { time: formatDateTime(known.savedAt, locale) })}
      >
        <HeadlineClauses text={title} />
      </PageHead>
      {last && (
        <div className="pb-4">
          <Notice>
            {t('rebuild:again')}{' '}
            <Link {...paths.run(cluster, last.id)} className="link">
              {runLabel(last.id)}
            </Link>
          </Notice>
        </div>
      )}
      {asksForJoin && known.joinAt && (
        <Section label={t('rebuild:join')} small={t('rebuild:joinSmall')} heavy>
          <JoinForm
            node={name}
            at={known.joinAt}
            isBusy={view.busy}
            onChange={(more) => {
              onChange(more)
              if (JSON.stringify(more.join) === JSON.stringify(changed.join)) view.again()
            }}
          />
        </Section>
      )}
      <QueryBoundary
        query={{ data: plan ?? undefined, error, refetch: view.again }}
        rows={5}
        what={t('run:planReading')}
      />
      {plan && (!asksForJoin || changed.join) && (
        <Plan node={node} plan={plan} view={view} rebuild={rebuild} choices={choices} onChange={onChange} />
      )}
    </>
  )
}

type PlanProps = ChoiceProps & { node: string; plan: RunPlan; view: PlanView; rebuild: RebuildSummary | null }

function Plan({ node, plan, view, rebuild, ...props }: PlanProps) {
  const t = useT()
  const again = (
    <Button variant="quiet" size="small" icon="restart" busy={view.isReading} onClick={view.again}>
      {t('run:planAgain')}
    </Button>
  )
  const passed = plan.checks.filter(({ level }) => level === 'ok')
  const checks = plan.checks.length > 0 && (
    <Section label={t('run:checks')} action={rebuild ? undefined : again}>
      <div className="grid gap-2">
        <Checks checks={plan.checks.filter(({ level }) => level !== 'ok')} />
        {passed.length > 0 && (
          <Disclosure summary={t('run:checksPassed', { count: passed.length })}>
            <Checks small checks={passed} />
          </Disclosure>
        )}
      </div>
    </Section>
  )
  if (!rebuild) return checks
  const manual = plan.steps.filter(({ act }) => act.kind === 'person').length
  return (
    <>
      <Section label={t('shell:guests')} action={again} heavy>
        <PlannedGuests guests={rebuild.guests} {...props} />
      </Section>
      <Section label={t('rebuild:storages')}>
        <PlannedStorages storages={rebuild.storages} {...props} />
      </Section>
      {checks}
      <Options targets={rebuild.targets} isOpen={plan.blocked} {...props} />
      <Section label={t('run:impact')}>
        <div className="grid content-start gap-3">
          {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
          {plan.impact.says && <p className="text-sm">{translateRunMessage(t, plan.impact.says)}</p>}
          {manual > 0 && <p className="text-sm">{t('rebuild:manual', { count: manual })}</p>}
          {plan.blocked && <PlanNotes plan={plan} />}
          <StartBar plan={plan} view={view} />
        </div>
      </Section>
      <TodoList node={node} todo={rebuild.todo} />
      <FileDifferences files={rebuild.files} />
      {plan.steps.length > 0 && (
        <FoldedSection label={t('rebuild:steps')} small={plan.steps.length}>
          <PlannedSteps plan={plan} />
        </FoldedSection>
      )}
    </>
  )
}

function Options({
  targets,
  isOpen,
  choices,
  onChange,
}: ChoiceProps & { targets: readonly string[]; isOpen: boolean }) {
  const t = useT()
  return (
    <FoldedSection label={t('rebuild:options')} small={t('rebuild:optionsSmall')} open={isOpen}>
      <div className="grid max-w-112 gap-3">
        {(['network', 'firewall'] as const).map((name) => (
          <CheckField
            key={name}
            label={t(`rebuild:option-${name}`)}
            checked={choices[name] ?? true}
            onChange={({ target }) => onChange({ [name]: target.checked })}
          />
        ))}
        <SelectField
          label={t('rebuild:target')}
          value={choices.storage ?? ''}
          onChange={({ target }) => onChange({ storage: target.value || undefined })}
        >
          <option value="">{t('rebuild:targetAny')}</option>
          {targets.map((id) => (
            <option key={id}>{id}</option>
          ))}
        </SelectField>
      </div>
    </FoldedSection>
  )
}
