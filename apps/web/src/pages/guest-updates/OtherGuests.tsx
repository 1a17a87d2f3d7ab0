import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { useClusterId, ClusterFrame } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, type Column, DataTable, Loading, sanitizeInlineName, Section, WithRunStrings } from '../../ui/index.ts'
import type { GuestLine } from './groups.ts'
import { GuestName } from './GuestName.tsx'
import { PackageObstacle } from './ObstacleText.tsx'
import { isNoteworthy, ResultLabel } from './ResultLabel.tsx'
import { TurnOnDialog } from './TurnOnDialog.tsx'
import { useDailyCheck } from './use-daily-check.ts'
import type { GuestUpdateList } from './use-guest-updates.ts'

export type ReasonRow = { key: string; name: ReactNode; text: ReactNode }
/** `more`: rows that follow those of the guests. */
type Props = { list: GuestUpdateList; more: readonly ReasonRow[] }

/** What the next update leaves out, with the reason. */
export function OtherGuests({ list, more }: Props) {
  return (
    <ClusterFrame source={list} rows={4}>
      <WithRunStrings fallback={<Loading rows={4} />}>
        <NotIncluded list={list} more={more} />
      </WithRunStrings>
    </ClusterFrame>
  )
}

/** What the user should know before updating a guest. */
export function noteOf({ last, count }: GuestLine, t: T): ReactNode {
  if (last && isNoteworthy(last))
    return (
      <div className="sm:ps-9">
        <WithRunStrings>
          <ResultLabel result={last} />
        </WithRunStrings>
      </div>
    )
  if (!count?.needsReview && !count?.brokeBefore) return null
  return (
    <p className="text-ink-2 sm:ps-9">
      {t(count.needsReview ? 'guestUpdates:needsReview' : 'guestUpdates:brokeBefore')}
    </p>
  )
}

export function ScheduleLink({ list }: { list: GuestUpdateList }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { all, isLoading } = useDailyCheck()
  const [next] = all
    .filter(({ definition }) => definition.action.kind === 'guest-updates')
    .toSorted((a, b) => (a.next?.at ?? Infinity) - (b.next?.at ?? Infinity))
  if (next?.next)
    return (
      <Link {...paths.scheduleForm(cluster, { id: String(next.id) })} className="tap link-action">
        {t('guestUpdates:nextUpdate', { time: formatDateTime(next.next.at, locale) })}
      </Link>
    )
  if (isLoading || list.checkable.length === 0) return null
  const vmids = list.checkable.map(({ vmid }) => vmid).join()
  return (
    <Link {...paths.scheduleForm(cluster, { action: 'guest-updates', vmids })} className="tap link-action">
      {t('guestUpdates:schedule')}
    </Link>
  )
}

/** Longer lists end with a count. */
const maxNames = 30

const reasonColumns = (t: T): Column<ReasonRow>[] => [
  { id: 'name', head: t('updates:name'), width: '14rem', cell: ({ name }) => name },
  {
    id: 'reason',
    head: t('guestUpdates:state'),
    onPhone: 'below',
    cell: ({ text }) => <div className="text-ink-2">{text}</div>,
  },
]

function NotIncluded({ list, more }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const [isTurningOn, setTurningOn] = useState(false)
  const { waiting, upToDate, unchecked, off, excluded } = list
  const noted = upToDate.filter(({ last, count }) => (last && isNoteworthy(last)) || count?.needsReboot)
  const quiet = upToDate.filter((line) => !noted.includes(line))
  const candidates = off.filter(({ mayConfigure }) => mayConfigure)
  const names = (lines: readonly GuestLine[]) =>
    lines
      .slice(0, maxNames)
      .map(({ guest }) => sanitizeInlineName(guest.name ?? guest.id, 40))
      .join(t('comma')) + (lines.length > maxNames ? ` +${lines.length - maxNames}` : '')
  const single = (line: GuestLine, text: ReactNode) => ({
    key: line.guest.id,
    name: <GuestName line={line} cluster={cluster} />,
    text,
  })
  const summary = (key: 'upToDate' | 'off', lines: readonly GuestLine[]) =>
    lines.length === 0
      ? []
      : {
          key,
          name: t('updates:guests', { count: lines.length }),
          text: t(`guestUpdates:${key}List`, { names: names(lines) }),
        }
  const rows = [
    ...noted.map((line) =>
      single(
        line,
        line.last && isNoteworthy(line.last) ? <ResultLabel result={line.last} /> : t('guestUpdates:rebootLeft'),
      ),
    ),
    ...[...unchecked, ...excluded].map((line) =>
      single(
        line,
        <div className="grid gap-1">
          {line.last && isNoteworthy(line.last) && <ResultLabel result={line.last} />}
          <span>
            <PackageObstacle guest={line.guest} row={line} />
          </span>
        </div>,
      ),
    ),
    summary('upToDate', quiet),
    summary('off', off),
    more,
  ].flat()
  if (rows.length === 0) return null
  const label = t(waiting.length + more.length > 0 ? 'guestUpdates:notIncluded' : 'guestUpdates:guests')
  const turnOn = candidates.length > 0 && (
    <Button size="small" onClick={() => setTurningOn(true)}>
      {t('guestUpdates:turnOn')}
    </Button>
  )
  return (
    <Section label={label} action={turnOn || (waiting.length === 0 && <ScheduleLink list={list} />)}>
      <DataTable label={label} rows={rows} keyOf={({ key }) => key} columns={reasonColumns(t)} />
      {isTurningOn && <TurnOnDialog lines={candidates} onClose={() => setTurningOn(false)} />}
    </Section>
  )
}
