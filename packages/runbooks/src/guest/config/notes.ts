import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, noImpact } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { Vmid } from '../../shared/guest/read-guest.ts'
import { defineConfigRunbook } from './config-runbook.ts'
import { configChangeOf } from './lines.ts'

/** A guest's notes, up to PVE's maximum length (qemu-server: src/PVE/QemuServer.pm, description). */
export const Notes = z.string().max(8192)

const Input = z.object({
  vmid: Vmid,
  notes: Notes,
  /** The notes when editing began, so that later changes by others are not overwritten. */
  before: Notes,
})
type Input = z.infer<typeof Input>

/** Changes the notes of a guest. */
export const guestNotes = defineConfigRunbook({
  id: 'guest-notes',
  privilege: 'VM.Config.Options',
  input: Input,
  change: ({ notes }) => configChangeOf({ description: notes.trimEnd() || null }),
  title: () => say('notes.title'),
  checks: (input, { before }) => notesUnchangedChecks(input, before['description'] ?? ''),
  impact: () => noImpact,
})

/**
 * Blocks if the notes were edited by someone else meanwhile. If they already match the new text, this run wrote them,
 * or nothing is lost.
 */
export const notesUnchangedChecks = ({ before, notes }: Pick<Input, 'before' | 'notes'>, now: string): RunCheck[] =>
  [before, notes].some((text) => text.trim() === now.trim()) ? [] : [block('notes', say('notes.changed'))]
