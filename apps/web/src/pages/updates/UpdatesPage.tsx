import type { NodeRow } from '@steward/contracts'
import { useEffect, useMemo } from 'react'
import { FactsFrame, FormError, useClusterId, useNodes } from '../../facts/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { isOver, RunResult, useOffered, useRunHere } from '../../runs/index.ts'
import { Button, ButtonLink, DataTable, Loading, PageHead, RunTexts, Section, sortRows, State } from '../../ui/index.ts'
import { byWeight } from './arrange.ts'
import { nodeColumns, type NodeLine } from './node-columns.tsx'
import { UpdateItem } from './UpdateItem.tsx'
import { type Updates, useUpdates } from './use-updates.ts'

/** Available updates, their security fixes, and the run that installs them node after node. */
export function UpdatesPage() {
  return (
    <RunTexts fallback={<Loading rows={6} />}>
      <Loaded />
    </RunTexts>
  )
}

function Loaded() {
  const t = useT()
  const cluster = useClusterId()
  const nodes = useNodes()
  const found = useUpdates(nodes.rows)
  const offered = useOffered()
  const { updates, news, isLoading } = found
  const secure = updates.filter(({ name }) => (news.found.get(name)?.fixes.length ?? 0) > 0).length
  return (
    <>
      <PageHead
        title={t('updates:title')}
        lead={
          isLoading
            ? null
            : updates.length === 0
              ? found.failed.length > 0
                ? t('updates:unread')
                : t(
                    found.missed.length > 0
                      ? 'updates:old'
                      : found.unrefreshed.length > 0
                        ? 'updates:unrefreshed'
                        : 'updates:none',
                  )
              : `${t('updates:count', { count: updates.length })}${secure > 0 ? t('updates:secure', { count: secure }) : ''}`
        }
        aside={
          updates.length > 0 &&
          offered.has('cluster-update') && (
            <ButtonLink look="primary" {...paths.askRun(cluster, { runbook: 'cluster-update' })}>
              {t('updates:all')}
            </ButtonLink>
          )
        }
      />
      <FactsFrame facts={nodes}>
        <Section label={t('updates:nodes')}>
          <div className="grid gap-4">
            <NodeTable
              nodes={sortRows(
                nodes.rows.filter(({ ghost }) => !ghost),
                ({ name }) => name,
                false,
              )}
              found={found}
            />
            {offered.has('packages-refresh') && <Refresh found={found} />}
          </div>
        </Section>
        {isLoading ? (
          <Loading rows={4} />
        ) : (
          updates.length > 0 && (
            <Section label={t('updates:packages')} small={news.isReading ? t('updates:reading') : null}>
              <ul>
                {byWeight(updates, ({ name }) => news.found.get(name) ?? undefined).map((update) => (
                  <UpdateItem
                    key={update.name}
                    update={update}
                    news={news.found.get(update.name)}
                    everywhere={update.nodes.length === found.told.size}
                  />
                ))}
              </ul>
            </Section>
          )
        )}
      </FactsFrame>
    </>
  )
}

/** The lists are as old as the last time that the node has fetched them, which it does once a day by itself. */
function Refresh({ found: { refresh } }: { found: Updates }) {
  const t = useT()
  const here = useRunHere()
  const isDone = here.run !== null && isOver(here.run)
  useEffect(() => {
    if (isDone) refresh()
    // oxlint-disable-next-line react/exhaustive-deps -- once, when it has ended
  }, [isDone])
  return (
    <div className="flex flex-wrap items-center gap-3">
      <Button
        size="small"
        busy={here.busy || (here.run !== null && !isDone)}
        onClick={() => here.press({ runbook: 'packages-refresh', input: {} })}
      >
        {t('updates:refresh')}
      </Button>
      {here.run && <RunResult run={here.run} />}
      <FormError error={here.error} />
    </div>
  )
}

function NodeTable({
  nodes,
  found: { told, failed, missed, unrefreshed, isLoading },
}: {
  nodes: readonly NodeRow[]
  found: Updates
}) {
  const t = useT()
  const cluster = useClusterId()
  const lines = nodes.map((node): NodeLine => {
    const updates = told.get(node.name)
    const after = updates?.find(({ Package }) => Package === 'pve-manager')?.Version ?? node.version
    return {
      node,
      after: updates ? after : null,
      // Whether an empty list is up to date is only known with the log of the refresh.
      count: isLoading && updates?.length === 0 ? null : (updates?.length ?? null),
      isUnread: failed.includes(node.name),
      isOld: missed.some((one) => one.node === node.name),
      isUnrefreshed: unrefreshed.includes(node.name),
    }
  })
  const columns = useMemo(() => nodeColumns(t, cluster), [t, cluster])
  const versions = new Set(lines.flatMap(({ after }) => after ?? []))
  return (
    <>
      <DataTable label={t('updates:nodes')} rows={lines} keyOf={({ node }) => node.id} columns={columns} />
      {missed.map(({ node, repository }) => (
        <State key={node} mark="warn" tone="warn" wrap>
          {t('updates:notFetched', { node, repository })}
        </State>
      ))}
      {versions.size > 1 && (
        <State mark="warn" tone="warn" wrap>
          {t('updates:differ')}
        </State>
      )}
    </>
  )
}
