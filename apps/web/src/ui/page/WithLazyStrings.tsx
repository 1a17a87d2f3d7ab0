import type { Locale } from '@steward/messages'
import { type ReactNode, Suspense, use } from 'react'
import { loadHelpStrings, loadRuleStrings, loadRunStrings, useLocale } from '../../messages/index.ts'
import { Loading } from './Loading.tsx'

type Props = { load: (locale: Locale) => Promise<void>; fallback: ReactNode; children: ReactNode }

/** Renders its children once lazily loaded strings have arrived. */
export function WithLazyStrings({ load, fallback, children }: Props) {
  return (
    <Suspense fallback={fallback}>
      <AwaitStrings load={load}>{children}</AwaitStrings>
    </Suspense>
  )
}

/** Suspends the enclosing boundary, for content that must appear together with its neighbours. */
export function AwaitStrings({ load, children }: Pick<Props, 'load' | 'children'>) {
  use(load(useLocale().locale))
  return children
}

/** Waits for the rules' strings. `rows` is the number of placeholder lines. */
export const WithRuleStrings = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <WithLazyStrings load={loadRuleStrings} fallback={<Loading rows={rows} />}>
    {children}
  </WithLazyStrings>
)

/** Waits for the strings of the guides and the stuck diagnosis. */
export const WithHelpStrings = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <WithLazyStrings load={loadHelpStrings} fallback={<Loading rows={rows} />}>
    {children}
  </WithLazyStrings>
)

/** Waits for the strings of runs. */
export const WithRunStrings = ({ fallback = null, children }: { fallback?: ReactNode; children: ReactNode }) => (
  <WithLazyStrings load={loadRunStrings} fallback={fallback}>
    {children}
  </WithLazyStrings>
)
