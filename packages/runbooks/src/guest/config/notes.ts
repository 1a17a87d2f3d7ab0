import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { guestTitleParams, Vmid } from '../../shared/guest/read-guest.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from './config.ts'
import { noChange } from './config-change.ts'

/** A guest's notes, up to PVE's maximum length (qemu-server: src/PVE/QemuServer.pm, description). */
export const Notes = z.string().max(8192)

const Input = z.object({
  vmid: Vmid,
  notes: Notes,
  /** The notes when editing began, so that later changes by others are not overwritten. */
  before: Notes,
})
type Input = z.infer<typeof Input>

const book = configRunbookBase<Input>()

/** Changes the notes of a guest. */
export const guestNotes = defineRunbook<Input, ConfigReadings>({
  ...book,
  id: 'guest-notes',
  permissions: [{ privilege: 'VM.Config.Options' }, configPermissions],
  input: Input,
  read: ({ vmid, notes }, pve) =>
    readConfigChange(
      vmid,
      () =>
        notes.trim() === ''
          ? { ...noChange, remove: ['description'] }
          : { ...noChange, set: { description: notes.trimEnd() } },
      pve,
    ),
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid }, { guest }) => say('notes.title', guestTitleParams(vmid, guest)),
  checks: (input, readings) => [
    ...notesUnchangedChecks(input, readings.before['description'] ?? ''),
    ...book.checks(input, readings),
  ],
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
})

/**
 * Blocks if the notes were edited by someone else meanwhile. If they already match the new text, this run wrote them,
 * or nothing is lost.
 */
export const notesUnchangedChecks = ({ before, notes }: Pick<Input, 'before' | 'notes'>, now: string): RunCheck[] =>
  [before, notes].some((text) => text.trim() === now.trim()) ? [] : [block('notes', say('notes.changed'))]
