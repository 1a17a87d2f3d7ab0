import { useQuery } from '@tanstack/react-query'
import type { ComponentProps } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { TextField } from '../../ui/index.ts'

/** A typed VMID, or the next free one as PVE reports it. */
export function VmidField(props: ComponentProps<typeof TextField>) {
  const { data } = useQuery({ ...pveQuery(useClusterId(), 'nextVmid', {}), refetchInterval: 30_000 })
  const next = data?.data
  return <TextField {...props} mono inputMode="numeric" {...(next !== undefined && { placeholder: String(next) })} />
}
