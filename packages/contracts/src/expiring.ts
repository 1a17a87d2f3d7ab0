/** Steward only deletes a snapshot or backup whose description is still the one that it wrote. */

const expiringSnapshots: readonly (readonly [name: RegExp, ending: RegExp, kept: string])[] = [
  [/^(?:pre-update|auto)-/, /Edit this text to keep the snapshot\.$/, 'Kept.'],
  [/^steward-/, /\(Steward save point until [\d :-]+ UTC\)$/, '(Steward save point, kept)'],
]

/** The description with which a snapshot no longer expires; null if it does not expire anyway. */
export function keptDescription({
  name,
  description = '',
}: {
  name: string
  description?: string | undefined
}): string | null {
  const text = description.trim()
  const match = expiringSnapshots.find(([prefix, ending]) => prefix.test(name) && ending.test(text))
  return match ? text.replace(match[1], match[2]) : null
}

/** The notes with which the backup from before an update no longer expires; null for any other backup. */
export const keptNotes = (notes: string): string | null =>
  /^Steward, before update \d{8}-\d{6}$/.test(notes.trim()) ? `${notes.trim()}, kept` : null
