import type { Values } from './context.ts'

/** The named groups that took part in a match. */
export const capturedValues = (match: RegExpExecArray | null): Values =>
  Object.fromEntries(Object.entries(match?.groups ?? {}).filter(([, value]) => Boolean(value)))
