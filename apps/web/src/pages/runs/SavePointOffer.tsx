import { useEffect, useState } from 'react'
import { useT } from '../../messages/index.ts'
import { isRunFinished, PlanDialog, RunResult, useOfferedRunbooks, useInlineRun } from '../../runs/index.ts'
import { Button } from '../../ui/index.ts'

/** `title`: of the change that comes next. `onSaved`: its plan was read before the snapshots, and is outdated. */
type Props = { vmids: readonly number[]; title: string; onSaved: () => void }

/** The limits of a save point. */
const longestLabel = 60
const maxGuests = 200

/** Before a larger change: a save point of its guests, without leaving its plan. */
export function SavePointOffer({ vmids, title, onSaved }: Props) {
  const t = useT()
  const offered = useOfferedRunbooks()
  const here = useInlineRun()
  const [isAsked, setIsAsked] = useState(false)
  const hasEnded = here.run !== null && isRunFinished(here.run)
  useEffect(() => {
    if (hasEnded) onSaved()
    // oxlint-disable-next-line react/exhaustive-deps -- once for each save point
  }, [hasEnded])
  if (!offered.has('save-point') || vmids.length > maxGuests) return null
  if (here.run)
    return (
      <p className="text-sm">
        {t('run:saveFirstDone')} <RunResult run={here.run} />
      </p>
    )
  const label = t('run:saveFirstLabel', { title }).slice(0, longestLabel).toWellFormed()
  return (
    <div>
      <Button icon="clock" wrap onClick={() => setIsAsked(true)}>
        {t('run:saveFirst', { count: vmids.length })}
      </Button>
      {isAsked && (
        <PlanDialog
          runRequest={{ runbook: 'save-point', input: { label, vmids } }}
          title={t('actions:save-point')}
          onClose={() => setIsAsked(false)}
          onStarted={(id) => {
            setIsAsked(false)
            here.follow(id)
          }}
        />
      )}
    </div>
  )
}
