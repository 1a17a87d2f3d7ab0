import type { TemplateRow } from '@steward/contracts'
import { useMemo } from 'react'
import { toApiError, useSession } from '../../api/index.ts'
import { ClusterFrame, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { ButtonLink, DataTable, EmptyState, PageHead, WithRunStrings, StatusLabel } from '../../ui/index.ts'
import { templateColumns } from './template-columns.tsx'
import { useTemplates } from './use-templates.ts'

/** Every template of the cluster: what it was made of, whether that is still the newest, and who depends on it. */
export function TemplatesPage() {
  const t = useT()
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const canMake = useOfferedRunbooks().has('template-create') && signedIn
  const query = useTemplates()
  const { rows = [], unreadGuests = 0 } = query.data ?? {}
  const source = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  return (
    <>
      <PageHead
        title={t('templates:title')}
        lead={rows.length === 0 ? undefined : t('templates:lead')}
        aside={
          canMake && (
            <span className="inline-flex flex-wrap gap-2">
              <ButtonLink {...paths.askRun(cluster, { runbook: 'template-from-guest' })}>
                {t('templates:convert')}
              </ButtonLink>
              <ButtonLink variant="primary" {...paths.askRun(cluster, { runbook: 'template-create' })}>
                {t('actions:create-template')}
              </ButtonLink>
            </span>
          )
        }
      />
      <ClusterFrame source={source}>
        {rows.length === 0 ? (
          <EmptyState title={t('templates:none')}>{t('templates:noneWhy')}</EmptyState>
        ) : (
          <WithRunStrings>
            <TemplateTable rows={rows} unreadGuests={unreadGuests} canAct={signedIn} />
            {unreadGuests > 0 && (
              <p className="pt-2.5 text-sm">
                <StatusLabel mark="unknown" tone="unknown" wrap>
                  {t('templates:unreadGuests', { count: unreadGuests })}
                </StatusLabel>
              </p>
            )}
          </WithRunStrings>
        )}
      </ClusterFrame>
    </>
  )
}

type TableProps = { rows: readonly TemplateRow[]; unreadGuests: number; canAct: boolean }

function TemplateTable({ rows, unreadGuests, canAct }: TableProps) {
  const t = useT()
  const cluster = useClusterId()
  const columns = useMemo(
    () => templateColumns({ t, cluster, canAct, unreadGuests }),
    [t, cluster, canAct, unreadGuests],
  )
  return <DataTable label={t('templates:title')} columns={columns} rows={rows} keyOf={({ id }) => id} />
}
