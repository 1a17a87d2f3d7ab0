import {
  resourceCatalog,
  uncheckedRequest,
  type ResourceAction,
  type ResourceKind,
  type TranslatableMessage,
} from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { resourceLabel, resourceNoun, resourceQuery, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, PageHead, WithRunStrings } from '../../ui/index.ts'
import { firstPage, pageQueryOf } from './list-page.ts'

export function ResourceHead({ kind, page, aside }: { kind: ResourceKind; page: string; aside?: ReactNode }) {
  const t = useT()
  const { data } = useQuery(resourceQuery(useClusterId(), kind, undefined, pageQueryOf(kind, firstPage)))
  const total = data?.total ?? data?.rows.length ?? 0
  const failed = data?.rows.filter(({ state }) => state?.mark === 'critical').length ?? 0
  const counts = { total, failed, noun: resourceNoun(t, kind, total) }
  const key = total === 0 ? 'none' : failed > 0 ? 'failed' : 'total'
  const lead = (
    <p className="min-h-lh">
      <WithRunStrings>{data && <Message says={data.lead ?? data.purpose} />}</WithRunStrings>
    </p>
  )
  return (
    <>
      <p className="text-sm text-ink-3">{page}</p>
      <PageHead
        title={resourceLabel(t, kind, 0)}
        lead={lead}
        aside={
          data?.action ? (
            <WithRunStrings>
              <RepairAction action={data.action} />
            </WithRunStrings>
          ) : (
            aside
          )
        }
        size={resourceCatalog[kind].list?.page.startsWith('cluster/') ? 'headline' : 'title'}
      >
        {data?.headline ? (
          <WithRunStrings fallback={resourceLabel(t, kind, 0)}>
            <Message says={data.headline} />
          </WithRunStrings>
        ) : data ? (
          t(`resources:${key}`, counts)
        ) : (
          resourceLabel(t, kind, 0)
        )}
      </PageHead>
    </>
  )
}

function RepairAction({ action }: { action: ResourceAction }) {
  const cluster = useClusterId()
  const label = translateRunMessage(useT(), action.title)
  const request = uncheckedRequest(action)
  if (!useOfferedRunbooks().has(request.runbook)) return null
  return (
    <Button variant="primary" onClick={() => confirmRun(cluster, request, label)}>
      {label}
    </Button>
  )
}

const Message = ({ says }: { says: TranslatableMessage }) => translateRunMessage(useT(), says)
