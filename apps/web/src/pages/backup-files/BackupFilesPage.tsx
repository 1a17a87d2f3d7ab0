import { parseBackupName } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Fragment } from 'react'
import { api, toApiError } from '../../api/index.ts'
import { ErrorNotice, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths, useUrlSearch } from '../../routes/index.ts'
import {
  Button,
  ButtonLink,
  EmptyState,
  Icon,
  Loading,
  PageHead,
  sanitizeInlineName,
  UntrustedText,
} from '../../ui/index.ts'
import { crumbsOf } from './backup-path.ts'
import { FileTable } from './FileTable.tsx'

/** Browses a Backup Server backup. */
export function BackupFilesPage() {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { node, volume, path } = useUrlSearch().search
  const backup = parseBackupName(volume ?? '')
  const guest = useGuests().rows.find(({ vmid }) => vmid === backup?.vmid)
  if (node === undefined || volume === undefined)
    return (
      <>
        <PageHead title={t('backupFiles:title')} />
        <EmptyState
          title={t('backupFiles:noBackup')}
          action={<ButtonLink {...paths.backups(cluster)}>{t('shell:backups')}</ButtonLink>}
        >
          {t('backupFiles:noBackupWhy')}
        </EmptyState>
      </>
    )
  const lead = backup
    ? t('backupFiles:lead', {
        vmid: backup.vmid,
        time: formatDateTime(backup.madeAt, locale),
        storage: sanitizeInlineName(volume.split(':')[0] ?? '', 64),
      })
    : sanitizeInlineName(volume, 200)
  return (
    <>
      <PageHead
        title={t('backupFiles:title')}
        lead={lead}
        aside={
          guest && (
            <Link {...paths.guest(cluster, guest.id, 'backups')} className="tap link-action">
              {t('backupFiles:toGuest', { name: sanitizeInlineName(guest.name ?? guest.id, 63) })}
            </Link>
          )
        }
      />
      <div className="grid grid-cols-1 gap-3">
        <nav
          aria-label={t('backupFiles:path')}
          className="flex flex-wrap items-center gap-x-1.5 gap-y-2 text-sm wrap-anywhere"
        >
          {[{ name: t('backupFiles:top'), path: undefined }, ...crumbsOf(path)].map((crumb, at, all) => (
            <Fragment key={crumb.path ?? ''}>
              {at > 0 && <Icon name="right" size={12} />}
              {at === all.length - 1 ? (
                <span aria-current="location" className="font-semibold">
                  <UntrustedText text={crumb.name} max={80} />
                </span>
              ) : (
                <Link
                  {...paths.backupFiles(cluster, { node, volume, ...(crumb.path && { path: crumb.path }) })}
                  className="tap link"
                >
                  <UntrustedText text={crumb.name} max={80} />
                </Link>
              )}
            </Fragment>
          ))}
        </nav>
        <Directory key={`${volume} ${path}`} node={node} volume={volume} path={path} />
      </div>
    </>
  )
}

/** Each request occupies one of the node's API workers for 25 s. */
const maxRequests = 6

function Directory({ node, volume, path }: { node: string; volume: string; path: string | undefined }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({
    queryKey: ['backup-files', cluster, node, volume, path],
    async queryFn({ signal }) {
      for (let count = 0; count < maxRequests; count += 1) {
        const { entries } = await api.listBackupFiles({ params: { cluster, node }, query: { volume, path } }, signal)
        if (entries) return entries
      }
      return null
    },
    // A backup never changes.
    staleTime: ({ state }) => (state.data ? Infinity : 0),
    retry: false,
  })
  const again = () => void query.refetch()
  if (query.data) return <FileTable node={node} volume={volume} entries={query.data} />
  if (query.isFetching || query.isPending)
    return (
      <>
        <Loading rows={4} what={t('backupFiles:opening')} />
        {path !== undefined && volume.includes('/vm/') && (
          <p className="text-sm text-ink-3">{t('backupFiles:openingVm')}</p>
        )}
      </>
    )
  if (query.error) return <ErrorNotice error={toApiError(query.error)} onAgain={again} />
  return (
    <EmptyState title={t('backupFiles:tooSlow')} action={<Button onClick={again}>{t('again')}</Button>}>
      {t('backupFiles:tooSlowWhy')}
    </EmptyState>
  )
}
