import type { Locale } from '@steward/messages'
import { type ReactNode, Suspense, use } from 'react'
import { loadHelpTexts, loadRuleTexts, loadRunTexts, useSpeech } from '../../messages/index.ts'
import { Loading } from './Loading.tsx'

type Props = { load: (locale: Locale) => Promise<void>; fallback: ReactNode; children: ReactNode }

/** Renders its children once lazily loaded strings have arrived. */
export function LateTexts({ load, fallback, children }: Props) {
  return (
    <Suspense fallback={fallback}>
      <Loaded load={load}>{children}</Loaded>
    </Suspense>
  )
}

function Loaded({ load, children }: Pick<Props, 'load' | 'children'>) {
  use(load(useSpeech().locale))
  return children
}

/** Waits for the rules' strings. `rows` is the number of placeholder lines. */
export const RuleTexts = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <LateTexts load={loadRuleTexts} fallback={<Loading rows={rows} />}>
    {children}
  </LateTexts>
)

/** Waits for the strings of the guides and the stuck diagnosis. */
export const HelpTexts = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <LateTexts load={loadHelpTexts} fallback={<Loading rows={rows} />}>
    {children}
  </LateTexts>
)

/** Waits for the strings of runs. */
export const RunTexts = ({ fallback = null, children }: { fallback?: ReactNode; children: ReactNode }) => (
  <LateTexts load={loadRunTexts} fallback={fallback}>
    {children}
  </LateTexts>
)
