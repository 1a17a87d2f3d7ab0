import type { ReactNode } from 'react'
import { cx } from '../cx.ts'

// A shape for each state, so that colour is never alone: they must be distinguishable in greyscale.
const shapes = {
  ok: <circle cx="6" cy="6" r="3" fill="var(--color-ink-2)" />,
  run: <circle cx="6" cy="6" r="3.5" fill="var(--color-ink)" />,
  stop: <circle cx="6" cy="6" r="3.25" fill="none" stroke="var(--color-ink-3)" strokeWidth="1.5" />,
  off: <path d="M2.5 6h7" stroke="var(--color-ink-3)" strokeWidth="1.75" />,
  paused: <path d="M4 2.5v7M8 2.5v7" stroke="var(--color-ink-2)" strokeWidth="2" />,
  busy: (
    <>
      <circle cx="6" cy="6" r="4" fill="none" stroke="var(--color-line-2)" strokeWidth="1.75" />
      <path d="M6 2a4 4 0 0 1 4 4" fill="none" stroke="var(--color-accent)" strokeWidth="1.75" />
    </>
  ),
  template: (
    <path d="M4.2 3.5v-2h6.3v6.3h-2M1.5 4.2h6.3v6.3H1.5z" fill="none" stroke="var(--color-ink-3)" strokeWidth="1.25" />
  ),
  notice: <path d="M6 1.3 10.7 6 6 10.7 1.3 6z" fill="none" stroke="var(--color-notice)" strokeWidth="1.5" />,
  warn: <path d="M6 .8 11.7 11H.3z" fill="var(--color-warn)" />,
  critical: (
    <>
      <rect x=".75" y=".75" width="10.5" height="10.5" rx="1" fill="var(--color-critical-fill)" />
      <path d="M3.3 6h5.4" stroke="var(--color-on-critical)" strokeWidth="2" />
    </>
  ),
  unknown: (
    <circle cx="6" cy="6" r="4" fill="none" stroke="var(--color-unknown)" strokeWidth="1.5" strokeDasharray="2 2.18" />
  ),
  frozen: <path d="M6 .8v10.4M1.5 3.4l9 5.2M10.5 3.4l-9 5.2" stroke="var(--color-frozen)" strokeWidth="1.5" />,
} as const

export type StatusIconName = keyof typeof shapes

export function StatusIcon({ name, size = 12 }: { name: StatusIconName; size?: number }) {
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 12 12"
      aria-hidden="true"
      className={name === 'busy' ? 'animate-turn' : undefined}
    >
      {shapes[name]}
    </svg>
  )
}

export type Tone = 'critical' | 'warn' | 'notice' | 'ok' | 'unknown' | 'frozen' | 'plain'

/** Text colour classes by state. Use them only beside the state's icon, or on a number that conveys the same. */
export const toneTextClasses: Record<Tone, string> = {
  critical: 'text-critical',
  warn: 'text-warn',
  notice: 'text-notice',
  ok: 'text-ok',
  unknown: 'text-unknown',
  frozen: 'text-frozen',
  plain: '',
}

type StateProps = { mark: StatusIconName; tone?: Tone; wrap?: boolean; children: ReactNode }

/** A state's icon with its label. `tone` colours the label only for states that need attention. */
export function StatusLabel({ mark, tone = 'plain', wrap = false, children }: StateProps) {
  return (
    <span
      className={cx(
        // The mark is aligned with the first line of several.
        'inline-flex items-start gap-1.75 align-middle *:[svg]:mt-[calc((1lh-0.75rem)/2)]',
        wrap ? 'whitespace-normal' : 'whitespace-nowrap max-sm:whitespace-normal',
        toneTextClasses[tone],
      )}
    >
      <StatusIcon name={mark} />
      <span>{children}</span>
    </span>
  )
}
