import type { PassThroughReply } from '@steward/contracts'
import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { toApiError } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { Loading } from '../ui/index.ts'
import { ErrorNotice } from './ErrorNotice.tsx'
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
  const { data, error } = query
  if (error && (!data || toApiError(error).code === 'pve-resting'))
    return <NodeQueryError error={error} right={right} node={node} onAgain={() => void query.refetch()} />
  if (data) return children(data.data, data)
  if (query.fetchStatus === 'idle') return <p className="text-sm text-ink-3">{t('node:waits')}</p>
  return <Loading {...(what === undefined ? {} : { what })} />
}

type ErrorProps = Pick<Props<unknown>, 'right' | 'node'> & { error: Error; onAgain: () => void }

export function NodeQueryError({ error: thrown, right, node, onAgain }: ErrorProps) {
  const t = useT()
  const error = toApiError(thrown)
  if (error.code === 'pve-resting') return <SlowCallsPausedNotice node={node} onAgain={onAgain} />
  if (error.code !== 'forbidden' && error.code !== 'pve-refused') return <ErrorNotice error={error} onAgain={onAgain} />
  return <MissingPermission right={right}>{t('node:right', right)}</MissingPermission>
}
