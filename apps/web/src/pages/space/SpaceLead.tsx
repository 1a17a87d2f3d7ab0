import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { leadOf } from './lead.ts'

/** What has filled a storage, in one sentence. If it cannot be listed, its own page says why. */
export function SpaceLead({ node, storage }: { node: string; storage: string }) {
  const t = useT()
  // Listing a storage keeps its node busy, so it is read once for each visit.
  const { data: report } = useQuery({
    ...apiQuery('readSpace', { params: { cluster: useClusterId(), node }, query: { storage } }),
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  })
  return report && <p className="pt-1.75 font-medium wrap-anywhere">{leadOf(t, report)}</p>
}
