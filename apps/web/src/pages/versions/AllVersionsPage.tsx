import { versionGroupNames, type VersionGroup } from '@steward/contracts'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { api, apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { loadVersionStrings, useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import {
  Button,
  CheckField,
  EmptyState,
  Entries,
  WithLazyStrings,
  Loading,
  Section,
  SelectField,
} from '../../ui/index.ts'
import { VersionEntry } from '../../versions/index.ts'
import { ActivityHead } from '../activity/index.ts'

/** The changed settings of the whole cluster, the newest first. */
export const AllVersionsPage = () => (
  <WithLazyStrings load={loadVersionStrings} fallback={<Loading rows={6} />}>
    <Loaded />
  </WithLazyStrings>
)

function useVersions(filter: { group?: VersionGroup; own?: 'hide' }) {
  const cluster = useClusterId()
  return useInfiniteQuery({
    queryKey: ['listVersions', cluster, filter],
    queryFn: ({ pageParam: before, signal }) =>
      api.listVersions(
        { params: { cluster }, query: { ...filter, ...(before === 0 ? { fresh: '1' } : { before }) } },
        signal,
      ),
    initialPageParam: 0,
    getNextPageParam: ({ versions, more }) => (more ? versions.at(-1)?.id : undefined),
    staleTime: 0,
  })
}

function Loaded() {
  const t = useT()
  const cluster = useClusterId()
  const administers = useIsClusterAdmin(cluster)
  const { search, change } = useUrlSearch()
  const group = versionGroupNames.find((name) => name === search.part)
  const showsOwn = search.all !== undefined
  const filter = { ...(group && { group }), ...(!showsOwn && { own: 'hide' as const }) }
  const found = useVersions(filter)
  // Reading everything again takes seconds while a node does not respond.
  const stored = useQuery({
    ...apiQuery('listVersions', { params: { cluster }, query: filter }),
    staleTime: 0,
  })
  const versions = found.data?.pages.flatMap((page) => page.versions) ?? stored.data?.versions
  return (
    <>
      <ActivityHead
        tab="versions"
        lead={t('versions:lead')}
        aside={
          <Button variant="quiet" icon="restart" busy={found.isFetching} onClick={() => void found.refetch()}>
            {t('versions:refresh')}
          </Button>
        }
      />
      <div className="grid items-end gap-x-6 gap-y-2 pb-4 sm:grid-cols-[14rem_auto]">
        <SelectField
          label={t('versions:part')}
          value={group ?? ''}
          onChange={({ target }) => change({ part: target.value || undefined })}
        >
          <option value="">{t('versions:group-all')}</option>
          {versionGroupNames.map((name) => (
            <option key={name} value={name}>
              {t(`versions:group-${name}`)}
            </option>
          ))}
        </SelectField>
        {administers && (
          <CheckField
            label={t('versions:showOwn')}
            checked={showsOwn}
            onChange={() => change({ all: showsOwn ? undefined : '1' })}
          />
        )}
      </div>
      <QueryBoundary query={{ data: versions, error: found.error, refetch: found.refetch }} rows={6} keepsContent>
        {(shown) =>
          shown.length === 0 ? (
            <EmptyState title={t(administers ? 'versions:none' : 'versions:noneSeen')}>
              {t('versions:notReadWhy')}
            </EmptyState>
          ) : (
            <Section label={t('versions:changes')} small={t('versions:small')}>
              <div className="grid justify-items-stretch gap-3">
                <Entries>
                  {shown.map((version) => (
                    <VersionEntry key={version.id} version={version} named limit={4} />
                  ))}
                </Entries>
                {found.hasNextPage && (
                  <div>
                    <Button busy={found.isFetchingNextPage} onClick={() => void found.fetchNextPage()}>
                      {t('more')}
                    </Button>
                  </div>
                )}
              </div>
            </Section>
          )
        }
      </QueryBoundary>
    </>
  )
}
