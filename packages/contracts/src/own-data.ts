export const nightlyCopiesKept = 7

/** Holds the URL-encoded password of a backup that is the request's body. */
export const backupPasswordHeader = 'x-steward-password'

/** The shortest outlasts every clean-up, which needs its run. */
export const historyLimitsDays = [90, 365, 1095] as const
export type HistoryLimitDays = (typeof historyLimitsDays)[number]
