import type { Evidence } from './define-rule.ts'
import type { InputReading } from './rule-input.ts'

/** Builds evidence from a value, with the API call and the read time of the input that it came from. */
export const evidenceFrom = (
  part: Pick<InputReading<unknown>, 'call' | 'readAt'>,
  what: string,
  value: string | number | boolean | null | undefined,
): Evidence => ({
  what,
  value: value === null || value === undefined ? 'absent' : String(value),
  call: part.call,
  readAt: part.readAt,
})
