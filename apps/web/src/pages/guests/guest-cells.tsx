import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useTimeDerivedValue } from '../../api/index.ts'
import {
  formatGuestMemory,
  usageFraction,
  worstFindingTone,
  useClusterId,
  useGuestState,
  useFindingsBySubject,
} from '../../cluster/index.ts'
import {
  formatAge,
  formatDateTime,
  formatPercent,
  formatSize,
  percentQuantity,
  sizeQuantity,
} from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  cleanText,
  cx,
  QuantityText,
  Icon,
  StatusIcon,
  Meter,
  UntrustedText,
  StatusLabel,
  Tag,
  toneTextClasses,
} from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'

type Props = { guest: GuestRow }

/** The placeholder for a value that does not apply. An unknown value is shown as "?". */
export const NotApplicable = () => <span className="text-ink-3">–</span>

const isOff = ({ state, unknown, template }: GuestRow) =>
  unknown === null && (state === 'stopped' || state === 'suspended' || template)

/** The time since then in its largest unit. From one minute on, it is rendered once a minute. */
function useAge(since: number | null): string | null {
  const { locale } = useLocale()
  const seconds = useTimeDerivedValue((now) => {
    const age = since === null ? 0 : now - since
    return age < 60 ? age : age - (age % 60)
  })
  return since === null ? null : formatAge(seconds, locale)
}

export function GuestNameCell({ guest }: Props) {
  const t = useT()
  const { mark, tone } = useGuestState(guest)
  const findings = useFindingsBySubject().guest(guest)
  return (
    <span className="flex items-center gap-x-1.75 whitespace-nowrap *:shrink-0">
      <StatusIcon name={mark} />
      <Link
        {...paths.guest(useClusterId(), guest.id)}
        data-name
        className="shrink! truncate hover:underline max-sm:text-base max-sm:after:absolute max-sm:after:inset-0"
      >
        <UntrustedText text={guest.name ?? guest.id} max={63} />
      </Link>
      <span className="text-xs font-normal text-ink-3 tabular-nums">
        {t(guest.kind === 'qemu' ? 'guests:vm' : 'guests:ct')} {guest.name !== null && guest.id}
      </span>
      {guest.runsSteward && (
        <span className="text-ink-3" role="img" title={t('guests:stewardWhy')} aria-label={t('guests:stewardWhy')}>
          <Icon name="home" size={14} />
        </span>
      )}
      {/* The mark of the state already shows this tone. */}
      {worstFindingTone(findings) !== tone && <FindingMark rows={findings} />}
    </span>
  )
}

/** `inNode`: the reason why a node's guests are unknown is shown once, in the heading of the group. */
type StateProps = Props & { inNode: boolean }

export function StateAndAge({ guest, inNode }: StateProps) {
  const { mark, tone, word, reason: why } = useGuestState(guest)
  const reason = inNode && guest.unknown !== null ? null : why
  const age = useAge(mark === 'run' && reason === null ? guest.startedAt : null)
  // The icon already says that it is locked.
  const detail = age ?? (guest.unknown === null ? (guest.lock ?? reason) : reason)
  return (
    <span
      className={cx(
        'block truncate',
        tone !== 'plain' ? toneTextClasses[tone] : isOff(guest) ? 'text-ink-3' : 'text-ink-2',
      )}
      title={cleanText(why === null ? word : `${word} · ${why}`, 200).plain}
    >
      {guest.lock !== null && (
        <span className="me-1 inline-block align-[-1px]">
          <Icon name="lock" size={12} />
        </span>
      )}
      <UntrustedText text={word} max={60} />
      {detail !== null && (
        <span className="text-xs text-ink-3">
          {age === null ? ' · ' : ' '}
          <UntrustedText text={detail} max={160} />
        </span>
      )}
    </span>
  )
}

