/** Formats a time for a `datetime-local` input: in the user's time zone, without an offset. */
export function toDateField(at: number | null): string {
  if (at === null) return ''
  const date = new Date(at * 1000)
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}
export const fromDateField = (text: string): number | null =>
  text === '' ? null : Math.floor(new Date(text).getTime() / 1000)

/** The IANA name of the time zone in which all times are shown. */
export const browserTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone
