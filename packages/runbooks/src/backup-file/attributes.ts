import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { defineRunbook, noImpact, type PermissionRule } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { type Json } from '../text.ts'
import {
  backupExistsChecks,
  BackupPlace,
  backupSubject,
  backupTitleParams,
  findBackup,
  locate,
  protectionLock,
  readBackup,
  type BackupReadings,
} from './backup-file.ts'

type Attribute = 'notes' | 'protected'

const ProtectInput = BackupPlace.extend({ protected: z.boolean().default(true) })
const NoteInput = BackupPlace.extend({ notes: z.string().trim().max(1024) })

/** pve-storage: src/PVE/Storage.pm, check_volume_access */
const permissions: readonly PermissionRule<BackupPlace, BackupReadings>[] = [
  {
    privilege: 'Datastore.AllocateSpace',
    or: 'Datastore.Allocate',
    on: (input) => `/storage/${locate(input).storage}`,
  },
]

/** Protects a backup from being pruned or deleted, or ends the protection. */
export const backupProtect = defineRunbook<z.infer<typeof ProtectInput>, BackupReadings>({
  id: 'backup-protect',
  input: ProtectInput,
  subject: backupSubject,
  read: readBackup,
  title: (input, readings) =>
    say(
      input.protected ? 'backup-file.protect-title' : 'backup-file.unprotect-title',
      backupTitleParams(input, readings),
    ),
  checks: backupExistsChecks,
  locks: ({ volid }) => [protectionLock(volid)],
  steps: (input, { file }) => [
    attributeStep(input, 'protected', file?.protected ? '1' : '0', input.protected ? '1' : '0'),
  ],
  impact: () => noImpact,
  permissions,
})

/** Replaces the notes of a backup. */
export const backupNote = defineRunbook<z.infer<typeof NoteInput>, BackupReadings & { notes: string | null }>({
  id: 'backup-note',
  input: NoteInput,
  subject: backupSubject,
  read: async (input, pve) => ({ ...(await readBackup(input, pve)), notes: await readAttribute(input, 'notes', pve) }),
  title: (input, readings) => say('backup-file.note-title', backupTitleParams(input, readings)),
  checks: backupExistsChecks,
  steps: (input, { notes }) => [attributeStep(input, 'notes', notes, input.notes)],
  impact: () => noImpact,
  permissions,
})

/** null if the backup does not exist. */
async function readAttribute(place: BackupPlace, what: Attribute, pve: PveReader): Promise<string | null> {
  const file = await findBackup(pve, place)
  if (!file) return null
  if (what === 'protected') return file.protected ? '1' : '0'
  const { node, storage } = locate(place)
  return (await pve.backup.notes({ node, storage, volid: place.volid })).trim()
}

export function attributeStep(place: BackupPlace, what: Attribute, from: string | null, value: string): Step {
  const { node, storage } = locate(place)
  const now = (pve: PveReader) => readAttribute(place, what, pve)
  const former = (before: Json) => (typeof before === 'string' ? before : (from ?? ''))
  const act = (to: string) =>
    pveshAct('PUT /nodes/{node}/storage/{storage}/content/{volume}', {
      path: { node, storage, volume: place.volid },
      parameters: { [what]: to },
    })
  const verify = async (pve: PveReader, wanted: string) =>
    (await now(pve)) === wanted ? null : say('backup-file.differs')
  return {
    id: 'update',
    title: say('backup-file.update-step'),
    act: act(value),
    change: [{ what, from, to: value }],
    isAlreadyDone: async (pve) => (await now(pve)) === value,
    // PVE's own error says best that the backup is gone.
    guard: async (pve) => ([from, null].includes(await now(pve)) ? null : say('put-back.changed', { id: place.volid })),
    capture: now,
    verify: (pve) => verify(pve, value),
    atomic: true,
    undo: {
      says: say('backup-file.update-undo'),
      act: (before) => act(former(before)),
      verify: (pve, before) => verify(pve, former(before)),
      overwrites: {
        now: async (pve) => ({ [what]: await now(pve) }),
        wrote: { [what]: value },
        back: (before) => ({ [what]: former(before) }),
      },
    },
  }
}
