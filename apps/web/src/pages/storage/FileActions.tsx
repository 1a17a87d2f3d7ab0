import type { StorageVolume } from '@steward/pve-format'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink } from '../../ui/index.ts'
import { shortVolumeName } from './content.ts'

/** The actions for an uploaded or downloaded file. */
export function FileActions({ volume: { volid, content }, node }: { volume: StorageVolume; node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const storage = volid.split(':')[0] ?? ''
  const name = shortVolumeName(volid)
  if (content === 'backup' && offered.has('backup-restore'))
    return (
      <ButtonLink
        size="small"
        aria-label={`${t('storage:restore')} ${name}`}
        {...paths.askRun(cluster, { runbook: 'backup-restore', given: { archive: volid, from: node } })}
      >
        {t('storage:restore')}
      </ButtonLink>
    )
  if (!['import', 'iso', 'vztmpl'].includes(content) || !offered.has('storage-file-delete')) return null
  return (
    <span className="inline-flex flex-wrap items-center justify-end gap-2">
      {content === 'import' && (
        <ButtonLink
          size="small"
          aria-label={`${t('storage:importDisk')} ${name}`}
          {...paths.askRun(cluster, { runbook: 'disk-import', given: { node, source: storage, file: volid } })}
        >
          {t('storage:importDisk')}
        </ButtonLink>
      )}
      <ButtonLink
        size="small"
        aria-label={`${t('storage:deleteFile')} ${name}`}
        {...paths.planRun(cluster, toPlanSearch({ runbook: 'storage-file-delete', input: { node, volid } }))}
      >
        {t('storage:deleteFile')}
      </ButtonLink>
    </span>
  )
}
