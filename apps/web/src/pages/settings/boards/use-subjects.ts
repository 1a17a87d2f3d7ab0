import type { GuestRow, TileSubject } from '@steward/contracts'
import { useQueries, useQuery } from '@tanstack/react-query'
import { pveQuery, apiQuery } from '../../../api/index.ts'
import { cleanText } from '../../../ui/index.ts'
import { isSuggested } from './suggest.ts'

/** A possible subject of a tile, with its name in the console. */
export type TileSubjectChoice = Exclude<TileSubject, { kind: 'url' }> & {
  name: string
  runsSteward?: boolean
  webPage?: string | null
}
export const tileSubjectKey = ({ cluster, kind, id }: Pick<TileSubject, 'cluster' | 'kind' | 'id'>) =>
  `${cluster} ${kind} ${id}`

/** The subjects of all clusters with an API token: a board needs their state without a sign-in. */
export function useTileSubjects() {
  const { data: connections = [], isPending } = useQuery(apiQuery('listConnections'))
  const clusters = connections.filter(({ reading }) => reading === 'token')
  const of = (cluster: string) => ({ params: { cluster } })
  const guests = useQueries({ queries: clusters.map(({ id }) => apiQuery('listGuests', of(id))) })
  const nodes = useQueries({ queries: clusters.map(({ id }) => apiQuery('listNodes', of(id))) })
  const storages = useQueries({ queries: clusters.map(({ id }) => apiQuery('listStorages', of(id))) })
  const jobs = useQueries({ queries: clusters.map(({ id }) => pveQuery(id, 'backupJobs', {})) })
  const named = (cluster: string, name: string) =>
    cleanText(clusters.length > 1 ? `${clusters.find(({ id }) => id === cluster)?.name}: ${name}` : name, 80).plain
  const rowsOf = <Row>(replies: readonly { data?: { rows: Row[] } | undefined }[]) =>
    replies.flatMap(({ data }, at) => (data?.rows ?? []).map((row) => ({ row, cluster: clusters[at]?.id ?? '' })))
  const owned = rowsOf<GuestRow>(guests).filter(({ row }) => !row.template)
  const choices = {
    guests: owned.map(({ row: { id, name, runsSteward = false, webPage }, cluster }): TileSubjectChoice => ({
      runsSteward,
      webPage,
      cluster,
      kind: 'guest',
      id,
      name: named(cluster, name === null ? id : `${name} (${id})`),
    })),
    nodes: rowsOf(nodes).map(({ row: { id }, cluster }): TileSubjectChoice => ({
      cluster,
      kind: 'node',
      id,
      name: named(cluster, id),
    })),
    storages: rowsOf(storages).map(({ row: { id, storage, node }, cluster }): TileSubjectChoice => ({
      cluster,
      kind: 'storage',
      id,
      name: named(cluster, `${storage} (${node})`),
    })),
    backups: jobs.flatMap(({ data }, at) =>
      (data?.data ?? []).map(({ id, comment, schedule, storage }): TileSubjectChoice => {
        const cluster = clusters[at]?.id ?? ''
        return { cluster, kind: 'backup', id, name: named(cluster, comment || `${schedule ?? id} → ${storage ?? ''}`) }
      }),
    ),
  }
  return {
    choices,
    running: owned.filter(({ row }) => isSuggested(row)),
    isLoading: isPending || guests.some((query) => query.isPending),
  }
}
