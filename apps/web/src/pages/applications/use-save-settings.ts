import type { ApplicationRow } from '@steward/contracts'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

export function useSaveSettings({ vmid, name }: ApplicationRow, onSaved?: () => void) {
  const cluster = useClusterId()
  return useSubmit(async (body: Partial<Pick<ApplicationRow, 'onFailure' | 'webPage'>>) => {
    await api.saveApplicationSettings({ params: { cluster, vmid: String(vmid), name }, body })
    await invalidate('listApplications', 'readApplication')
    onSaved?.()
  })
}
