/**
 * Limits of scheduled runs. A plan made further ahead would be outdated, and a browser session does not last longer
 * either.
 */
export const scheduleLimits = { farthestSec: 7 * 86_400, longestWindowSec: 86_400 } as const
