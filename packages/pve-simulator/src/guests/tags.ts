/**
 * Normalizes tags as PVE stores them: without duplicates, and lower-case and sorted unless the cluster's options say
 * otherwise (pve-guest-common: src/PVE/GuestHelpers.pm, get_unique_tags).
 */
export function normalizeTags(text: string, style: string): string {
  const tags = text.split(/[;,\s]+/).filter((tag) => tag !== '')
  const kept = new Set(/case-sensitive=1/.test(style) ? tags : tags.map((tag) => tag.toLowerCase()))
  return (/ordering=config/.test(style) ? [...kept] : [...kept].toSorted()).join(';')
}
