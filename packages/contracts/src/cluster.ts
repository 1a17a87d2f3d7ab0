import type { FindingRow, GuestRow, NodeRow, StorageRow, TaskRow } from './replies/index.ts'

/**
 * Guests that react to a shutdown have stopped within this time, so only then does Steward report a hang. An
 * administrator can change the threshold of that problem.
 */
export const shutdownHangAfterSec = 30
/** Force stop is offered this early to a user who is watching a shutdown, before a slow guest counts as a problem. */
export const forceStopOfferSec = 10

/** The row type of each list that the live stream updates by patches. */
export type Collections = {
  guests: GuestRow
  nodes: NodeRow
  storages: StorageRow
  tasks: TaskRow
  findings: FindingRow
}
