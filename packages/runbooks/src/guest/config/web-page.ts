import { normalizeWebPageUrl, setWebPageInNotes } from '@steward/pve-format'
import * as z from 'zod'
import { block, listChecks, noImpact } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { Vmid } from '../../shared/guest/read-guest.ts'
import { defineConfigRunbook } from './config-runbook.ts'
import { Notes } from './notes.ts'
import { configChangeOf } from './lines.ts'

const Input = z.object({
  vmid: Vmid,
  /** The address of the page; null removes the link. */
  url: z
    .string()
    .refine((text) => normalizeWebPageUrl(text) !== null, { params: { says: say('web-page.rule') } })
    .nullable(),
})

/** Writes the link to a guest's web page to its notes. The server stores the confirmation when the run has succeeded. */
export const guestWebPage = defineConfigRunbook({
  id: 'guest-web-page',
  privilege: 'VM.Config.Options',
  input: Input,
  change({ url }, { now }) {
    const notes = setWebPageInNotes(now.values['description'] ?? '', url === null ? null : normalizeWebPageUrl(url))
    return configChangeOf({ description: notes || null })
  },
  title: ({ url }) => say(url === null ? 'web-page.remove' : 'web-page.title'),
  checks: (_, { wanted }) =>
    listChecks(!Notes.safeParse(wanted['description'] ?? '').success && block('notes', say('web-page.no-room'))),
  impact: () => noImpact,
})
