import type { ChangeTopic } from '@steward/contracts'
import { useEffect, useEffectEvent, useRef } from 'react'
import { isRunFinished, needsUser, useRuns } from '../runs/index.ts'

/** Calls `refresh` whenever a run that declares one of these changes ends, stops or is undone. */
export function useAfterChanges(topics: readonly ChangeTopic[], refresh: () => void): void {
  const ended = useRuns()
    .rows.filter(
      (run) => run.changes?.some((topic) => topics.includes(topic)) && (isRunFinished(run) || needsUser(run)),
    )
    .map(({ id, state }) => `${id} ${state}`)
    .join()
  const seen = useRef(ended)
  const onEnd = useEffectEvent(refresh)
  useEffect(() => {
    if (seen.current !== ended) onEnd()
    seen.current = ended
  }, [ended])
}
