import { PveError, type PveApi } from '@steward/pve-client'
import { PveAway, ReadRefused, type GuestNow, type Outside, type PveReader, type Target } from '@steward/runbooks'
import type { Cluster } from '../../../pve/clusters/cluster.ts'
import type { Diagnosis } from '../../../pve/diagnosis/diagnosis.ts'
import type { StuckView } from '../../../pve/diagnosis/stuck.ts'
import type { ClusterPoller } from '../../../pve/readers/cluster-poller.ts'
import type { Clock } from '../../../runtime/clock.ts'
import type { SharedGuests } from './guest/shared-guests.ts'
import type { ShellReads } from './shell-reads.ts'

/** The part of a cluster view that a run reads. */
export type ReaderView = StuckView & {
  poller: Pick<ClusterPoller, 'picture' | 'readings' | 'gathered'> &
    Partial<Pick<ClusterPoller, 'configsNow' | 'readNow'>>
  /** Missing where no rules run. */
  diagnosis: Partial<Pick<Diagnosis, 'outcomeForPlans' | 'findings'>>
  refresh?: () => void
}

export type LookDeps = {
  cluster: Pick<Cluster, 'userAccess'> & Partial<Pick<Cluster, 'record'>>
  user: string
  clock: Clock
  /** Uses the person's newest ticket; throws TicketGone without one. */
  api: () => PveApi
  clusterView: () => ReaderView
  /** Called with each guest that was asked for by itself. */
  onGuest?: (guest: GuestNow) => void
  /** For the parts of a run of many, which look up guests together. */
  shared?: SharedGuests | undefined
  /** Removes the run's secrets from PVE's texts. */
  hide?: (text: string) => string
  /** Missing where nothing can be asked over SSH. */
  shell?: ShellReads
  /** Missing where only this cluster can be read. */
  reach?: Reach
  entry?: PveReader['entry']
  outside: Outside
  trustFor?: PveReader['trustFor']
  /** VMIDs that other runs are about to use. */
  promised?: () => Promise<ReadonlySet<string>>
  savedWith?: PveReader['cluster']['savedWith']
  changesOf?: PveReader['cluster']['changesOf']
}

/** Shared by the parts of the reader. */
export type Look = Pick<LookDeps, 'api' | 'clusterView' | 'clock' | 'cluster' | 'user' | 'shared'> & {
  /** Runs a read, and turns PVE's errors into those that the engine knows. */
  asked: <T>(read: () => Promise<T>) => Promise<T>
  picture: () => ReturnType<ClusterPoller['picture']>
  /** See `readUnread`. */
  unread: () => Promise<ReturnType<ClusterPoller['picture']> | null>
  may: PveReader['may']
}

/** In a run of hundreds, the parts must not send requests of their own. */
export const isOneOfHundreds = ({ shared }: Look): boolean => shared !== undefined && !shared.isHandful

/** For a reading that is useful but not required. */
export function whenUnread(error: unknown): null {
  if (error instanceof ReadRefused || error instanceof PveAway) return null
  throw error
}

/** Treats what the person may not see as missing. */
export function whenForbidden(error: unknown): null {
  if (error instanceof PveError && error.kind === 'forbidden') return null
  throw error
}
/** A connection to PVE, with the known state behind it. */
export type Way = Pick<LookDeps, 'cluster' | 'user' | 'api' | 'clusterView' | 'entry'>

/** Returns the connection for the target of a call or reading. */
export type Reach = (target: Target) => Promise<Way>
