import { parsePermissionError } from '@steward/pve-format'
import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { toApiError } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { MissingPermission, type RequiredPermission } from './MissingPermission.tsx'
import { QueryBoundary } from './QueryBoundary.tsx'

type Props<Data> = {
  query: UseQueryResult<{ data: Data }>
  right: RequiredPermission
  children: (data: Data) => ReactNode
}

/** Renders a query to PVE, including its loading, error and forbidden states. */
export function PveQueryBoundary<Data>({ query, right, children }: Props<Data>) {
  const t = useT()
  if (query.data) return children(query.data.data)
  const error = query.error && toApiError(query.error)
  if (error?.code !== 'forbidden' && error?.code !== 'pve-refused') return <QueryBoundary query={query} />
  // PVE may demand more than the call's own permission, such as for a container with `env`.
  const missing = error.message.includes(right.privilege) ? right : (parsePermissionError(error.message) ?? right)
  return <MissingPermission right={missing}>{t('guest:right', missing)}</MissingPermission>
}

export const guestAuditPermission = (id: string) => ({ privilege: 'VM.Audit', path: `/vms/${id}` })

export const storageAuditPermission = (storage: string) => ({
  privilege: 'Datastore.Audit',
  path: `/storage/${storage}`,
})

/** The permission that PVE requires for calls about the whole cluster. */
export const clusterAuditPermission = { privilege: 'Sys.Audit', path: '/' } as const
