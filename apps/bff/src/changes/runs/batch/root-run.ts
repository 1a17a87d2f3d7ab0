import type { RunRecord } from '@steward/runbooks'

/** The id that a batch and its child runs share, so that root signs in once for all of them. */
export const rootRunId = ({ id, parent }: Pick<RunRecord, 'id' | 'parent'>): number => parent ?? id
