import type { ReactNode } from 'react'
import { toApiError } from '../api/index.ts'
import { Loading } from '../ui/index.ts'
import { ErrorNotice } from './ErrorNotice.tsx'

/** The part of a query's result that decides what is shown. */
type Query<Data> = { data: Data | undefined; error: Error | null; refetch: () => unknown }

type Props<Data> = {
  query: Query<Data>
  /** The height of the placeholder. */
  rows?: number
  /** What the placeholder says is being loaded. */
  what?: string
  /** If a later read fails, the content stays below the error. For content that holds what the user has typed. */
  keepsContent?: boolean
  /** Left out by a component that returns early, and has the data itself afterwards. */
  children?: (data: Data) => ReactNode
}

/** Shows a placeholder while a query loads, its error with a way to try again, or the content. */
export function QueryBoundary<Data>({ query, keepsContent = false, children, ...placeholder }: Props<Data>) {
  const { data, error, refetch } = query
  if (data === undefined && !error) return <Loading {...placeholder} />
  return (
    <>
      {error && <ErrorNotice error={toApiError(error)} onAgain={() => void refetch()} />}
      {data !== undefined && (!error || keepsContent) && children?.(data)}
    </>
  )
}

/** Several queries as one, which has data once all of them have. Only the failed ones are tried again. */
export function allOf<Data>(queries: readonly Query<Data>[]): Query<Data[]> {
  const failed = queries.filter(({ error }) => error)
  const loaded = queries.flatMap(({ data }) => (data === undefined ? [] : [data]))
  return {
    data: loaded.length === queries.length ? loaded : undefined,
    error: failed[0]?.error ?? null,
    refetch: () => failed.map(({ refetch }) => refetch()),
  }
}
