import type { UpsSettings, UpsStatus } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { api, apiQuery, invalidate, useSubmit } from '../../../api/index.ts'
import { useCluster, useClusterId } from '../../../cluster/index.ts'

/** `status` is null without a UPS, and `settings` while they load. */
export function useUps(): { status: UpsStatus | null; settings: UpsSettings | null } {
  const status = useCluster().clusterStatus?.ups ?? null
  const { data } = useQuery(apiQuery('readUps', { params: { cluster: useClusterId() } }))
  return { status, settings: data ?? null }
}

export const reloadUps = (): Promise<unknown> => invalidate('readUps', 'readCluster', 'planUpsShutdown')

type Action = 'shut-down-now' | 'wait-longer' | 'rehearse' | 'end-rehearsal'

export function useUpsAction(onDone?: () => void): ReturnType<typeof useSubmit<[Action]>> {
  const cluster = useClusterId()
  return useSubmit(async (action: Action) => {
    await api.actOnUps({ params: { cluster }, body: { action } })
    await reloadUps()
    onDone?.()
  })
}
