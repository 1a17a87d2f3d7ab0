import type { Target } from '../actions/index.ts'
import type { IconName } from '../ui/index.ts'
import type { Searchable } from './rank.ts'

export type Result = Searchable & {
  icon: IconName
  /** Directly after the name. */
  about?: string
  /** At the end of the line. */
  note?: string
  /** Why it is not possible now. */
  off?: string | null
  /** `verb`: the search goes on with the guests that have this action, tab or setting. */
  target: Target | { verb: string }
}

/** A guest, node or storage, with what can be done with it and its tabs. Those are only made for the few that match. */
export type Thing = Result & { more?: () => (Result & { verb: string })[] }
