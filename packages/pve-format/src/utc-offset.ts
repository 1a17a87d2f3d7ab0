/** Creating a format takes much longer than using it, and a preview converts thousands of times. */
const offsetFormats = new Map<string, Intl.DateTimeFormat>()

/** Null for an unknown zone. Not with Temporal, because this also runs in browsers that lack it. */
export function utcOffsetSec(at: number, timeZone: string): number | null {
  try {
    const format =
      offsetFormats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
    offsetFormats.set(timeZone, format)
    const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d\d):(\d\d)/.exec(format.format(at * 1000)) ?? []
    return (sign === '-' ? -60 : 60) * (Number(hours) * 60 + Number(minutes))
  } catch {
    // A node may have a zone that this runtime does not know.
    return null
  }
}
