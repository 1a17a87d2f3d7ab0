import { archivedConfigsRound, containerCreationsRound } from '../../../backups/catalog/rounds.ts'
import { failedStartRound, taskLogRound } from '../../failures/rounds.ts'
import type { PollingRound } from '../scheduler/round.ts'
import { reservedSpaceRound } from '../sources/reserved-space.ts'
import { zfsHealthRound } from '../sources/zfs.ts'
import { doubtedStorageRound, quietStorageRound } from '../storages/rounds.ts'
import { addressRound } from './address-round.ts'
import { backupDefaultsRound, backupTasksRound } from '../../../backups/readers/backup-tasks.ts'
import { configRound } from './config-round.ts'
import { bulkStopRound, nodeDetailsRound, failedTasksRound, nodeLoadHistoryRound } from './node-rounds.ts'
import { readingRounds } from './reading-rounds.ts'
import { versionRounds } from './version-rounds.ts'
import { connectionRound, lostNodeViewRound, nodeViewRound } from './view-rounds.ts'

const isAboutBackups = ({ id }: PollingRound): boolean => id === 'brokenBackups' || id === 'newestBackups'

/** The most important first: the cluster state, then rule input, as far as the budget allows. */
export const pollingRounds: readonly PollingRound[] = [
  nodeViewRound,
  nodeDetailsRound,
  connectionRound,
  lostNodeViewRound,
  bulkStopRound,
  doubtedStorageRound,
  failedTasksRound,
  taskLogRound,
  failedStartRound,
  nodeLoadHistoryRound,
  configRound,
  ...versionRounds,
  ...readingRounds.filter(({ last }) => !last),
  zfsHealthRound,
  quietStorageRound,
  backupDefaultsRound,
  backupTasksRound,
  // One call per storage or node, which must not wait for the addresses of all guests.
  ...readingRounds.filter(isAboutBackups),
  containerCreationsRound,
  // Users expect addresses in the guest list, so they come before readings that nobody is waiting for.
  addressRound,
  ...readingRounds.filter((round) => round.last && !isAboutBackups(round)),
  reservedSpaceRound,
  archivedConfigsRound,
]
