/** A node's uptime at a moment (Unix seconds). */
export type Boot = { uptime: number; at: number }

/** Uptimes are rounded, and read a moment before or after the clock. */
const slackSec = 5

/**
 * Whether a node has booted since `before`. Its uptime alone does not show this once the new boot has lasted longer than
 * the former one.
 */
export const hasBootedSince = (before: Boot, now: Boot): boolean =>
  now.uptime < before.uptime || now.at - now.uptime > before.at + slackSec
