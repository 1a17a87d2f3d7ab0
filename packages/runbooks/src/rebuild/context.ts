import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import type { NodeReport, SavedSettings } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'
import { ReadRefused } from '../reader/errors.ts'
import type { RebuildInput } from './input.ts'

/** What each part of a rebuild is planned from. */
export type Context = {
  input: RebuildInput
  node: string
  saved: SavedSettings
  /** Answers from the saved settings, and refuses what was not saved. */
  former: Pick<PveReader, 'get'>
  pve: PveReader
  /** The new installation. The same as `pve`, unless it has yet to join its cluster. */
  installation: PveReader
  report: NodeReport
  /** The other nodes of a cluster still have its storages, users, jobs and firewall. */
  isMember: boolean
  isJoining: boolean
}

export type StoredCheck = Pick<RunCheck, 'id' | 'level' | 'says'>
/** `todo` is what the rebuild leaves to the user. */
export type Part<Plan> = { plan: Plan; checks?: StoredCheck[]; todo?: (TranslatableMessage | false)[] }

/** Unlike `nullIfUnreadable`, this lets a run wait for a node that does not respond. */
export function nullIfRefused(error: unknown): null {
  if (error instanceof ReadRefused) return null
  throw error
}
