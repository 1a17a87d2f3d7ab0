import { useClusterId, useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { startOrConfirm, toPlanSearch } from '../../runs/index.ts'
import { Button, ButtonLink, Section, UntrustedText } from '../../ui/index.ts'
import { storageTypeLabel } from './labels.ts'
import { useStorageConfigs } from './StorageSettings.tsx'

/** Storages that no node reports, because they are disabled or their nodes are gone. They have no page of their own. */
export function DisabledStorages() {
  const t = useT()
  const cluster = useClusterId()
  const { rows, isLoading } = useStorages()
  const unlisted = (useStorageConfigs().data?.data ?? []).filter(
    ({ storage, disable }) => disable === 1 || !rows.some((row) => row.storage === storage),
  )
  if (isLoading || unlisted.length === 0) return null
  return (
    <Section label={t('storage:unlisted')}>
      <ul className="text-sm">
        {unlisted.map(({ storage, type, disable }) => {
          const named = (verb: string) => t('guestSettings:verbOf', { verb, label: storage })
          const input = disable === 1 ? { storage, enabled: true } : { storage, nodes: [] }
          const enable = t(disable === 1 ? 'storage:enable' : 'storage:enableEverywhere')
          return (
            <li
              key={storage}
              className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line py-2 first:border-t-0"
            >
              <span className="me-auto">
                <UntrustedText text={storage} max={64} />{' '}
                <span className="text-ink-3">· {storageTypeLabel(type, t)}</span>
              </span>
              <Button
                size="small"
                aria-label={named(enable)}
                onClick={() => void startOrConfirm(cluster, { runbook: 'storage-edit', input }, named(enable))}
              >
                {enable}
              </Button>
              <ButtonLink
                size="small"
                aria-label={named(t('actions:storage-remove'))}
                {...paths.planRun(cluster, toPlanSearch({ runbook: 'storage-remove', input: { storage } }))}
              >
                {t('actions:storage-remove')}
              </ButtonLink>
            </li>
          )
        })}
      </ul>
    </Section>
  )
}
