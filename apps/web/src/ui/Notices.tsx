import type { ReactNode } from 'react'
import { useT } from '../messages/index.ts'
import { CodeLine } from './CodeLine.tsx'
import { cx } from './cx.ts'
import { Icon } from './graphics/Icon.tsx'
import { StatusLabel } from './graphics/StatusIcon.tsx'
import { Card } from './page/Section.tsx'

const edges = { plain: 'border-line-2', warn: 'border-warn-fill', critical: 'border-critical-fill' }

/** An inline note, with a coloured left border that shows its severity. */
export function Notice({ tone = 'plain', children }: { tone?: keyof typeof edges; children: ReactNode }) {
  return <div className={cx('max-w-[78ch] border-s-3 py-0.5 ps-4 text-sm text-ink-2', edges[tone])}>{children}</div>
}

/** An empty state: says whether that is good, and offers one action. */
export function EmptyState({ title, children, action }: { title: string; children?: ReactNode; action?: ReactNode }) {
  return (
    <Card variant="empty">
      <p className="font-medium">{title}</p>
      {children !== undefined && <div className="text-sm text-ink-2">{children}</div>}
      {action}
    </Card>
  )
}

type ForbiddenProps = { title?: string; children?: ReactNode; commands?: readonly string[] }

/** A missing permission, and the commands that grant it. */
export function Forbidden({ title, children, commands = [] }: ForbiddenProps) {
  const t = useT()
  return (
    <Card>
      <p className="inline-flex items-center gap-1.75 font-medium">
        <Icon name="lock" size={14} />
        {title ?? t('forbiddenTitle')}
      </p>
      {children !== undefined && <div className="text-sm text-ink-2">{children}</div>}
      {commands.length > 0 && <p className="text-sm text-ink-2">{t('forbiddenTail')}</p>}
      {commands.map((command) => (
        <CodeLine key={command} command={command} />
      ))}
    </Card>
  )
}

/** A value that was not read: a question mark with its reason, never zero. */
export const UnknownValue = ({ why }: { why: string }) => (
  <StatusLabel mark="unknown" tone="unknown" wrap>
    {why}
  </StatusLabel>
)
