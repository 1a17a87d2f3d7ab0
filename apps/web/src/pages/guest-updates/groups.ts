import type { GuestRow, GuestUpdateEstimate, GuestUpdateRow } from '@steward/contracts'

export type GuestLine = GuestUpdateRow & { guest: GuestRow }

export type GuestGroups = {
  waiting: GuestLine[]
  upToDate: GuestLine[]
  /** Turned on, but nothing current is known. */
  unchecked: GuestLine[]
  off: GuestLine[]
  /** Not updated this way, or not until something is changed. */
  excluded: GuestLine[]
}

export const isUpdating = ({ last }: GuestUpdateRow): boolean => last?.outcome === null

function groupOf(line: GuestLine): keyof GuestGroups {
  const { settings, obstacle, count, isSupported, guest } = line
  if (!isSupported) return 'excluded'
  if (!settings) return obstacle ? 'excluded' : 'off'
  if (isUpdating(line)) return 'waiting'
  if (obstacle || !count || guest.state !== 'running') return 'unchecked'
  return count.packages > 0 ? 'waiting' : 'upToDate'
}

export function groupGuests(lines: readonly GuestLine[]): GuestGroups {
  const groups: GuestGroups = { waiting: [], upToDate: [], unchecked: [], off: [], excluded: [] }
  for (const line of lines) groups[groupOf(line)].push(line)
  return groups
}

/** Removals, a new release and versions that broke the guest are only accepted in its own plan. */
export const mayJoinBatch = (line: GuestLine): boolean =>
  line.mayConfigure && !isUpdating(line) && !line.count?.needsReview && !line.count?.brokeBefore

export const totalSecOf = (estimate: GuestUpdateEstimate | null): number =>
  estimate ? estimate.saveSec + estimate.installSec + estimate.rebootSec + estimate.checkSec : 0

/** When each update would start, in seconds from the first, and when the last would end. */
export function timelineOf(lines: readonly GuestLine[], atOnce: number) {
  let freeAt = Array.from({ length: atOnce }, () => 0)
  const startsAt = new Map<number, number>()
  for (const { vmid, estimate, settings, guest } of lines) {
    const isAlone = settings?.isCritical === true || guest.runsSteward === true
    const start = isAlone ? Math.max(...freeAt) : Math.min(...freeAt)
    const end = start + totalSecOf(estimate)
    startsAt.set(vmid, start)
    freeAt = isAlone ? freeAt.map(() => end) : freeAt.with(freeAt.indexOf(start), end)
  }
  return { startsAt, totalSec: Math.max(0, ...freeAt) }
}
