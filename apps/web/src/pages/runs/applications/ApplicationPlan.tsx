import { type ApplicationPlan as Summary, propertiesOf, type RunPlan } from '@steward/contracts'
import { useRouter } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths, useUrlSearch } from '../../../routes/index.ts'
import { Checks, isPassed, PlanNotes, type PlanView, type RunRequest, StartBar } from '../../../runs/index.ts'
import { Button, ButtonLink, Notice, PageHead, sanitizeInlineName } from '../../../ui/index.ts'
import { ApplicationPlanColumns, OnFailureChoice, planLeadOf, scheduleLink } from '../../applications/index.ts'
import { RunCrumbs } from '../RunCrumbs.tsx'

type Props = { view: PlanView; plan: RunPlan; summary: Summary; runRequest: RunRequest; details: ReactNode }

const choices = ['ask', 'roll-back'] as const

/** The columns say the same as these checks. */
const inColumns = /^(?:coverage-|images)/

/** The plan of an application's update: what changes, what a rollback covers, and what it leaves. */
export function ApplicationPlan({ view, plan, summary, runRequest, details }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const { change } = useUrlSearch()
  const input = propertiesOf(runRequest.input)
  const application = { vmid: Number(plan.subject.id), name: String(input['name']) }
  const name = sanitizeInlineName(application.name, 63)
  const title = t('applications:updateName', { name })
  const checks = plan.checks.filter((check) => !isPassed(check) && !inColumns.test(check.id))
  // The plan follows a moment later, and the choice must show at once.
  const onFailure = choices.find((choice) => choice === input['onFailure']) ?? summary.onFailure
  const cancel = () =>
    router.history.canGoBack() ? router.history.back() : void router.navigate(paths.updates(cluster))
  return (
    <>
      <RunCrumbs subject={plan.subject} application={name} />
      <PageHead title={title} size="headline" lead={planLeadOf(summary, t)} />
      {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
      <div className="border-t-2 border-ink pt-3">
        <ApplicationPlanColumns plan={summary} />
      </div>
      <div className="grid grid-cols-1 gap-3 pb-4">
        {checks.length > 0 && <Checks checks={checks} small place={{ plan, isPage: true }} />}
        <PlanNotes plan={plan} />
        <OnFailureChoice
          label={t('applications:ifFails', { name })}
          choices={choices}
          value={onFailure}
          method={summary.coverage.method}
          mayRollBack={summary.mayRollBack}
          onChange={(choice) => change({ input: JSON.stringify({ ...input, onFailure: choice }) })}
        />
        <div className="border-t border-line-2 pt-3.5">
          <StartBar plan={plan} view={view} label={title} hasDetails>
            <ButtonLink {...scheduleLink(cluster, application)}>{t('applications:schedule')}</ButtonLink>
            <Button variant="quiet" onClick={cancel}>
              {t('cancel')}
            </Button>
          </StartBar>
        </div>
      </div>
      {details}
    </>
  )
}
