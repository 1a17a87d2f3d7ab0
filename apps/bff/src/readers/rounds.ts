import { configRound } from './config-round.ts'
import { factRounds } from './fact-rounds.ts'
import { detailsRound, failuresRound, historyRound } from './node-rounds.ts'
import type { Round } from './round.ts'
import { storageRoom } from './storage-room.ts'
import { versionRounds } from './version-rounds.ts'
import { connectionRound, lostViewRound, ownViewRound } from './view-rounds.ts'

/** The most important first: the picture, then rule input, as far as the budget allows. */
export const rounds: readonly Round[] = [
  ownViewRound,
  detailsRound,
  connectionRound,
  lostViewRound,
  failuresRound,
  historyRound,
  configRound,
  ...versionRounds,
  ...factRounds,
  storageRoom,
]
