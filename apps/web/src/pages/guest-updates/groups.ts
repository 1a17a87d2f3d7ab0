import { type GuestRow, type GuestUpdateEstimate, type GuestUpdateRow, updateTimeline } from '@steward/contracts'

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

const totalSecOf = (estimate: GuestUpdateEstimate | null): number =>
  estimate ? estimate.saveSec + estimate.installSec + estimate.rebootSec + estimate.checkSec : 0

export const timelineOf = (lines: readonly GuestLine[], atOnce: number) =>
  updateTimeline(
    lines.map(({ vmid, estimate, settings, guest }) => ({
      vmid,
      totalSec: totalSecOf(estimate),
      isAlone: settings?.isCritical === true || guest.runsSteward === true,
    })),
    atOnce,
  )
