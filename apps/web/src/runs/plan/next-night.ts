/** The next 02:00 to 05:00 in the user's time zone, also on days with 23 or 25 hours. */
export function nextNight(now: number): { from: number; until: number } {
  const at = (hour: number, day: number) => {
    const date = new Date(now * 1000)
    date.setDate(date.getDate() + day)
    date.setHours(hour, 0, 0, 0)
    return Math.floor(date.getTime() / 1000)
  }
  const day = at(2, 0) > now ? 0 : 1
  return { from: at(2, day), until: at(5, day) }
}
