import type { TaskRow } from '@steward/contracts'

const starts = new Set(['qmstart', 'vzstart'])

/** The first failed start since the last one that worked. null: the last start worked, or none is known. */
export function startsFailingSince(tasks: readonly TaskRow[], guest: string): number | null {
  const own = tasks
    .filter(
      ({ subject, type, state }) =>
        subject === guest && starts.has(type) && (state === 'failed' || state === 'ok' || state === 'warnings'),
    )
    .toSorted((a, b) => b.startedAt - a.startedAt)
  const worked = own.findIndex(({ state }) => state !== 'failed')
  return own.slice(0, worked === -1 ? own.length : worked).at(-1)?.startedAt ?? null
}
