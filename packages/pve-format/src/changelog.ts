/** The changelog lines of an update, and the vulnerabilities that it fixes. */
export type ChangelogExcerpt = { lines: readonly string[]; fixes: readonly string[] }

const head = /^\S+ \(([^)]+)\) /
const hole = /\b(?:CVE-\d{4}-\d{4,7}|PSA-\d{4}-\d{5}(?:-\d+)?|DSA-\d{4}(?:-\d+)?)\b/g
const maxLines = 40

/**
 * Extracts the entries newer than the installed version `from` from a Debian changelog, or only the newest if there is
 * none. Returns null if the text is no changelog: PVE returns whatever apt-get printed, even an error (pve-manager:
 * PVE/API2/APT.pm, changelog).
 */
export function changelogSince(text: string, from: string | undefined): ChangelogExcerpt | null {
  const lines: string[] = []
  const fixes = new Set<string>()
  let entries = 0
  for (const line of text.split('\n')) {
    const version = head.exec(line)?.[1]
    if (version !== undefined) {
      if (version === from || (from === undefined && entries === 1)) break
      entries += 1
    } else if (entries > 0 && /^\s+\S/.test(line) && !line.startsWith(' -- ')) {
      for (const [id] of line.matchAll(hole)) fixes.add(id)
      if (lines.length < maxLines) lines.push(line.trim())
    }
  }
  return entries === 0 ? null : { lines, fixes: [...fixes] }
}
