import type { FindingRow } from '@steward/contracts'
import { useQueries } from '@tanstack/react-query'
import { isStorageActive } from '@steward/verdicts'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId, useGuests, useStorages } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { useOfferedRunbooks } from '../../../runs/index.ts'
import { ButtonLink } from '../../../ui/index.ts'
import { backupsToTry } from './backups-to-try.ts'

/** The backups of a guest that a failed restore has removed: the one that failed comes last. */
export function BackupLinks({ params: { name, archive, node, vmid } }: Pick<FindingRow, 'params'>) {
  const t = useT()
  const { locale } = useLocale()
  const cluster = useClusterId()
  const isTaken = useGuests().rows.some((row) => row.vmid === vmid)
  const at = String(node)
  const storages = useStorages().rows.filter(
    (row) => row.node === at && isStorageActive(row) && row.content.includes('backup'),
  )
  const queries = useQueries({
    queries: storages.map(({ storage }) => ({
      ...pveQuery(cluster, 'storageContent', { node: at, storage }, { content: 'backup', vmid: String(vmid) }),
      retry: false,
    })),
  })
  if (!useOfferedRunbooks().has('backup-restore')) return null
  const number = isTaken ? {} : { vmid: String(vmid) }
  const unread = storages.filter((_, index) => queries[index]?.isError).map(({ storage }) => storage)
  const backups = backupsToTry(
    queries.flatMap(({ data }) => data?.data ?? []),
    String(archive),
  )
  return (
    <div className="grid justify-items-start gap-2">
      {backups.map(({ volid, ctime = 0, hasFailed }, index) => (
        <ButtonLink
          key={volid}
          wrap
          variant={index === 0 && !hasFailed ? 'primary' : 'plain'}
          {...paths.askRun(cluster, {
            runbook: 'backup-restore',
            given: { archive: volid, from: at, target: at, ...number },
          })}
        >
          {t(hasFailed ? 'findings:restoreFailed' : 'findings:restoreFrom', {
            name: String(name),
            time: formatDateTime(ctime, locale),
          })}
        </ButtonLink>
      ))}
      {unread.length > 0 && <p className="text-sm">{t('findings:backupsUnread', { storages: unread.join(', ') })}</p>}
    </div>
  )
}
