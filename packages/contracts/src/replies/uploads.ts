import { z } from 'zod'
import { TranslatableMessage } from './message.ts'

export const UploadState = z
  .enum(['ready', 'sending', 'storing', 'done', 'failed', 'cancelled'])
  .describe(
    "The state of an upload. `ready`: waiting for the file's content. `storing`: PVE has received the whole " +
      'file, and a task is moving it into place. `done`: the file exists and has been verified.',
  )
export type UploadState = z.infer<typeof UploadState>

export const Upload = z
  .object({
    id: z.string(),
    node: z.string(),
    storage: z.string(),
    volid: z.string().describe('`STORAGE:CONTENT/NAME`, as PVE lists it afterwards.'),
    bytes: z.number(),
    sent: z.number().describe('Bytes that were passed on to PVE so far.'),
    state: UploadState,
    sha256: z
      .string()
      .nullable()
      .describe('The checksum that the user entered. PVE verifies it before it moves the file into place.'),
    upid: z.string().nullable(),
    problem: TranslatableMessage.nullable(),
    words: z.string().nullable().describe("PVE's own message about the problem; untrusted input."),
  })
  .describe('A file that is uploaded to a storage through Steward.')
export type Upload = z.infer<typeof Upload>
