import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { q } from '../api/index.ts'
import { Forbidden } from '../ui/index.ts'
import { useClusterId } from './cluster-context.ts'

/** The permission that PVE requires for a call, named where it is missing. */
export type Right = { privilege: string; path: string }

/** The lines come from the server, which knows what is held there already: a line without it would take that away. */
export function MissingRight({ right: { privilege, path }, children }: { right: Right; children: ReactNode }) {
  const grant = useQuery(q('readGrant', { params: { cluster: useClusterId() }, query: { path, privilege } }))
  return <Forbidden commands={grant.data?.commands ?? []}>{children}</Forbidden>
}
