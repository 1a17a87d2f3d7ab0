import type { RunPlan } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { planKind, StepItem, StepList } from '../../runs/index.ts'
import { Button } from '../../ui/index.ts'

const maxShown = 20

/** The steps of a plan. Those that depend on earlier results are listed apart, under their own numbers. */
export function PlannedSteps({
  plan: { steps },
  open = steps.some(({ wayBack }) => wayBack),
}: {
  plan: RunPlan
  open?: boolean
}) {
  const t = useT()
  const [all, setAll] = useState(false)
  const shown = all ? steps : steps.slice(0, maxShown)
  const optional = steps.filter(({ conditional }) => conditional).length
  const kind = planKind(steps)
  const summary = [
    t('run:stepsPlanned', { count: steps.length - optional }),
    ...(optional > 0 ? [t('run:stepsIfNeeded', { count: optional })] : []),
    ...(kind ? [t(kind)] : []),
  ]
  const list = (isConditional: boolean, showsCommands: boolean) => (
    <ol>
      {shown.map(
        (step, index) =>
          (step.conditional ?? false) === isConditional && (
            <StepItem
              key={`${step.id} ${JSON.stringify(step.title)}`}
              step={step}
              number={index + 1}
              showsCommands={showsCommands}
            />
          ),
      )}
    </ol>
  )
  return (
    <StepList small={summary.join(' · ')} open={open}>
      {(showsCommands) => (
        <>
          {list(false, showsCommands)}
          {shown.some(({ conditional }) => conditional) && (
            <>
              <p className="pt-4 pb-2 font-semibold">{t('run:ifNeeded')}</p>
              {list(true, showsCommands)}
            </>
          )}
          {shown.length < steps.length && (
            <Button onClick={() => setAll(true)}>{t('run:more', { count: steps.length - shown.length })}</Button>
          )}
        </>
      )}
    </StepList>
  )
}
