import { api, invalidate, useSession } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'

type Change = NonNullable<Parameters<typeof api.changeRules>[0]>['body']

/** Changes this cluster's rule settings. `allowed` is true for administrators only. */
export function useRuleChange() {
  const cluster = useClusterId()
  const session = useSession()
  const change = async (body: Change): Promise<void> => {
    await api.changeRules({ params: { cluster }, body })
    await invalidate('listRules')
  }
  return Object.assign(change, { allowed: session?.session?.admin ?? false })
}
