import type { RunPlan } from '@steward/contracts'
import { useEffect, useEffectEvent, useState } from 'react'

type Shown = Pick<RunPlan, 'checks' | 'impact' | 'confirm' | 'needsRoot'>
type View = { plan: Shown; isOutdated: boolean; inputText: string }

const warningsOf = ({ checks }: Shown): string[] =>
  checks.flatMap(({ level, says, problem }) => (level === 'ok' ? [] : JSON.stringify([says, problem?.rule])))

const costOf = ({ impact: { downtime, data, irreversible, affected = [] }, confirm, needsRoot }: Shown): string =>
  JSON.stringify([downtime, data, irreversible, affected.filter(({ how }) => how !== 'started'), confirm, needsRoot])

const hasNothingNew = (seen: Shown, plan: Shown): boolean =>
  costOf(seen) === costOf(plan) && warningsOf(plan).every((warning) => warningsOf(seen).includes(warning))

/**
 * Users type a value and press Enter before its plan has arrived. That press counts once it has, unless they have typed
 * on, or the plan has a warning or an impact that they have not seen.
 */
export function useEarlyPress({ plan, isOutdated, inputText }: View, start: () => void): () => void {
  const [pressed, setPressed] = useState<Omit<View, 'isOutdated'> | null>(null)
  const onPlan = useEffectEvent(start)
  useEffect(() => {
    if (!pressed || (isOutdated && pressed.inputText === inputText)) return
    setPressed(null)
    if (pressed.inputText === inputText && hasNothingNew(pressed.plan, plan)) onPlan()
  }, [pressed, plan, isOutdated, inputText])
  return () => setPressed({ plan, inputText })
}
