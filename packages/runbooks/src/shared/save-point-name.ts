import { timeParameter } from '../say.ts'

/** A save point, as read from the name and description of each of its snapshots. `at` and `until` are Unix seconds. */
export type SavePoint = { name: string; label: string; at: number; until: number; isKept?: true }

export const daySec = 86_400
const secondsOf = (moment: string): number => Date.parse(`${moment.replace(' ', 'T')}Z`) / 1000

/** The name of all snapshots of a save point: `steward-20261224-184512`, the moment in UTC. */
export function savePointNameAt(atSec: number): string {
  const [day = '', time = ''] = timeParameter(atSec).split(' ')
  return `steward-${day.replaceAll('-', '')}-${time.replaceAll(':', '')}`
}

/** The time in the name of a save point's snapshot; null for any other name. */
export function timeInSavePointName(name: string): number | null {
  const parts = /^steward-(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)$/.exec(name)?.slice(1)
  if (!parts) return null
  const [year, month, day, hour, minute, second] = parts
  const at = secondsOf(`${year}-${month}-${day} ${hour}:${minute}:${second}`)
  return Number.isNaN(at) || savePointNameAt(at) !== name ? null : at
}

/** The description that marks a snapshot as belonging to a save point. A user could also have typed the name alone. */
export const savePointDescription = ({ label, until }: Pick<SavePoint, 'label' | 'until'>): string =>
  `${label} (Steward save point until ${timeParameter(until)})`

/** The save point of a snapshot; null for all snapshots that Steward has not taken for one. */
export function savePointOf({
  name,
  description = '',
}: {
  name: string
  description?: string | undefined
}): SavePoint | null {
  const at = timeInSavePointName(name)
  const kept = /^(.+) \(Steward save point, kept\)$/.exec(description.trim())?.[1]
  if (at !== null && kept !== undefined) return { name, label: kept, at, until: at, isKept: true }
  const [, label, until] =
    /^(.+) \(Steward save point until (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC\)$/.exec(description.trim()) ?? []
  return at === null || label === undefined || until === undefined ? null : { name, label, at, until: secondsOf(until) }
}
