import type { RunPlan } from '@steward/contracts'
import { useEffect, useState } from 'react'

type Shown = Pick<RunPlan, 'checks' | 'impact' | 'confirm' | 'needsRoot'>
type View = { plan: Shown | undefined; isWaiting: boolean; inputText: string }

/** What a plan shows outside its fold. A check that only informs may repeat the typed value, so its key is enough. */
const remarksOf = ({ checks }: Shown): string[] =>
  checks.flatMap(({ level, informs, says, problem }) => {
    if (level !== 'ok') return JSON.stringify([says, problem?.rule])
    return informs ? says.key : []
  })

const costOf = ({ impact: { downtime, data, irreversible, affected = [] }, confirm, needsRoot }: Shown): string =>
  JSON.stringify([downtime, data, irreversible, affected.filter(({ how }) => how !== 'started'), confirm, needsRoot])

const nothingSeen: Shown = {
  checks: [],
  impact: { downtime: 'none', data: 'none', says: null },
  confirm: null,
  needsRoot: false,
}

const hasNothingNew = (seen: Shown, plan: Shown): boolean =>
  costOf(seen) === costOf(plan) && remarksOf(plan).every((remark) => remarksOf(seen).includes(remark))

/**
 * Users type a value and press Enter before its plan has arrived. That press is due, for one render, once it has, unless
 * they have typed on, or the plan has a remark or an impact that they have not seen.
 */
export function useEarlyPress({ plan, isWaiting, inputText }: View): { keep: () => void; isDue: boolean } {
  const [pressed, setPressed] = useState<{ seen: Shown; inputText: string } | null>(null)
  const isSameInput = pressed?.inputText === inputText
  useEffect(() => {
    if (pressed && !(isWaiting && isSameInput)) setPressed(null)
  }, [pressed, isWaiting, isSameInput])
  return {
    keep: () => setPressed({ seen: plan ?? nothingSeen, inputText }),
    isDue: isSameInput && !isWaiting && plan !== undefined && hasNothingNew(pressed.seen, plan),
  }
}
