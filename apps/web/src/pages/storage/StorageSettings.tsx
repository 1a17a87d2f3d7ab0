import type { StorageRow } from '@steward/contracts'
import { storableSettingsOf, type StorageConfig } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { InlineRun, useAfterChanges, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { sanitizeInlineName, Section, UntrustedText } from '../../ui/index.ts'
import { storageSettingRows } from './setting-rows.ts'
import { storageAuditPermission } from './StorageChart.tsx'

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
  const { open, setOpen, close } = useOpenEditor()
  const settings = storableSettingsOf(found, /^(storage|digest)$/)
  return (
    <>
      <ul className="text-sm">
        {storageSettingRows(settings, found['encryption-key'], t).map(({ key, label, value, fields }) =>
          fields && open === key ? (
            <li key={key}>
              <InlineRun
                title={label}
                runbook="storage-edit"
                names={fields}
                config={settings}
                given={{ storage: found.storage }}
                label={t('guestSettings:apply')}
                onClose={close}
              />
            </li>
          ) : (
            <li
              key={key}
              className="grid min-h-10 grid-cols-[6.5rem_minmax(0,1fr)_auto] items-center gap-x-4 border-t border-line py-1 first:border-t-0 md:grid-cols-[10rem_minmax(0,1fr)_8rem_3rem] touch:min-h-12"
            >
              <span className="wrap-anywhere text-ink-3">
                <UntrustedText text={label} max={60} />
              </span>
              <span className="wrap-anywhere">
                <UntrustedText text={value} max={200} />
              </span>
              <code className="truncate font-mono text-xs text-ink-3 max-md:hidden">{key !== label && key}</code>
              {fields && mayEdit && (
                <button
                  type="button"
                  data-edit={key}
                  className="tap cursor-pointer text-end link-action"
                  aria-label={t('guestSettings:verbOf', { verb: t('storage:edit'), label })}
                  onClick={() => setOpen(key)}
                >
                  {t('storage:edit')}
                </button>
              )}
            </li>
          ),
        )}
      </ul>
      {mayEdit && <p className="pt-2.5 text-sm text-ink-3">{t('storage:fixedNote')}</p>}
    </>
  )
}
