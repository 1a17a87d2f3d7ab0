import { type ComponentProps, lazy, Suspense } from 'react'

const Causes = lazy(() => import('./PossibleCauses.tsx').then((module) => ({ default: module.PossibleCauses })))

/** Changes of settings that may be the cause of a problem. Nothing if there are none. */
export const PrecedingChanges = (props: ComponentProps<typeof Causes>) => (
  <Suspense fallback={null}>
    <Causes {...props} />
  </Suspense>
)
