import type { ChannelReply } from '@steward/contracts'
import { invalidate, apiQuery, queryClient, useSubmit } from '../../../api/index.ts'

/** Runs one change to SSH access. Its reply replaces the cached state; after a failure the state is refetched. */
export function useSshAccessMutation(cluster: string, onDone: () => void) {
  return useSubmit(async (change: () => Promise<ChannelReply>) => {
    try {
      queryClient.setQueryData(apiQuery('readChannel', { params: { cluster } }).queryKey, await change())
    } catch (error) {
      await invalidate('readChannel')
      throw error
    } finally {
      void invalidate('planSshSetup')
    }
    onDone()
  })
}
