import type { StorageRow } from '@steward/contracts'
import { storableSettingsOf, type StorageConfig } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId, storageAuditPermission } from '../../cluster/index.ts'
import { SettingRows, useAfterChanges } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { sanitizeInlineName, Section, UntrustedText } from '../../ui/index.ts'
import { storageSettingRows } from './setting-rows.ts'

/** The configuration of all storages, including disabled ones. */
export function useStorageConfigs() {
  const query = useQuery({
    ...pveQuery(useClusterId(), 'storageConfig', {}),
    staleTime: 60_000,
    refetchOnMount: 'always',
  })
  useAfterChanges(['storage'], () => void query.refetch())
  return query
}

export function StorageSettings({ row }: { row: StorageRow }) {
  const t = useT()
  const query = useStorageConfigs()
  return (
    <Section label={t('storage:config')} small={t('storage:configSmall')}>
      <NodeQueryBoundary query={query} right={storageAuditPermission(row.storage)} node={sanitizeInlineName(row.node)}>
        {(all) => {
          const found = all.find(({ storage }) => storage === row.storage)
          return found ? <Settings found={found} /> : <p className="text-sm text-ink-2">{t('storage:noConfig')}</p>
        }}
      </NodeQueryBoundary>
    </Section>
  )
}

function Settings({ found }: { found: StorageConfig }) {
  const t = useT()
  const mayEdit = useOfferedRunbooks().has('storage-edit')
  const settings = storableSettingsOf(found, /^(storage|digest)$/)
  const rows = storageSettingRows(settings, found['encryption-key'], t).map((row) => ({
    ...row,
    code: row.key === row.label ? undefined : row.key,
    value: <UntrustedText text={row.value} max={200} />,
  }))
  return (
    <>
      <SettingRows runbook="storage-edit" config={settings} given={{ storage: found.storage }} rows={rows} />
      {mayEdit && <p className="pt-2.5 text-sm text-ink-3">{t('storage:fixedNote')}</p>}
    </>
  )
}
