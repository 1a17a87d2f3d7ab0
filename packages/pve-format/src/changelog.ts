/** The news of one version: its new lines, and the security holes that they fix. */
export type News = { lines: readonly string[]; fixes: readonly string[] }

const head = /^\S+ \(([^)]+)\) /
const hole = /\b(?:CVE-\d{4}-\d{4,7}|PSA-\d{4}-\d{5}(?:-\d+)?|DSA-\d{4}(?:-\d+)?)\b/g
const linesAtMost = 40

/**
 * A Debian changelog has its newest entry first. `from`: the installed version; without one only the newest counts. null:
 * it is none, since PVE answers what apt-get has printed, whatever came of it (pve-manager: PVE/API2/APT.pm, changelog).
 */
export function newsIn(text: string, from: string | undefined): News | null {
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
      if (lines.length < linesAtMost) lines.push(line.trim())
    }
  }
  return entries === 0 ? null : { lines, fixes: [...fixes] }
}
