import type { PassThroughReply } from '@steward/contracts'
import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { toApiError } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { Loading } from '../ui/index.ts'
import { ErrorNotice } from './ClusterFrame.tsx'
import { MissingPermission, type RequiredPermission } from './MissingPermission.tsx'
import { SlowCallsPausedNotice } from './SlowCallsPausedNotice.tsx'

type Props<Data> = {
  query: UseQueryResult<PassThroughReply<Data>>
  right: RequiredPermission
  /** The name of the queried node, sanitised for use in a sentence. */
  node: string
  what?: string
  children: (data: Data, reply: PassThroughReply<Data>) => ReactNode
}

/** Renders a query to a node, including its waiting, loading, error, paused and forbidden states. */
export function NodeQueryBoundary<Data>({ query, right, node, what, children }: Props<Data>) {
  const t = useT()
  const error = query.error ? toApiError(query.error) : null
  if (error?.code === 'pve-resting') return <SlowCallsPausedNotice node={node} onAgain={() => void query.refetch()} />
  if (query.data) return children(query.data.data, query.data)
  if (!error && query.fetchStatus === 'idle') return <p className="text-sm text-ink-3">{t('node:waits')}</p>
  if (!error) return <Loading {...(what === undefined ? {} : { what })} />
  if (error.code !== 'forbidden' && error.code !== 'pve-refused')
    return <ErrorNotice error={error} onAgain={() => void query.refetch()} />
  return <MissingPermission right={right}>{t('node:right', right)}</MissingPermission>
}
