/**
 * What `apt-get update` managed to fetch. It succeeds even if no repository responds, and keeps the old lists
 * (docs/dev/pve-behaviour.md §4.18).
 */
export type AptFetchResult = {
  /** Address and reason of the first list that could not be fetched. */
  missed: string | null
  /** Whether any repository has answered. */
  some: boolean
}

export function parseAptUpdateLog(log: readonly string[]): AptFetchResult {
  const missed = log.find((line) => /^[WE]: Failed to fetch \S/.test(line))
  return {
    missed: missed?.replace(/^[WE]: Failed to fetch /, '').replace(/\s{2,}/g, ' ') ?? null,
    some: log.some((line) => /^(Hit|Get):\d/.test(line)),
  }
}
