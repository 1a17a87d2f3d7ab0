import type { Locale } from '@steward/messages'
import { type ReactNode, Suspense, use } from 'react'
import { loadHelpTexts, loadRuleTexts, loadRunTexts, useSpeech } from '../../messages/index.ts'
import { Loading } from './Loading.tsx'

type Props = { load: (locale: Locale) => Promise<void>; fallback: ReactNode; children: ReactNode }

/** Shows its children once texts that are fetched by themselves are there. */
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

/** For the words of the rules; `rows` are the lines of the placeholder. */
export const RuleTexts = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <LateTexts load={loadRuleTexts} fallback={<Loading rows={rows} />}>
    {children}
  </LateTexts>
)

/** For guides, and for what holds up a guest. */
export const HelpTexts = ({ rows, children }: { rows: number; children: ReactNode }) => (
  <LateTexts load={loadHelpTexts} fallback={<Loading rows={rows} />}>
    {children}
  </LateTexts>
)

/** For the words of runs. */
export const RunTexts = ({ fallback = null, children }: { fallback?: ReactNode; children: ReactNode }) => (
  <LateTexts load={loadRunTexts} fallback={fallback}>
    {children}
  </LateTexts>
)
