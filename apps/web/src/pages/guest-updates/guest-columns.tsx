import { Link } from '@tanstack/react-router'
import { formatAge } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, cx, sanitizeInlineName, Tag, UnknownValue, UntrustedText } from '../../ui/index.ts'
import { type GuestLine, mayJoinBatch, timelineOf, totalSecOf } from './groups.ts'
import type { GuestUpdateList } from './use-guest-updates.ts'

export const phaseClasses = {
  saveSec: 'bg-line-2',
  installSec: 'bg-ink-2',
  rebootSec: 'inset-ring-[1.5px] inset-ring-ink-2',
  checkSec: 'bg-line',
}
export const phases = ['saveSec', 'installSec', 'rebootSec', 'checkSec'] as const

const tagsAtMost = 2
const pickClass = 'grid size-6 cursor-pointer place-items-center touch:size-touch *:size-4 *:accent-accent'

export function GuestName({ line: { guest }, cluster }: { line: GuestLine; cluster: string }) {
  return (
    <>
      <Link {...paths.guest(cluster, guest.id, 'updates')}>
        <UntrustedText text={guest.name ?? guest.id} max={63} />
      </Link>{' '}
      <span className="text-xs font-normal text-ink-3">{guest.id}</span>
    </>
  )
}

function Lane({ line: { estimate }, startsAt, total }: { line: GuestLine; startsAt: number; total: number }) {
  if (!estimate) return null
  const share = (seconds: number) => `${(seconds / total) * 100}%`
  return (
    <span aria-hidden="true" className="relative block h-2.5">
      <span
        className="absolute inset-y-0 flex gap-px"
        style={{ insetInlineStart: share(startsAt), width: share(totalSecOf(estimate)) }}
      >
        {phases.map(
          (phase) =>
            estimate[phase] > 0 && (
              <i
                key={phase}
                className={cx('rounded-[1px]', phaseClasses[phase])}
                style={{ flexGrow: estimate[phase] }}
              />
            ),
        )}
      </span>
    </span>
  )
}

function SecurityFixes({ names, t }: { names: readonly string[] | null; t: T }) {
  if (names === null) return <UnknownValue why={t('guestUpdates:securityUnknown')} />
  if (names.length === 0) return <span className="text-ink-3 max-sm:hidden">–</span>
  return (
    <span className="flex flex-wrap items-center gap-1">
      {names.slice(0, tagsAtMost).map((name) => (
        <Tag key={name} text={name} />
      ))}
      {names.length > tagsAtMost && <span className="text-xs text-ink-3">+{names.length - tagsAtMost}</span>}
    </span>
  )
}

function describeDowntime({ estimate, count }: GuestLine, t: T): string {
  if (estimate && estimate.rebootSec > 0)
    return t('guestUpdates:rebootOf', { minutes: Math.ceil(estimate.rebootSec / 60) })
  return t(count?.needsReboot ? 'guestUpdates:needsReboot' : 'guestUpdates:noReboot')
}

export function guestColumns(list: GuestUpdateList, { t, cluster, now }: { t: T; cluster: string; now: number }) {
  const selected = new Set(list.selected.map(({ vmid }) => vmid))
  const selectable = list.waiting.filter(mayJoinBatch).map(({ vmid }) => vmid)
  const { startsAt, totalSec } = timelineOf(list.selected, list.atOnce)
  const columns: Column<GuestLine>[] = [
    {
      id: 'pick',
      head: t('guests:selectAll'),
      headCell: selectable.length > 0 && (
        <label className={cx(pickClass, '-mb-1')}>
          <input
            type="checkbox"
            aria-label={t('guests:selectAll')}
            checked={selected.size === selectable.length}
            onChange={({ target }) => list.select(selectable, target.checked)}
          />
        </label>
      ),
      onPhone: 'actions',
      width: '2rem',
      cell: (line) =>
        mayJoinBatch(line) && (
          <label className={pickClass}>
            <input
              type="checkbox"
              aria-label={t('guests:select', { name: sanitizeInlineName(line.guest.name ?? line.guest.id, 63) })}
              checked={selected.has(line.vmid)}
              onChange={({ target }) => list.select([line.vmid], target.checked)}
            />
          </label>
        ),
    },
    // The widths line up with the nodes' table above.
    {
      id: 'name',
      head: t('guestUpdates:guest'),
      width: '10rem',
      cell: (line) => <GuestName line={line} cluster={cluster} />,
    },
    {
      id: 'system',
      head: t('guestUpdates:system'),
      width: '9.5rem',
      onPhone: 'never',
      cell: ({ count }) => count && <UntrustedText text={count.system} max={32} />,
    },
    {
      id: 'count',
      head: t('updates:packages'),
      width: '7rem',
      onPhone: 'below',
      cell: ({ count }) => count && t('updates:count', { count: count.packages }),
    },
    {
      id: 'security',
      head: t('updates:securityFixes'),
      width: '9.5rem',
      onPhone: 'below',
      cell: ({ count }) => count && <SecurityFixes names={count.security} t={t} />,
    },
    { id: 'downtime', head: t('updates:downtime'), onPhone: 'below', cell: (line) => describeDowntime(line, t) },
    {
      id: 'checked',
      head: t('guestUpdates:checked'),
      onPhone: 'never',
      from: 'md',
      cell: ({ count }) =>
        count && (
          <span className="text-ink-2">{t('guestUpdates:ago', { age: formatAge(now - count.at, localeOf(t)) })}</span>
        ),
    },
    {
      id: 'order',
      head: totalSec > 0 ? t('updates:takes', { minutes: Math.ceil(totalSec / 60) }) : t('updates:order'),
      onPhone: 'never',
      from: 'lg',
      width: '14rem',
      cell(line) {
        const start = startsAt.get(line.vmid)
        return start !== undefined && <Lane line={line} startsAt={start} total={totalSec} />
      },
    },
  ]
  return columns
}
