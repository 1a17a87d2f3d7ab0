/** The day in the name of an image's build, as local noon in Unix seconds; null if the name is only a version. */
export function buildDayOf(build: string | null): number | null {
  const [, year, month, day] = /(?:^|\D)(20\d\d)(0[1-9]|1[0-2])([0-3]\d)(?!\d)/.exec(build ?? '') ?? []
  return year === undefined ? null : new Date(Number(year), Number(month) - 1, Number(day), 12).getTime() / 1000
}
