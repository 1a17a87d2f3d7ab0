import { normalizeWebPageUrl, setWebPageInNotes } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks } from '../../define-runbook.ts'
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
import { Notes } from './notes.ts'

const Input = z.object({
  vmid: Vmid,
  /** The address of the page; null removes the link. */
  url: z
    .string()
    .refine((text) => normalizeWebPageUrl(text) !== null, { params: { says: say('web-page.rule') } })
    .nullable(),
})
type Input = z.infer<typeof Input>

const book = configRunbookBase<Input>()

/** Writes the link to a guest's web page to its notes. The server stores the confirmation when the run has succeeded. */
export const guestWebPage = defineRunbook<Input, ConfigReadings>({
  ...book,
  id: 'guest-web-page',
  permissions: [{ privilege: 'VM.Config.Options' }, configPermissions],
  input: Input,
  read: ({ vmid, url }, pve) =>
    readConfigChange(
      vmid,
      ({ description = '' }) => {
        const notes = setWebPageInNotes(description, url === null ? null : normalizeWebPageUrl(url))
        return notes === '' ? { ...noChange, remove: ['description'] } : { ...noChange, set: { description: notes } }
      },
      pve,
    ),
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid, url }, { guest }) =>
    say(url === null ? 'web-page.remove' : 'web-page.title', guestTitleParams(vmid, guest)),
  checks: (input, readings) =>
    listChecks(
      !Notes.safeParse(readings.wanted['description'] ?? '').success && block('notes', say('web-page.no-room')),
      book.checks(input, readings),
    ),
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
})
