import { Link } from '@tanstack/react-router'
import { NodeStateText } from '../../cluster/index.ts'
import type { T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, cx, sanitizeInlineName, UntrustedText, Tag, UnknownValue } from '../../ui/index.ts'
import { totalMinutesOf, type GuestOutage } from './estimate.ts'
import type { NodeLine } from './use-node-lines.ts'

export const phaseClasses = {
  migrate: 'bg-line-2',
  install: 'bg-ink-2',
  reboot: 'inset-ring-[1.5px] inset-ring-ink-2',
}
const tagsAtMost = 2
const namesAtMost = 3

function sayOutage({ guests, minutes }: GuestOutage, t: T): string {
  const names =
    guests.length > namesAtMost
      ? t('updates:guests', { count: guests.length })
      : guests.map(({ name, id }) => sanitizeInlineName(name ?? id, 30)).join(t('comma'))
  return t('updates:outage', { names, minutes })
}

function Lane({ line: { estimate, startsAt }, total }: { line: NodeLine; total: number }) {
  if (!estimate || total === 0) return null
  const share = (minutes: number) => `${(minutes / total) * 100}%`
  return (
    <span aria-hidden="true" className="flex h-2.5 gap-px" style={{ paddingInlineStart: share(startsAt) }}>
      <span className="flex gap-px" style={{ width: `${(totalMinutesOf(estimate) / (total - startsAt)) * 100}%` }}>
        {estimate.phases.map(({ kind, minutes }, index) => (
          // oxlint-disable-next-line react/no-array-index-key -- guests migrate twice, and phases keep their order
          <i key={index} className={cx('rounded-[1px]', phaseClasses[kind])} style={{ flexGrow: minutes }} />
        ))}
      </span>
    </span>
  )
}

/** `total`: the minutes that all nodes take, or 0 while that is not known. */
export const nodeColumns = (t: T, cluster: string, total: number): Column<NodeLine>[] => [
  {
    id: 'node',
    head: t('nodes:node'),
    width: '12rem',
    cell: ({ node: { name } }) => (
      <Link {...paths.node(cluster, name, 'updates')}>
        <UntrustedText text={name} max={63} />
      </Link>
    ),
  },
  {
    id: 'version',
    head: 'pve-manager',
    width: '9.5rem',
    onPhone: 'below',
    cell: ({ node: { version }, after }) => (
      <>
        <UntrustedText text={version ?? '?'} max={40} />
        {after !== null && after !== version && (
          <>
            {' → '}
            <UntrustedText text={after} max={40} />
          </>
        )}
      </>
    ),
  },
  {
    id: 'count',
    head: t('updates:packages'),
    onPhone: 'beside',
    width: '7rem',
    cell: ({ node, count, isUnread, isOld, isUnrefreshed }) => {
      if (count === 0 && (isOld || isUnrefreshed))
        return <UnknownValue why={t(isOld ? 'updates:old' : 'updates:unrefreshed')} />
      if (count !== null) return count === 0 ? t('updates:upToDate') : t('updates:count', { count })
      if (node.state !== 'online') return <NodeStateText node={node} />
      return isUnread ? <UnknownValue why={t('updates:unread')} /> : '…'
    },
  },
  {
    id: 'secure',
    head: t('updates:securityFixes'),
    onPhone: 'below',
    width: '9.5rem',
    cell: ({ secure, isReadingFixes }) =>
      secure.length === 0 ? (
        <span className="text-ink-3 max-sm:hidden">{isReadingFixes ? '…' : '–'}</span>
      ) : (
        <span className="flex flex-wrap items-center gap-1">
          {secure.slice(0, tagsAtMost).map((name) => (
            <Tag key={name} text={name} />
          ))}
          {secure.length > tagsAtMost && <span className="text-xs text-ink-3">+{secure.length - tagsAtMost}</span>}
        </span>
      ),
  },
  {
    id: 'downtime',
    head: t('updates:downtime'),
    onPhone: 'below',
    cell: ({ hasWork, estimate, hasNoPlan }) => {
      if (!hasWork) return <span className="text-ink-3 max-sm:hidden">–</span>
      if (!estimate) return hasNoPlan ? <UnknownValue why={t('updates:noEstimate')} /> : '…'
      return estimate.outages.map((outage) => sayOutage(outage, t)).join(' · ') || t('updates:noDowntime')
    },
  },
  {
    id: 'order',
    head: total > 0 ? t('updates:takes', { minutes: Math.ceil(total) }) : t('updates:order'),
    onPhone: 'never',
    from: 'lg',
    width: '14rem',
    cell: (line) => <Lane line={line} total={total} />,
  },
]
