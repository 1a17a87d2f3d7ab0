import type { StorageRow } from '@steward/contracts'
import { acceptsData } from '@steward/verdicts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { Button, sanitizeInlineName, SelectField, StatusLabel } from '../../ui/index.ts'
import { LatestRun } from './LatestRun.tsx'

type Props = {
  /** One row for each storage that accepts backups. */
  storages: readonly StorageRow[]
  chosen: string | undefined
  onChoose: (storage: string) => void
}

export function StorageStep({ storages, chosen, onChoose }: Props) {
  const t = useT()
  const mayAdd = useOfferedRunbooks().has('storage-add')
  const { open, setOpen, close } = useOpenEditor()
  const row = storages.find(({ storage }) => storage === chosen)
  if (open)
    return (
      <InlineRun
        title={t('actions:storage-add')}
        runbook="storage-add"
        label={t('actions:storage-add')}
        onStarted={({ storage }) => onChoose(String(storage))}
        onClose={close}
      />
    )
  return (
    <>
      <p className="text-ink-2">{t('firstBackup:storageWhy')}</p>
      <div className="flex flex-wrap items-end gap-3">
        {storages.length > 0 && (
          <div className="w-72 max-w-full">
            <SelectField
              label={t('storage:storage')}
              value={row?.storage ?? ''}
              onChange={({ target }) => onChoose(target.value)}
            >
              {!row && <option value="">{t('firstBackup:choose')}</option>}
              {storages.map(({ storage }) => (
                <option key={storage} value={storage}>
                  {sanitizeInlineName(storage, 64)}
                </option>
              ))}
            </SelectField>
          </div>
        )}
        <Button
          size="field"
          variant={chosen === undefined ? 'primary' : 'plain'}
          icon="plus"
          data-edit="storage"
          off={mayAdd ? null : t('actions:off-forbidden')}
          onClick={() => setOpen('storage')}
        >
          {t('actions:storage-add')}
        </Button>
      </div>
      {row && !row.shared && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {t('firstBackup:storageLocal', { storage: sanitizeInlineName(row.storage, 64) })}
        </StatusLabel>
      )}
      {chosen !== undefined && !(row && acceptsData(row)) && (
        <>
          <LatestRun runbook="storage-add" subject={chosen} />
          <StatusLabel mark="unknown" tone="unknown" wrap>
            {t('firstBackup:storageWaiting', { storage: sanitizeInlineName(chosen, 64) })}
          </StatusLabel>
        </>
      )}
    </>
  )
}
