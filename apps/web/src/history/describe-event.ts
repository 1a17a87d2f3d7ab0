import type { HistoryEvent } from '@steward/contracts'
import type { T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'
import { historyStateLabel } from './state-label.ts'

/** Describes a change, without the name of its object. */
export function describeHistoryEvent({ what, from, to, times }: HistoryEvent, t: T): string {
  const statusText = (state: string | null) => historyStateLabel(state ?? 'unknown', t)
  switch (what) {
    case 'new':
      return t('history:what-new')
    case 'gone':
      return t('history:what-gone')
    case 'moved':
      return t('history:what-moved', { from: sanitizeInlineName(from ?? '?'), to: sanitizeInlineName(to ?? '?') })
    case 'state':
      return t('history:what-state', { from: statusText(from), to: statusText(to) })
    case 'restarted':
      return t('history:what-restarted', { count: times })
    case 'away':
      return t('history:what-away', { from: statusText(from), to: statusText(to), count: times })
  }
}
