import type { RunRecord } from '@steward/runbooks'

/** A larger run and its parts share one number, so that root signs in once for all of them. */
export const treeOf = ({ id, parent }: Pick<RunRecord, 'id' | 'parent'>): number => parent ?? id
