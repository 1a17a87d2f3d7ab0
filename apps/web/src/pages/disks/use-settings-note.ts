import { useQuery } from '@tanstack/react-query'
import { apiQuery, useIsClusterAdmin } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'

/** Whether the node's settings would survive its boot disk. Only administrators are told. */
export function useSettingsNote(node: string): string | undefined {
  const t = useT()
  const cluster = useClusterId()
  const { data } = useQuery({
    ...apiQuery('listSavedSettings', { params: { cluster, node } }),
    enabled: useIsClusterAdmin(cluster),
  })
  return data && t(data.savedAt === null ? 'recovery:notYet' : `recovery:copy-${data.copy.state}`)
}
