import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { api } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'

const soonMs = 5_000
const laterMs = 60_000
/** Limits the quick repetitions, as some configurations can never be read. */
const maxQuickPolls = 20

/**
 * Read again when a template has come or gone, and soon while the configurations of some guests are still missing, among
 * which clones may be.
 */
export function useTemplates() {
  const cluster = useClusterId()
  const templates = useGuests().rows.flatMap(({ id, template }) => (template ? [id] : []))
  return useQuery({
    queryKey: ['listTemplates', cluster, templates.toSorted().join()],
    queryFn: ({ signal }) => api.listTemplates({ params: { cluster } }, signal),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state: { data, dataUpdateCount } }) =>
      (data?.unreadGuests ?? 0) > 0 && dataUpdateCount < maxQuickPolls ? soonMs : laterMs,
  })
}
