import { type BackupFile, routes } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { basePath, buildPath } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDateTime, formatSize } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, DataTable, EmptyState, sanitizeInlineName, TextField, UntrustedText } from '../../ui/index.ts'

type Props = { node: string; volume: string; entries: readonly BackupFile[] }

const canOpen = ({ kind }: BackupFile) => kind === 'directory' || kind === 'disk'
const filterFrom = 20

export function FileTable({ node, volume, entries }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const [filter, setFilter] = useState('')
  if (entries.length === 0) return <EmptyState title={t('backupFiles:empty')} />
  const rows = entries
    .filter(({ name }) => name.toLowerCase().includes(filter.toLowerCase()))
    .toSorted((a, b) => Number(canOpen(b)) - Number(canOpen(a)) || a.name.localeCompare(b.name))

  const columns = columnsOf({ t, locale }, { cluster, node, volume })
  return (
    <>
      {entries.length > filterFrom && (
        <div className="max-w-88">
          <TextField
            type="search"
            label={t('backupFiles:filter')}
            value={filter}
            onChange={({ target }) => setFilter(target.value)}
          />
        </div>
      )}
      {rows.length === 0 ? (
        <EmptyState title={t('storage:noneFits')} />
      ) : (
        <DataTable label={t('backupFiles:title')} columns={columns} rows={rows} keyOf={({ path }) => path} />
      )}
      <p className="text-sm text-ink-3">{t('backupFiles:note')}</p>
    </>
  )
}

function columnsOf(
  { t, locale }: Pick<ReturnType<typeof useLocale>, 't' | 'locale'>,
  { cluster, node, volume }: { cluster: string; node: string; volume: string },
): Column<BackupFile>[] {
  function download({ kind, path, name, bytes }: BackupFile) {
    // Without its size, a file that was cut short could not be told from a whole one.
    if (kind !== 'directory' && (kind !== 'file' || bytes === null)) return null
    const query = { volume, path, bytes: kind === 'file' ? bytes : undefined }
    const verb = t(kind === 'file' ? 'backupFiles:download' : 'backupFiles:downloadZip')
    return (
      <a
        download
        href={`${basePath}${buildPath(routes.downloadBackupFile.path, { cluster, node }, query)}`}
        aria-label={t('guestSettings:verbOf', { verb, label: sanitizeInlineName(name, 255) })}
        className="tap whitespace-nowrap link-action"
      >
        {verb}
      </a>
    )
  }
  return [
    {
      id: 'name',
      head: t('backupFiles:name'),
      cell: (entry) =>
        canOpen(entry) ? (
          <Link {...paths.backupFiles(cluster, { node, volume, path: entry.path })} className="link font-medium">
            <UntrustedText text={entry.name} max={255} />
          </Link>
        ) : (
          <UntrustedText text={entry.name} max={255} />
        ),
    },
    {
      id: 'size',
      head: t('storage:size'),
      onPhone: 'below',
      width: '18rem',
      cell: ({ kind, bytes }) => (
        <span className="text-ink-2">
          {kind === 'file' ? bytes !== null && formatSize(bytes) : t(`backupFiles:kind-${kind}`)}
        </span>
      ),
    },
    {
      id: 'modified',
      head: t('backupFiles:modified'),
      from: 'md',
      onPhone: 'never',
      width: '12rem',
      cell: ({ modifiedAt }) => modifiedAt !== null && formatDateTime(modifiedAt, locale),
    },
    { id: 'download', head: t('storage:acts'), onPhone: 'actions', align: 'end', width: '9rem', cell: download },
  ]
}
