import type { GuestRow } from '@steward/contracts'

/** Rules of thumb, in minutes. Steward cannot know the speed of mirrors, disks and firmware. */
const minutes = { migration: 0.5, containerRestart: 1, install: 1, perPackage: 0.05, reboot: 5 }

export type UpdatePhase = { kind: 'migrate' | 'install' | 'reboot'; minutes: number }
export type GuestOutage = { guests: readonly GuestRow[]; minutes: number }
export type UpdateEstimate = { phases: readonly UpdatePhase[]; outages: readonly GuestOutage[] }

type Given = {
  running: readonly GuestRow[]
  /** Whether a guest is migrated away before the update, and back afterwards. */
  moves: (guest: GuestRow) => boolean
  packages: number
  reboots: boolean
}

/** How long the update of one node takes, and which guests are off for how long. */
export function estimateUpdate({ running, moves, packages, reboots }: Given): UpdateEstimate {
  const moving = running.filter(moves)
  const migrate: UpdatePhase = { kind: 'migrate', minutes: moving.length * minutes.migration }
  const phases: UpdatePhase[] = [
    migrate,
    { kind: 'install', minutes: packages === 0 ? 0 : minutes.install + packages * minutes.perPackage },
    { kind: 'reboot', minutes: reboots ? minutes.reboot : 0 },
    migrate,
  ]
  const outages: GuestOutage[] = [
    { guests: reboots ? running.filter((guest) => !moves(guest)) : [], minutes: minutes.reboot },
    // A container restarts for each of its two migrations.
    { guests: moving.filter(({ kind }) => kind === 'lxc'), minutes: 2 * minutes.containerRestart },
  ]
  return {
    phases: phases.filter((phase) => phase.minutes > 0),
    outages: outages.filter(({ guests }) => guests.length > 0),
  }
}

export const totalMinutesOf = ({ phases }: UpdateEstimate): number =>
  phases.reduce((sum, phase) => sum + phase.minutes, 0)
