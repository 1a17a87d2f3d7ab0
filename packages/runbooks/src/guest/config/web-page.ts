import { toWebPage, withWebPage } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { withDefaults } from '../../stored-readings.ts'
import { titleParams, Vmid } from '../shared/read-guest.ts'
import { configBook, configPermissions, readChange, unreadConfig, type ConfigReadings } from './config.ts'
import { noChange } from './config-change.ts'
import { Notes } from './notes.ts'

const Input = z.object({
  vmid: Vmid,
  /** The address of the page; null removes the link. */
  url: z
    .string()
    .refine((text) => toWebPage(text) !== null, { params: { says: say('web-page.rule') } })
    .nullable(),
})
type Wanted = z.infer<typeof Input>

const book = configBook<Wanted>()

/** Writes the link to a guest's web page to its notes. The server stores the confirmation when the run has succeeded. */
export const guestWebPage = defineRunbook<Wanted, ConfigReadings>({
  ...book,
  id: 'guest-web-page',
  permissions: [{ privilege: 'VM.Config.Options' }, configPermissions],
  input: Input,
  read: ({ vmid, url }, pve) =>
    readChange(
      vmid,
      ({ description = '' }) => {
        const notes = withWebPage(description, url === null ? null : toWebPage(url))
        return notes === '' ? { ...noChange, remove: ['description'] } : { ...noChange, set: { description: notes } }
      },
      pve,
    ),
  stored: withDefaults(2, unreadConfig),
  title: ({ vmid, url }, { guest }) =>
    say(url === null ? 'web-page.remove' : 'web-page.title', titleParams(vmid, guest)),
  checks: (input, readings) => [
    ...(Notes.safeParse(readings.wanted['description'] ?? '').success ? [] : [block('notes', say('web-page.no-room'))]),
    ...book.checks(input, readings),
  ],
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
})
