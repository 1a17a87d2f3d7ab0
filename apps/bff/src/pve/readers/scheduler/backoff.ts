/**
 * After failures in a row Steward waits 5 s, growing to a minute: a dead PVE gets few requests, and one that was away
 * for a moment is soon found again.
 */
export const backoffMs = (failures: number) => Math.min(60_000, 5000 * 1.5 ** Math.max(0, failures - 1))

/** The retry interval for a section that PVE refuses for lack of permission, which may be granted later. */
export const forbiddenRetryMs = 120_000

/**
 * A refused token is tried again only this often. A node that joins a cluster refuses all tokens for a while, and
 * retries must not lock the account.
 */
export const refusedTokenRetryMs = (failures: number) => Math.min(300_000, 30_000 * 2 ** Math.max(0, failures - 1))
