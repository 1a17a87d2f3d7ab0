import { readPath } from '@steward/pve-client'
import { ReadRefused, type NodeReader } from '@steward/runbooks'
import { findHangingStorage, readReport } from '../../../pve/saved-settings/read-settings.ts'
import type { ReaderContext } from './reader-context.ts'

export const savedSettingsReads = ({
  api,
  cluster,
  clusterState,
  may,
}: ReaderContext): Pick<NodeReader, 'savedSettings' | 'report'> => ({
  async savedSettings(node, installation) {
    const { installations } = cluster
    if (!installations || !may('/', 'Sys.Modify')) return null
    return installation === undefined
      ? installations.toRebuild(node, clusterState().nodes.get(node)?.state === 'online')
      : installations.copies.newest(node, { installation })
  },
  async report(node) {
    const hanging = findHangingStorage(clusterState(), node)
    if (hanging !== null) throw new ReadRefused(`the report of ${node} would wait for ${hanging}, which hangs`)
    return readReport({ get: (path, ...[args]) => readPath(api(), path, args) }, node)
  },
})
