import { useRouter } from '@tanstack/react-router'
import { lazy, Suspense, useEffect } from 'react'
import { ClusterContext } from '../cluster/index.ts'
import { WithRunStrings } from '../ui/index.ts'
import { LazyPlanDialog } from './plan/LazyPlanDialog.tsx'
import { closeConfirmation, followRun, useRunHostState } from './run-host-state.ts'

const ProgressBar = lazy(async () => ({ default: (await import('./ProgressBar.tsx')).ProgressBar }))

/** Shows what `confirmRun` and `followRun` ask for, on every page. */
export function RunHost() {
  const router = useRouter()
  const { asked, followed, isRunExpected } = useRunHostState()
  useEffect(
    () => router.subscribe('onBeforeNavigate', ({ pathChanged }) => pathChanged && closeConfirmation()),
    [router],
  )
  return (
    <>
      {asked && (
        <WithRunStrings>
          <ClusterContext value={asked.cluster}>
            <LazyPlanDialog
              key={JSON.stringify(asked.request)}
              runRequest={asked.request}
              title={asked.title}
              onClose={closeConfirmation}
              onStarted={(id) => followRun(asked.cluster, id)}
            />
          </ClusterContext>
        </WithRunStrings>
      )}
      {(isRunExpected || followed.length > 0) && (
        <WithRunStrings>
          <Suspense>
            <ProgressBar runs={followed} />
          </Suspense>
        </WithRunStrings>
      )}
    </>
  )
}
