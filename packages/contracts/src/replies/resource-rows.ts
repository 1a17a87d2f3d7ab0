import { z } from 'zod'
import { TranslatableMessage } from './message.ts'
import { VersionSettings } from './versions.ts'

export const ResourceAction = z.object({
  title: TranslatableMessage,
  runbook: z.string(),
  input: z.record(z.string(), z.unknown()),
  opensForm: z.boolean().describe('The input only names the entry; the fields to change have to be added.'),
})
export type ResourceAction = z.infer<typeof ResourceAction>

export const ResourceRow = z.object({
  id: z.string(),
  name: z.string(),
  note: z.string().nullable(),
  isOwn: z.boolean().describe('Steward has made the entry for itself.'),
  meaning: z.array(TranslatableMessage).describe('What the entry does, in words.'),
  guests: z.array(z.int()).describe('The VMIDs of the guests that it is about.'),
  state: z
    .object({
      mark: z.enum(['ok', 'off', 'busy', 'warn', 'critical', 'unknown']),
      says: TranslatableMessage,
      succeededAt: z.number().nullable().describe('When a job last succeeded (Unix seconds).'),
      error: z.string().nullable().describe("PVE's own message."),
    })
    .nullable(),
  nextAt: z.number().nullable().describe('When a job runs next (Unix seconds).'),
  failedTask: z.string().exactOptional().describe('The UPID of the task whose failure has caused the state.'),
  settings: VersionSettings,
  actions: z.array(ResourceAction).describe('The most likely first.'),
})
export type ResourceRow = z.infer<typeof ResourceRow>

export const ResourceRows = z.object({
  purpose: TranslatableMessage,
  headline: TranslatableMessage.exactOptional().describe('The state of the whole list, in one sentence.'),
  lead: TranslatableMessage.exactOptional().describe('A second sentence for the headline.'),
  action: ResourceAction.exactOptional().describe('The repair for what the headline reports.'),
  columns: z.array(TranslatableMessage).exactOptional().describe('The headings for the rows’ `meaning` and `state`.'),
  addLabel: TranslatableMessage.exactOptional().describe('What adding an entry is called.'),
  absent: z.literal(true).exactOptional().describe('This version of PVE has no such list.'),
  unavailable: TranslatableMessage.nullable().describe('Why nothing can be added in this cluster.'),
  rules: z.array(z.string()).describe('The rules that report problems of these entries.'),
  rows: z.array(ResourceRow),
  total: z.int().exactOptional().describe('With `limit`: how many rows there are without it.'),
})
export type ResourceRows = z.infer<typeof ResourceRows>
