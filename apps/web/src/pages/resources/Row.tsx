import type { ResourceRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { GuestLinks, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatAge } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { cx, sanitizeInlineName, StatusLabel, UnknownValue, UntrustedText } from '../../ui/index.ts'
import { useRowControls, type EditableRow } from './use-row-controls.tsx'

type Props = EditableRow & { hasProblem: boolean }

export const rowGrid =
  'grid grid-cols-[minmax(0,1fr)_auto] items-center gap-x-4 sm:grid-cols-[minmax(0,3fr)_minmax(0,4fr)_minmax(0,3fr)_7rem]'

/** Name, meaning, state, the most likely verb, and a menu with the others. */
export function Row({ kind, row, hasProblem, editor }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { form, controls } = useRowControls({ kind, row, editor })
  const guests = useGuests().rows.filter(({ vmid }) => row.guests.includes(vmid))
  // A row that is named after its only guest does not name it twice.
  const owner = guests.find((guest) => guests.length === 1 && row.name.startsWith(`${guest.name} `))
  const name = sanitizeInlineName(row.name, 130)
  if (form) return <li>{form}</li>
  return (
    <li className={cx(rowGrid, 'min-h-10 gap-y-1 border-b border-line py-1.5 wrap-anywhere last:border-b-0')}>
      <div>
        <b className="font-medium">
          {owner ? (
            <Link {...paths.guest(cluster, owner.id)} className="link-quiet tap">
              {name}
            </Link>
          ) : (
            name
          )}
        </b>
        {row.note !== null && (
          <p className="text-xs text-ink-3">
            <UntrustedText text={row.note} max={200} />
          </p>
        )}
      </div>
      <div className={cx('text-ink-2 max-sm:col-span-2', !row.state && 'sm:col-span-2')}>
        {row.meaning.map((part) => translateRunMessage(t, part)).join(' · ')}
        {guests.length > 0 && !owner && <GuestLinks guests={guests} />}
      </div>
      {row.state && (
        <div className="max-sm:col-span-2">
          <RowState state={row.state} hasProblem={hasProblem} />
        </div>
      )}
      <div className="flex items-center justify-end gap-3 max-sm:col-start-2 max-sm:row-start-1 touch:gap-5">
        {controls}
      </div>
    </li>
  )
}

export function RowState({
  state: { mark, says, succeededAt, error },
  hasProblem = false,
}: {
  state: NonNullable<ResourceRow['state']>
  hasProblem?: boolean
}) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (mark === 'unknown') return <UnknownValue why={translateRunMessage(t, says)} />
  const age = succeededAt === null ? null : formatAge(Math.max(0, now - succeededAt), locale)
  return (
    <>
      <StatusLabel
        mark={hasProblem && mark === 'ok' ? 'warn' : mark}
        {...((mark === 'critical' || mark === 'warn') && { tone: mark })}
        wrap
      >
        {translateRunMessage(t, says)}
        {age !== null && ` · ${t(mark === 'ok' ? 'resources:ago' : 'resources:succeeded', { age })}`}
      </StatusLabel>
      {error !== null && (
        <span className="block text-xs wrap-anywhere text-ink-3">
          <UntrustedText text={error} max={300} mono />
        </span>
      )}
    </>
  )
}
