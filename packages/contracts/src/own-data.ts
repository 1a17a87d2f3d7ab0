export const nightlyCopiesKept = 7

/** Holds the URL-encoded password of a backup that is the request's body. */
export const backupPasswordHeader = 'x-steward-password'
