import { useEffect, useRef } from 'react'
import { QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Checks, PlanImpact, PlanNotes, StartBar, StepCall, usePlan } from '../../runs/index.ts'
import { Button, Notice } from '../../ui/index.ts'

/** The plan that lowers the expected votes, with its question whether the other nodes are off. */
export function ConfirmNodesOff({ node, onClose }: { node: string; onClose: () => void }) {
  const t = useT()
  const view = usePlan({ runbook: 'cluster-expected', input: { node } }, () => {
    onClose()
    // On a phone this plan is longer than the screen, and the next step begins with its risk.
    window.scrollTo({ top: 0 })
  })
  const { plan, error } = view
  // The button that opened this is gone, and the keyboard must not start over at the top of the page.
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => box.current?.focus(), [])
  return (
    <div ref={box} tabIndex={-1} className="grid grid-cols-1 gap-3 focus:shadow-none">
      <QueryBoundary
        query={{ data: plan ?? undefined, error, refetch: view.again }}
        rows={3}
        what={t('run:planReading')}
      />
      {plan && (
        <>
          {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
          <PlanImpact impact={plan.impact} />
          <Checks checks={plan.checks} small />
          <PlanNotes plan={plan} />
          {plan.steps.map(
            ({ id, act }) =>
              act.kind === 'shell' &&
              act.by === 'ssh' && (
                <div key={id}>
                  <StepCall act={act} />
                </div>
              ),
          )}
          <StartBar plan={plan} view={view} label={t('quorum:aloneConfirm')}>
            <Button variant="quiet" onClick={onClose}>
              {t('cancel')}
            </Button>
          </StartBar>
        </>
      )}
    </div>
  )
}