/** A guest's second line on phones: its address and load if it runs, or else its state. */
export function GuestPhoneSummary({ guest, inNode }: StateProps) {
  const t = useT()
  const { mark, reason } = useGuestState(guest)
  const { address, cpu, memory, memoryMax, lastBackup } = guest
  const load =
    cpu === null
      ? null
      : t('guests:load', { cpu: formatPercent(cpu), memory: formatGuestMemory(usageFraction(memory, memoryMax), t) })
  const isPlain = mark === 'run' && reason === null && (load !== null || lastBackup?.failed === true)
  return (
    <span className="flex gap-x-1 ps-4.75 text-xs font-normal whitespace-nowrap text-ink-3">
      {address && <span className="max-w-3/4 shrink-0 truncate">{address.text} ·</span>}
      {!isPlain ? (
        <StateAndAge guest={guest} inNode={inNode} />
      ) : lastBackup?.failed ? (
        <span className="truncate text-warn">{t('guests:backupFailedLong')}</span>
      ) : (
        <span className="truncate">{load}</span>
      )}
    </span>
  )
}

type LoadProps = Props & { isSlim: boolean }

function Load({ guest, isSlim, fraction, label }: LoadProps & { fraction: number | null; label: string }) {
  const isIdle = isOff(guest)
  return (
    <>
      <span className="w-9.5 shrink-0 text-end whitespace-nowrap">
        {isIdle ? <NotApplicable /> : <QuantityText quantity={fraction === null ? null : percentQuantity(fraction)} />}
      </span>
      {!isSlim && (
        <span className="flex w-12.5" aria-hidden="true">
          {!isIdle && <Meter fraction={fraction} label={label} />}
        </span>
      )}
    </>
  )
}

export function CpuCell({ guest, isSlim }: LoadProps) {
  const t = useT()
  return (
    <span className="flex items-center gap-2">
      <Load guest={guest} isSlim={isSlim} fraction={guest.cpu} label={t('guests:cpu')} />
    </span>
  )
}

export function MemoryCell({ guest, isSlim }: LoadProps) {
  const t = useT()
  const fraction = usageFraction(guest.memory, guest.memoryMax)
  if (fraction !== null && fraction > 1)
    return (
      <span className="block truncate" title={formatGuestMemory(fraction, t)}>
        {formatGuestMemory(fraction, t)}
      </span>
    )
  return (
    <span className="flex items-center gap-2 *:shrink-0">
      <Load guest={guest} isSlim={isSlim} fraction={fraction} label={t('guests:memory')} />
      {!isSlim && guest.memoryMax !== null && (
        <span className="text-xs whitespace-nowrap text-ink-3">{formatSize(guest.memoryMax)}</span>
      )}
    </span>
  )
}

/** PVE says 0 for a guest without a boot disk. */
export const DiskCell = ({ guest: { diskMax } }: Props) =>
  diskMax === 0 ? <NotApplicable /> : <QuantityText quantity={diskMax === null ? null : sizeQuantity(diskMax)} />

export function BackupCell({ guest }: Props) {
  const t = useT()
  const { locale } = useLocale()
  const { lastBackup } = guest
  const at = lastBackup?.at ?? null
  const age = useAge(at)
  const tooOld = useFindingsBySubject()
    .guest(guest)
    .find(({ rule }) => rule === 'guest-backup-old')
  if (lastBackup === null)
    return (
      <span className="text-ink-3" title={t('guests:backupUnknown')}>
        ?
      </span>
    )
  const text = lastBackup.failed
    ? t('guests:backupFailed')
    : age === null
      ? t('guests:backupNone')
      : t('addresses:age', { age })
  const tone = lastBackup.failed ? 'warn' : tooOld && (worstFindingTone([tooOld]) ?? 'notice')
  return (
    <span
      className={cx('whitespace-nowrap', age === null ? 'text-ink-3' : 'text-ink-2')}
      title={at === null ? undefined : t('guests:backupAt', { time: formatDateTime(at, locale) })}
    >
      {tone ? (
        <StatusLabel mark={tone} tone={tone === 'notice' ? 'plain' : tone}>
          {text}
        </StatusLabel>
      ) : (
        text
      )}
    </span>
  )
}

const tagsShown = 2

export function TagsCell({ tags }: { tags: readonly string[] }) {
  return (
    <span className="flex gap-1 overflow-hidden whitespace-nowrap" title={cleanText(tags.join(', '), 400).plain}>
      {tags.slice(0, tagsShown).map((tag) => (
        <Tag key={tag} text={tag} />
      ))}
      {tags.length > tagsShown && <span className="text-xs text-ink-3"> +{tags.length - tagsShown}</span>}
    </span>
  )
}
