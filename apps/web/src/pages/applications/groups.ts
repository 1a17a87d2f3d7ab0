import type { ApplicationRow, GuestRow } from '@steward/contracts'

export type ApplicationLine = ApplicationRow & { guest: GuestRow; mayConfigure: boolean }

export const applicationKey = ({ vmid, name }: Pick<ApplicationRow, 'vmid' | 'name'>): string => `${vmid}/${name}`

export const isUpdating = ({ last }: ApplicationRow): boolean => last?.outcome === null

/** Its newer image can be installed now. */
export const mayUpdate = (line: ApplicationLine): boolean =>
  line.update === 'available' && line.mayConfigure && line.guest.state === 'running' && !isUpdating(line)

/** After an update that went wrong, only its own plan starts another. */
export const mayJoinBatch = (line: ApplicationLine): boolean => mayUpdate(line) && !line.isHeldBack

/** A rollback would leave data outside the snapshot as it is, so the user has to choose such an update. */
export const isPreselected = ({ coverage }: ApplicationRow): boolean => coverage?.outside.length === 0

export type ApplicationGroups = Record<'waiting' | 'upToDate' | 'unchecked' | 'excluded', ApplicationLine[]>

function groupOf(line: ApplicationLine): keyof ApplicationGroups {
  const { update, guest } = line
  if (isUpdating(line)) return 'waiting'
  if (update === 'left-alone' || update === 'pinned') return 'excluded'
  if (update === 'not-checked' || guest.state !== 'running') return 'unchecked'
  return update === 'available' ? 'waiting' : 'upToDate'
}

export function groupApplications(lines: readonly ApplicationLine[]): ApplicationGroups {
  const groups: ApplicationGroups = { waiting: [], upToDate: [], unchecked: [], excluded: [] }
  for (const line of lines) groups[groupOf(line)].push(line)
  return groups
}
