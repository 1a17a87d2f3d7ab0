import type { NodeDisks } from '@steward/contracts'
import { diskMaySpinDown } from '@steward/pve-format'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useRef } from 'react'
import { PveLinks } from '../../actions/index.ts'
import { api, apiQuery, toApiError, useSubmit } from '../../api/index.ts'
import {
  clusterAuditPermission,
  FormError,
  NodeQueryError,
  useClusterId,
  useFindingsBySubject,
} from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useAfterChanges, useOpenEditor } from '../../inline-run/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { Button, cx, Loading, sanitizeInlineName } from '../../ui/index.ts'
import { columns, DiskItem } from './DiskItem.tsx'
import { groupDisks } from './groups.ts'
import { MissingPoolHead } from './MissingPoolHead.tsx'
import { PoolHead } from './PoolHead.tsx'
import { replacementKey } from './use-disk-actions.tsx'

const refreshMs = 30_000

/** A node's disks under their pools: their health, what is on them, and what their failure would lose. */
export function DisksTab({ node }: { node: string }) {
  const { data, error, refetch } = useQuery({
    ...apiQuery('readDisks', { params: { cluster: useClusterId(), node } }),
    // Listing disks keeps the node busy, so they are read once for each visit.
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
    refetchInterval({ state }) {
      // While requests to the node are paused, asking costs it nothing.
      if (state.error) return toApiError(state.error).code === 'pve-resting' && refreshMs
      return state.data?.pools.some(({ scan }) => scan?.state === 'running') ? refreshMs : false
    },
  })
  const refresh = () => void refetch()
  useAfterChanges(['disks', 'disk-pools', 'storage', 'backups'], refresh)
  useAfterDiskProblems(node, refresh)
  return (
    <div className="grid grid-cols-1 gap-4 pt-4 text-sm">
      {error && (
        <NodeQueryError
          error={error}
          right={clusterAuditPermission}
          node={sanitizeInlineName(node)}
          onAgain={refresh}
        />
      )}
      {data ? <Disks node={node} survey={data} /> : !error && <Loading rows={6} />}
      {(data ?? error) && <PveLinks tabs={['ceph']} node={node} />}
    </div>
  )
}

/** An open tab must not show a disk as good that the problems report. */
function useAfterDiskProblems(node: string, refresh: () => void): void {
  const problems = useFindingsBySubject()
    .node({ name: node })
    .flatMap(({ id, rule }) => (/^(?:disk|zfs|boot)-/.test(rule) ? id : []))
    .join()
  const seen = useRef(problems)
  const onChange = useEffectEvent(refresh)
  useEffect(() => {
    if (seen.current !== problems) onChange()
    seen.current = problems
  }, [problems])
}

function Disks({ node, survey }: { node: string; survey: NodeDisks }) {
  const t = useT()
  const groups = groupDisks(survey)
  const { replace } = useUrlSearch().search
  const wanted = groups
    .flatMap(({ lines }) => lines)
    .find(({ disk, member }) => replace && [disk?.id, member?.name, member?.serial].includes(replace))
  const context = { node, survey, editor: useOpenEditor(wanted ? replacementKey(wanted) : null) }
  if (groups.length === 0) return <p className="text-ink-2">{t('disks:none')}</p>
  return (
    <>
      <div aria-hidden className={cx(columns, '-mb-2 text-xs text-ink-3 max-lg:hidden')}>
        <span>{t('disks:disk')}</span>
        <span>{t('disks:health')}</span>
        <span className="text-end">{t('disks:wear')}</span>
        <span className="text-end">{t('disks:temperature')}</span>
        <span className="ps-3">{t('disks:content')}</span>
        <span>{t('disks:loss')}</span>
      </div>
      {groups.map(({ key, heading, lines }) => (
        <section
          key={key}
          aria-label={
            typeof heading === 'string'
              ? t(`disks:group-${heading}`)
              : t('disks:pool', { name: sanitizeInlineName(heading.name) })
          }
        >
          {typeof heading === 'string' ? (
            <div className="flex gap-3 pb-2">
              <h2 className="font-semibold">{t(`disks:group-${heading}`)}</h2>
              {heading === 'boot' && <span className="text-ink-3">{t('disks:unmirrored')}</span>}
            </div>
          ) : 'members' in heading ? (
            <PoolHead pool={heading} context={context} />
          ) : (
            <MissingPoolHead pool={heading} context={context} />
          )}
          <ul>
            {lines.map((line) => (
              <DiskItem key={line.key} line={line} context={context} />
            ))}
          </ul>
        </section>
      ))}
      <HealthAge node={node} survey={survey} />
    </>
  )
}

function HealthAge({ node, survey: { healthReadAt, disks } }: { node: string; survey: NodeDisks }) {
  const { t, locale } = useLocale()
  const params = { cluster: useClusterId(), node }
  const client = useQueryClient()
  const read = useSubmit(async () => {
    client.setQueryData(apiQuery('readDisks', { params }).queryKey, await api.refreshDiskHealth({ params }))
  })
  const sentences = [
    healthReadAt === null
      ? t('disks:healthUnread')
      : t('disks:healthRead', { time: formatDateTime(healthReadAt, locale) }),
    disks.some(({ type }) => diskMaySpinDown({ type: type ?? undefined })) && t('disks:wakes'),
  ]
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
      <p className="text-xs text-ink-3">{sentences.filter(Boolean).join(' · ')}</p>
      <Button size="small" busy={read.busy} onClick={() => read.run()}>
        {t('disks:readNow')}
      </Button>
      <FormError error={read.error} />
    </div>
  )
}
