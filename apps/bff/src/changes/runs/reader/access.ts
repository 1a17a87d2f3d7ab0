import type { ClusterReader } from '@steward/runbooks'
import type { ReaderContext } from './reader-context.ts'

export const accessReads = ({
  api,
  translateErrors,
  cluster,
}: Pick<ReaderContext, 'api' | 'translateErrors' | 'cluster'>): Pick<
  ClusterReader,
  'readingToken' | 'privilegesOf'
> => ({
  readingToken: async () => cluster.record?.token?.split('=')[0] ?? null,
  privilegesOf: (userid, path) =>
    translateErrors(async () =>
      Object.keys((await api().call('accessPermissions', { userid, path })).data[path] ?? {}),
    ),
})
