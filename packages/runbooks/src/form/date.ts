/** The last second of a typed day in the user's time zone. Other text is left for the schema to report. */
export function readDate(text: string): number | string {
  const [, year = NaN, month = NaN, day = NaN] = (
    /^([1-9]\d{3}) ?[-/.年] ?(\d\d?) ?[-/.月] ?(\d\d?) ?日?$/.exec(text.normalize('NFKC')) ?? []
  ).map(Number)
  const end = new Date(year, month - 1, day, 23, 59, 59)
  return end.getMonth() === month - 1 && end.getDate() === day ? end.getTime() / 1000 : text
}

/** PVE stores "never" as 0. */
export function formatDateInput(unixSeconds: number): string {
  if (!unixSeconds) return ''
  const date = new Date(unixSeconds * 1000)
  return [date.getFullYear(), date.getMonth() + 1, date.getDate()]
    .map((part) => String(part).padStart(2, '0'))
    .join('-')
}
