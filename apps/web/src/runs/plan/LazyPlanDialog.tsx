import { type ComponentProps, lazy, Suspense } from 'react'

const PlanDialog = lazy(() => import('./PlanDialog.tsx').then((module) => ({ default: module.PlanDialog })))

/** The plan dialog, loaded on first use. */
export const LazyPlanDialog = (props: ComponentProps<typeof PlanDialog>) => (
  <Suspense fallback={null}>
    <PlanDialog {...props} />
  </Suspense>
)
