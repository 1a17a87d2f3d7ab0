import { lazy, Suspense } from 'react'
import { Loading, WithRunStrings } from '../../ui/index.ts'

const DisksTab = lazy(async () => ({ default: (await import('./DisksTab.tsx')).DisksTab }))

export const LazyDisksTab = ({ node }: { node: string }) => (
  <WithRunStrings fallback={<Loading rows={6} />}>
    <Suspense fallback={<Loading rows={6} />}>
      <DisksTab node={node} />
    </Suspense>
  </WithRunStrings>
)
