import type { GuestPackageDescription, GuestSystemDescription } from '../world/description-system.ts'
import { makeDocker, type DockerState } from './docker/state.ts'

type Breakage = NonNullable<GuestPackageDescription['breaksBy']>

export interface Installation {
  /** The start time of the guest when it began. Its process does not survive another start. */
  readonly boot: number
  readonly digest: string
  readonly log: readonly string[]
  /** It has the package manager's lock, and has begun to change packages. */
  readonly isUnpacking?: boolean
  /** The lines that the script saves when it ends. */
  readonly result?: string
}

/** What is on a guest's disk. It is replaced and never changed, so snapshots and backups only keep a reference. */
export interface SystemState extends Omit<GuestSystemDescription, 'needsReboot' | 'docker'> {
  readonly docker?: DockerState
  /** Services and containers that an update broke: for good, or only until the start after `boot`. */
  readonly broken: readonly { readonly name: string; readonly boot?: number; readonly by?: Breakage }[]
  /** The start time of the guest when a library in use was replaced. */
  readonly libraryReplacedIn?: number
  /** The start time of the guest when a reboot became necessary. */
  readonly rebootWantedIn?: number | undefined
  readonly installations: Readonly<Record<string, Installation>>
}

export const makeSystem = ({ needsReboot, docker, ...given }: GuestSystemDescription, boot: number): SystemState => ({
  ...given,
  ...(docker && { docker: makeDocker(docker, boot) }),
  broken: [],
  rebootWantedIn: needsReboot ? boot : undefined,
  installations: {},
})

interface Booted {
  readonly system: SystemState
  readonly startedAt: number
}

export const brokenNames = ({ system, startedAt }: Booted, only?: Breakage): string[] =>
  system.broken
    .filter(({ by = 'crash' }) => by === (only ?? by))
    .filter(({ boot }) => boot === undefined || boot === startedAt)
    .map(({ name }) => name)

export const needsReboot = ({ system, startedAt }: Booted): boolean => system.rebootWantedIn === startedAt
