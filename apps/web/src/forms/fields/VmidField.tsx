import { useQuery } from '@tanstack/react-query'
import type { ComponentProps } from 'react'
import { apiQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { TextField } from '../../ui/index.ts'

/** A typed VMID, or the one that Steward would choose. */
export function VmidField(props: ComponentProps<typeof TextField>) {
  const { data } = useQuery({ ...apiQuery('readFreeVmid', { params: { cluster: useClusterId() } }), staleTime: 30_000 })
  const next = data?.vmid ?? undefined
  return <TextField {...props} mono inputMode="numeric" {...(next !== undefined && { placeholder: String(next) })} />
}
