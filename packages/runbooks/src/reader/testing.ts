import type { PveReader } from '../pve-reader.ts'

type Group = 'applications' | 'backup' | 'cluster' | 'guest' | 'guestUpdate' | 'node' | 'safety' | 'storage' | 'task'
export type ReaderOverrides = Partial<Omit<PveReader, Group>> & { [Key in Group]?: Partial<PveReader[Key]> }

/** A reader that only returns what a test gives it, and no open problems. Later overrides replace earlier ones. */
export function readerWith(...parts: readonly ReaderOverrides[]): PveReader {
  const merged: Record<string, unknown> = {
    safety: { problemsOf: async () => [] },
    firewall: { hosts: async () => ({ nodes: [], guests: [] }) },
  }
  for (const part of parts)
    for (const [key, value] of Object.entries(part))
      merged[key] = typeof value === 'object' && value !== null ? Object.assign({}, merged[key], value) : value
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a test gives what its subject reads
  return merged as PveReader
}
