import type { ReactNode } from 'react'
import { cx } from '../cx.ts'
import { Icon } from '../graphics/Icon.tsx'
import { StatusIcon, type StatusIconName } from '../graphics/StatusIcon.tsx'
import { Section } from './Section.tsx'

export type ResultLine = {
  text: string
  small?: string | undefined
  mark?: StatusIconName
  /** For a line that only says that nothing happens. */
  isQuiet?: boolean
  action?: ReactNode
  below?: ReactNode
}

export const ResultColumns = ({ children }: { children: ReactNode }) => (
  <div className="grid gap-x-10 md:grid-cols-3">{children}</div>
)

/** A short list of facts or suggestions. Without lines it takes no column. */
export function ResultColumn({ label, lines }: { label: string; lines: readonly ResultLine[] }) {
  if (lines.length === 0) return null
  return (
    <Section label={label} bare>
      <ul className="text-sm leading-[1.4]">
        {lines.map(({ text, small, mark, isQuiet, action, below }) => (
          <li key={`${text} ${small}`} className="flex items-start gap-2 border-t border-line py-2 *:[svg]:mt-1">
            {mark === 'ok' ? <Icon name="check" size={12} /> : mark && <StatusIcon name={mark} />}
            <div className={cx('min-w-0 flex-1 wrap-anywhere', isQuiet && 'text-ink-3')}>
              {text}
              {small !== undefined && <span className="block pt-0.5 text-xs text-ink-3">{small}</span>}
              {below}
            </div>
            {action}
          </li>
        ))}
      </ul>
    </Section>
  )
}
