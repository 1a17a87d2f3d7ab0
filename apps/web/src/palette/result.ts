import type { ActionContext, ActionTarget } from '../actions/index.ts'
import type { T } from '../messages/index.ts'
import type { IconName } from '../ui/index.ts'
import type { Searchable } from './rank.ts'

export type SearchResult = Searchable & {
  icon: IconName
  /** Shown directly after the name. */
  about?: string
  /** Shown at the end of the line. */
  note?: string
  /** Why the action is disabled. */
  off?: string | null
  /** `verb`: the search goes on with the guests that have this action, tab or setting. */
  target: ActionTarget | { verb: string }
}

/** A guest, node or storage as a search result. `more` builds its actions and tabs, lazily, for the few that match. */
export type ObjectResult = SearchResult & { more?: () => (SearchResult & { verb: string })[] }

/** `other` has the strings of the other language, once they are loaded. */
export type SearchSource = { context: ActionContext; other: T }
