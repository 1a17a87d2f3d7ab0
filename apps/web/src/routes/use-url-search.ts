import { type HistoryState, useLocation, useRouter, useSearch } from '@tanstack/react-router'
import { useDeferredValue, useEffect, useRef } from 'react'
import type { Sort } from '../ui/index.ts'

type SearchChange = {
  search: (now: Record<string, unknown>) => Record<string, unknown>
  state?: HistoryState
  replace?: boolean
  resetScroll?: boolean
}

/**
 * Changes the search parameters of this page. It does nothing once the user has left, which can happen while a request
 * is pending. The path alone does not show that, because all forms share one.
 */
export function useNavigateInPage(): (options: SearchChange) => void {
  const router = useRouter()
  const page = useLocation({ select: ({ pathname }) => pathname })
  const isMounted = useRef(true)
  useEffect(() => {
    isMounted.current = true
    return () => void (isMounted.current = false)
  }, [])
  return (options) => {
    if (isMounted.current && router.latestLocation.pathname === page) void router.navigate({ to: '.', ...options })
  }
}

/** The search parameters of the URL, and a function to change them. `undefined` removes a value. */
export function useUrlSearch() {
  const search = useSearch({ strict: false })
  const navigate = useNavigateInPage()
  const change = (next: { [Name in keyof typeof search]?: string | undefined }) => {
    const merged: Record<string, string> = {}
    for (const [name, value] of Object.entries<string | undefined>({ ...search, ...next }))
      if (value) merged[name] = value
    navigate({ search: () => merged, replace: true, resetScroll: false })
  }
  // Typing stays fast while long lists are filtered and drawn.
  return { search, settled: useDeferredValue(search), change }
}

/** "name" or "-name" in the URL. */
export function toSort(text: string | undefined, isSortable: (column: string) => boolean): Sort | null {
  if (text === undefined) return null
  const descending = text.startsWith('-')
  const column = descending ? text.slice(1) : text
  return isSortable(column) ? { column, descending } : null
}

export const fromSort = ({ column, descending }: Sort): string => `${descending ? '-' : ''}${column}`
