import { lazy, Suspense } from 'react'
import { Loading, WithRunStrings } from '../../ui/index.ts'

const FirewallTab = lazy(async () => ({ default: (await import('./FirewallTab.tsx')).FirewallTab }))

/** `scope` is `datacenter`, `node/NAME` or `guest/VMID`. */
export const LazyFirewallTab = ({ scope }: { scope: string }) => (
  <WithRunStrings fallback={<Loading rows={6} />}>
    <Suspense fallback={<Loading rows={6} />}>
      <FirewallTab key={scope} scope={scope} />
    </Suspense>
  </WithRunStrings>
)
