import type { GuestRow } from '@steward/contracts'
import { useTimeDerivedValue } from '../api/index.ts'
import { formatAge } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { CopyButton, cx } from '../ui/index.ts'

/** An address older than this is stale: a running guest is queried at least once a day. */
const oldAfterSec = 25 * 3600

type Props = {
  guest: Pick<GuestRow, 'address' | 'addresses' | 'state'>
  /** `hover`: the button appears when its table row is pointed at or has the focus. */
  copy?: 'always' | 'hover' | 'never'
}

/** The last known IP address of a guest. Its tooltip lists the others. */
export function GuestAddress({ guest: { address, addresses, state }, copy = 'always' }: Props) {
  const t = useT()
  const { locale } = useLocale()
  const toldAt = address?.toldAt ?? null
  // Whole minutes, so that a long list is not rendered every second.
  const ageSec = useTimeDerivedValue((now) => (toldAt === null ? 0 : Math.max(1, Math.floor((now - toldAt) / 60)) * 60))
  if (!address)
    return (
      <span className="text-ink-3" title={t('addresses:unknown')}>
        –
      </span>
    )
  const age = formatAge(ageSec, locale)
  const isOld = toldAt !== null && (state !== 'running' || ageSec > oldAfterSec)
  const source = toldAt === null ? t('addresses:configured') : t('addresses:reported', { age })
  return (
    <span className="inline-flex max-w-full items-center gap-x-1.5 align-middle whitespace-nowrap">
      <span
        className={cx('truncate tabular-nums', isOld && 'text-ink-3')}
        title={[...addresses.map(({ text }) => text), source].join('\n')}
      >
        {address.text}
      </span>
      {isOld && <span className="shrink-1000 truncate text-xs text-ink-3">{t('addresses:age', { age })}</span>}
      {copy !== 'never' && (
        <span
          className={cx(
            '-my-1 flex',
            copy === 'hover' && 'opacity-0 touch:opacity-100 [tr:focus-within_&]:opacity-100 [tr:hover_&]:opacity-100',
          )}
        >
          <CopyButton text={address.text} short />
        </span>
      )}
    </span>
  )
}
