import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { loadVersionStrings, useT } from '../../messages/index.ts'
import { Entries, WithLazyStrings, Loading } from '../../ui/index.ts'
import { VersionEntry } from '../../versions/index.ts'

/** The packages that have changed on the nodes, through Steward or not. */
export function UpdateHistory() {
  const t = useT()
  const found = useQuery(apiQuery('listVersions', { params: { cluster: useClusterId() }, query: { group: 'nodes' } }))
  const versions = found.data?.versions.filter(({ kind }) => kind === 'packages')
  return (
    <div className="pt-4">
      {found.error || !versions ? (
        <QueryBoundary query={found} rows={4} />
      ) : versions.length === 0 ? (
        <p className="text-sm text-ink-2">{t('updates:noHistory')}</p>
      ) : (
        <WithLazyStrings load={loadVersionStrings} fallback={<Loading rows={4} />}>
          <Entries>
            {versions.map((version) => (
              <VersionEntry key={version.id} version={version} named limit={4} />
            ))}
          </Entries>
        </WithLazyStrings>
      )}
    </div>
  )
}
