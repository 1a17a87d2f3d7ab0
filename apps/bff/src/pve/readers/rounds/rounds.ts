import type { Round } from '../scheduler/round.ts'
import { storageRoom } from '../sources/storage-room.ts'
import { addressRound } from './address-round.ts'
import { backupRunsRound } from './backup-runs.ts'
import { configRound } from './config-round.ts'
import { detailsRound, failuresRound, historyRound } from './node-rounds.ts'
import { readingRounds } from './reading-rounds.ts'
import { versionRounds } from './version-rounds.ts'
import { connectionRound, lostViewRound, ownViewRound } from './view-rounds.ts'

const isAboutBackups = ({ id }: Round): boolean => id === 'brokenBackups' || id === 'newestBackups'

/** The most important first: the cluster state, then rule input, as far as the budget allows. */
export const rounds: readonly Round[] = [
  ownViewRound,
  detailsRound,
  connectionRound,
  lostViewRound,
  failuresRound,
  historyRound,
  configRound,
  ...versionRounds,
  ...readingRounds.filter(({ last }) => !last),
  // One call per storage or node, which must not wait for the addresses of all guests.
  ...readingRounds.filter(isAboutBackups),
  backupRunsRound,
  // Users expect addresses in the guest list, so they come before readings that nobody is waiting for.
  addressRound,
  ...readingRounds.filter((round) => round.last && !isAboutBackups(round)),
  storageRoom,
]
