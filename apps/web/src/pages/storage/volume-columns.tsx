import type { StorageVolume } from '@steward/pve-format'
import { backupVerdict } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { formatAge, formatDateTime, formatSize, sizeQuantity } from '../../format/index.ts'
import { type T, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, QuantityText, sanitizeInlineName, StatusIcon, UntrustedText, Tag } from '../../ui/index.ts'
import { volumeOwnerOf, type ContentScope, shortVolumeName } from './content.ts'
import { FileActions } from './FileActions.tsx'
import { contentTypeLabel } from './labels.ts'
import { BackupFaultLabel } from '../backups/index.ts'

const sorted = () => null

export function volumeColumns(t: T, cluster: string, place: ContentScope): Column<StorageVolume>[] {
  const columns: Column<StorageVolume>[] = [
    {
      id: 'name',
      head: t('storage:volume'),
      width: '30rem',
      cell: (volume) => (
        <>
          <span className="font-normal">
            <UntrustedText text={shortVolumeName(volume.volid)} max={160} mono />
          </span>
          <Marks volume={volume} />
          <Notes volume={volume} place={place} />
        </>
      ),
    },
    {
      id: 'kind',
      head: t('storage:contentKind'),
      onPhone: 'never',
      width: '9rem',
      cell: ({ content }) => <span className="text-ink-2">{contentTypeLabel(content, t)}</span>,
    },
    {
      id: 'owner',
      head: t('storage:owner'),
      onPhone: 'below',
      width: '13rem',
      cell: (volume) => <OwnerText volume={volume} place={place} cluster={cluster} />,
    },
    { id: 'age', head: t('storage:age'), onPhone: 'below', width: '8rem', cell: ({ ctime }) => <Made at={ctime} /> },
    {
      id: 'size',
      head: t('storage:size'),
      onPhone: 'beside',
      align: 'end',
      cell: ({ size, used }) => (
        <span title={used === undefined ? undefined : t('storage:sizeUsed', { used: formatSize(used) })}>
          <QuantityText quantity={size === undefined ? null : sizeQuantity(size)} />
        </span>
      ),
    },
  ]
  const acts: Column<StorageVolume> = {
    id: 'acts',
    head: t('storage:acts'),
    onPhone: 'below',
    align: 'end',
    width: '13rem',
    cell: (volume) => <FileActions volume={volume} node={place.node} />,
  }
  return [...columns.map((column) => ({ ...column, sortBy: sorted })), acts]
}

/** Jobs write the guest's name into the notes, and the row has that already. */
function Notes({ volume, place }: { volume: StorageVolume; place: ContentScope }) {
  const notes = volume.notes?.trim() ?? ''
  const owner = volumeOwnerOf(volume, place)
  if (notes === '' || ('name' in owner && owner.name === notes)) return null
  return (
    <small className="block text-xs leading-[1.35] font-normal text-ink-2">
      <UntrustedText text={notes} max={160} />
    </small>
  )
}

function Marks({ volume }: { volume: StorageVolume }) {
  const t = useT()
  const labels = [
    volume.protected === 1 && t('storage:protected'),
    volume.encrypted !== undefined && t('storage:encrypted'),
    backupVerdict(volume).state === 'verified' && t('storage:verified'),
  ].filter((word) => word !== false)
  return (
    <>
      {labels.map((word) => (
        <span key={word} className="ms-1.5">
          <Tag text={word} />
        </span>
      ))}
      <BackupFaultLabel backup={volume} />
    </>
  )
}

/** A volume's owner. A missing guest is worded cautiously, because it may only be hidden from this user. */
function OwnerText({ volume, place, cluster }: { volume: StorageVolume; place: ContentScope; cluster: string }) {
  const t = useT()
  const owner = volumeOwnerOf(volume, place)
  if (owner.kind === 'none') return <span className="text-ink-3">–</span>
  if (owner.kind === 'unknown') return <span className="text-ink-2">{owner.id}</span>
  if (owner.kind === 'former') return <span className="text-ink-2">{t('storage:formerGuest', { id: owner.id })}</span>
  if (owner.kind === 'orphan')
    return (
      <span className="inline-flex items-center gap-1.75 align-middle whitespace-normal text-notice">
        <StatusIcon name="notice" />
        <span>{t(volume.content === 'backup' ? 'storage:orphanBackup' : 'storage:orphan', { id: owner.id })}</span>
      </span>
    )
  return (
    <>
      <Link {...paths.guest(cluster, owner.id)} className="max-sm:inline-block max-sm:py-2.5" preload={false}>
        <UntrustedText text={owner.name ?? owner.id} max={48} />
        {owner.name !== null && <span className="text-ink-3 text-xs"> {owner.id}</span>}
      </Link>
      {owner.kind === 'elsewhere' && (
        <small className="text-xs leading-[1.35] flex items-center gap-1.75 align-middle whitespace-normal text-notice">
          <StatusIcon name="notice" />
          <span>{t('storage:elsewhere', { node: sanitizeInlineName(owner.node) })}</span>
        </small>
      )}
    </>
  )
}

function Made({ at }: { at: number | undefined }) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (at === undefined) return <span className="text-ink-3">?</span>
  return (
    <time className="text-ink-2" dateTime={new Date(at * 1000).toISOString()} title={formatDateTime(at, locale)}>
      {t('storage:ago', { age: formatAge(now - at, locale) })}
    </time>
  )
}
