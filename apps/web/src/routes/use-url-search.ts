import { type HistoryState, useLocation, useRouter, useSearch } from '@tanstack/react-router'
import { useDeferredValue } from 'react'
import type { Sort } from '../ui/index.ts'

type InPage = {
  search: (now: Record<string, unknown>) => Record<string, unknown>
  state?: HistoryState
  replace?: boolean
  resetScroll?: boolean
}

/**
 * Changes the search parameters of this page. It does nothing on another page: a dialog closes when its request ends,
 * and the user may have left by then.
 */
export function useNavigateInPage(): (options: InPage) => void {
  const router = useRouter()
  const page = useLocation({ select: ({ pathname }) => pathname })
  return (options) => {
    if (router.latestLocation.pathname === page) void router.navigate({ to: '.', ...options })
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
