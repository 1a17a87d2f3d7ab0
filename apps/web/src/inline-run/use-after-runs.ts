import { useEffect, useEffectEvent, useRef } from 'react'
import { isRunFinished, needsUser, useRuns } from '../runs/index.ts'

/** Calls `refresh` whenever a run of a matching runbook ends, stops or is undone. */
export function useAfterRuns(runbooks: RegExp, refresh: () => void): void {
  const ended = useRuns()
    .rows.filter((run) => runbooks.test(run.runbook) && (isRunFinished(run) || needsUser(run)))
    .map(({ id, state }) => `${id} ${state}`)
    .join()
  const seen = useRef(ended)
  const onEnd = useEffectEvent(refresh)
  useEffect(() => {
    if (seen.current !== ended) onEnd()
    seen.current = ended
  }, [ended])
}
