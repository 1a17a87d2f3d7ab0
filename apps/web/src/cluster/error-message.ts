import type { ApiError } from '../api/index.ts'
import type { T } from '../messages/index.ts'
import { sanitizeInlineName } from '../ui/index.ts'

/** The keys come from the server, so the type of `t` cannot check their parameters. */
type Saying = (keys: readonly string[], params: Record<string, string | number>) => string

/** A one-line error message in the user's language. A newer server may send a code that this page does not know. */
export function formatApiError({ code, body }: ApiError, t: T): string {
  if (code === 'steward-away') return t('serverAwayTail')
  const { key, params = {} } = body?.reason ?? {}
  const safe = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'string' ? sanitizeInlineName(value) : value,
  ])
  const keys = [...(key ? [`refusals:${key}`] : []), `errors:${code}`, 'errors:internal']
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the keys are known only at run time
  return (t as unknown as Saying)(keys, Object.fromEntries(safe))
}
