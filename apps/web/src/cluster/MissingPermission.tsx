import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery } from '../api/index.ts'
import { Forbidden } from '../ui/index.ts'
import { useClusterId } from './cluster-context.ts'

/** The permission that PVE requires for a call, named where it is missing. */
export type RequiredPermission = { privilege: string; path: string }

/**
 * Explains a missing permission, with commands that grant it. They come from the server, which knows the existing
 * permissions: a command that omitted those would remove them.
 */
export function MissingPermission({
  right: { privilege, path },
  children,
}: {
  right: RequiredPermission
  children: ReactNode
}) {
  const grant = useQuery(apiQuery('readGrant', { params: { cluster: useClusterId() }, query: { path, privilege } }))
  return <Forbidden commands={grant.data?.commands ?? []}>{children}</Forbidden>
}
