import type { ApiError } from '../api/index.ts'
import type { T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'

/** A one-line error message in the user's language. A newer server may send a code that this page does not know. */
export function formatApiError({ code, body }: ApiError, t: T): string {
  if (code === 'steward-away') return t('serverAwayTail')
  const { key, params = {} } = body?.reason ?? {}
  const safe = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'string' ? sanitizeInlineName(value) : value,
  ])
  const ids = [...(key ? [`refusals:${key}`] : []), `errors:${code}`]
  const values = Object.fromEntries(safe)
  return t.byId(ids.find((id) => t.has(id, values)) ?? 'errors:internal', values)
}
