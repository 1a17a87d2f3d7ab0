import { allowedContentOf } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** The content types that runs need. */
export const contentTypes = ['import', 'iso', 'vztmpl', 'images', 'snippets'] as const
export type ContentType = (typeof contentTypes)[number]

/** Adds missing content types to a storage, one step for each; no steps if all are there. */
export const allowContentSteps = (
  storage: string,
  before: readonly string[],
  needed: readonly ContentType[],
): Step[] => {
  const missing = needed.filter((kind) => !allowedContentOf(before).includes(kind))
  return missing.map((kind, at) => allowOne(storage, [...before, ...missing.slice(0, at)], kind))
}

const listed = (content: readonly string[]): string => content.toSorted().join(', ')

function allowOne(storage: string, before: readonly string[], kind: ContentType): Step {
  const set = (content: readonly string[]) =>
    pveshAct('PUT /storage/{storage}', { path: { storage }, parameters: { content: content.join(',') } })
  const now = async (pve: PveReader) => (await pve.storage.content(storage)) ?? []
  return {
    id: kind === 'import' ? 'content' : `content-${kind}`,
    title: say(`storage.allow-${kind}`, { storage }),
    act: set([...before, kind]),
    change: [{ what: 'content', from: before.join(', '), to: [...before, kind].join(', ') }],
    isAlreadyDone: async (pve) => (await now(pve)).includes(kind),
    // The call writes the whole list, and would lose a change by others.
    guard: async (pve) =>
      [...(await now(pve))].toSorted().join() === before.toSorted().join()
        ? null
        : say('storage.content-changed', { storage }),
    verify: async (pve) => ((await now(pve)).includes(kind) ? null : say('storage.content-not', { storage, kind })),
    undo: {
      says: say('storage.content-undo', { storage, kind }),
      act: () => set(before),
      // The undo writes the whole list, and would lose later additions.
      overwrites: {
        now: async (pve) => ({ content: listed(await now(pve)) }),
        wrote: { content: listed([...before, kind]) },
        back: () => ({ content: listed(before) }),
      },
      verify: async (pve) => ((await now(pve)).includes(kind) ? say('storage.content-still', { storage, kind }) : null),
      harmless: true,
    },
  }
}
