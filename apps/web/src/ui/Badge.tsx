import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { UntrustedText } from './UntrustedText.tsx'

const kinds = {
  critical: 'bg-critical-fill text-on-critical',
  warn: 'bg-warn-fill text-on-warn',
  notice: 'text-notice inset-ring inset-ring-notice',
  ok: 'text-ink-2 inset-ring inset-ring-line-2',
  unknown: 'bg-hatch text-ink-2 inset-ring inset-ring-line-2',
  frozen: 'bg-frozen-wash text-frozen inset-ring inset-ring-frozen',
  live: 'bg-accent-wash text-accent',
}

/** The status badge of a finding or a run. A filled one always means "this is a problem". */
export function Badge({ kind, children }: { kind: keyof typeof kinds; children: ReactNode }) {
  return (
    <span
      className={cx(
        'inline-flex h-5 items-center gap-1.25 rounded-sm px-1.5 text-xs leading-none font-semibold whitespace-nowrap tabular-nums forced-colors:border',
        kinds[kind],
      )}
    >
      {children}
    </span>
  )
}

/** One of PVE's tags. */
export function Tag({ text }: { text: string }) {
  return (
    <span className="inline-block rounded-sm border border-line px-1.25 text-xs leading-4.5 whitespace-nowrap text-ink-2">
      <UntrustedText text={text} max={32} />
    </span>
  )
}
