import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { defineRunbook, listChecks, noImpact, inform } from '../define-runbook.ts'
import { Notes, notesUnchangedChecks } from '../guest/config/notes.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { type Json } from '../text.ts'

const Input = z.object({
  node: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/),
  notes: Notes,
  /** The notes when editing began. */
  before: Notes,
})
type Input = z.infer<typeof Input>
type Readings = { now: string; digest: string; quorate: boolean | null }

/** Changes the notes of a node. */
export const nodeNotes = defineRunbook<Input, Readings>({
  id: 'node-notes',
  input: Input,
  locks: ({ node }) => [{ kind: 'node', id: node, shared: true }],
  async read({ node }, pve) {
    const { notes, digest } = await readNotes(node, pve)
    return { now: notes, digest, quorate: await pve.cluster.quorate(node) }
  },
  title: ({ node }) => say('notes.title', { name: node }),
  checks: (input, readings) =>
    listChecks(
      quorateCheck(readings),
      notesUnchangedChecks(input, readings.now),
      isSame(readings.now, input.notes) && inform('same', say('config.same')),
    ),
  steps: ({ node, notes }, { now, digest }) => {
    const write = (text: string, of: string | null) =>
      pveshAct('PUT /nodes/{node}/config', {
        path: { node },
        parameters: {
          ...(text.trim() === '' ? { delete: 'description' } : { description: text.trimEnd() }),
          ...(of !== null && { digest: of }),
        },
      })
    const is = async (pve: PveReader, text: string) => isSame((await readNotes(node, pve)).notes, text)
    const notSo = say('config.not-so', { keys: 'description' })
    return [
      {
        id: 'notes',
        title: say('notes.step'),
        act: write(notes, digest),
        change: [{ what: 'description', from: now, to: notes }],
        isAlreadyDone: (pve) => is(pve, notes),
        guard: async (pve) => ((await readNotes(node, pve)).digest === digest ? null : say('notes.changed')),
        capture: async (pve) => (await readNotes(node, pve)).notes,
        verify: async (pve) => ((await is(pve, notes)) ? null : notSo),
        undo: {
          says: say('config.undo'),
          act: (before, of = null) => write(textOf(before), of),
          verify: async (pve, before) => ((await is(pve, textOf(before))) ? null : notSo),
          overwrites: {
            now: async (pve) => ({ description: (await readNotes(node, pve)).notes.trim() }),
            wrote: { description: notes.trim() },
            back: (before) => ({ description: textOf(before).trim() }),
            digest: async (pve) => (await readNotes(node, pve)).digest,
          },
        },
      },
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath }],
})

async function readNotes(node: string, pve: PveReader): Promise<{ notes: string; digest: string }> {
  const { description: notes = '', digest = '' } = await pve.get('/nodes/{node}/config', { node })
  return { notes, digest }
}

const textOf = (before: Json): string => (typeof before === 'string' ? before : '')
/** PVE ends notes with a line feed. */
const isSame = (text: string, other: string): boolean => text.trim() === other.trim()
