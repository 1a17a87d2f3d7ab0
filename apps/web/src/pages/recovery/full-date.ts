import type { Locale } from '@steward/messages'

/** With day and year even for today, because the page is read much later. */
export const fullDate = (unixSeconds: number, locale: Locale): string =>
  new Date(unixSeconds * 1000).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' })
