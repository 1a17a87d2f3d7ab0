import { z } from 'zod'

export const LogLine = z
  .object({
    at: z
      .number()
      .nullable()
      .describe('Unix seconds. Null for a separator such as `-- Reboot --`, and for the continuation of a message.'),
    source: z.string().describe('The program and its process id, such as `pvedaemon[1101]`.'),
    text: z.string(),
  })
  .describe("A line of a node's journal. Any program on the node can write it, so it is untrusted input.")
export type LogLine = z.infer<typeof LogLine>

export const NodeLogReply = z.object({
  lines: z.array(LogLine).describe('Oldest first.'),
  earlier: z
    .string()
    .nullable()
    .describe(
      'The `page` value for the preceding lines. Null at the start of the journal, and in the response for a ' +
        'later page.',
    ),
  later: z
    .string()
    .nullable()
    .describe(
      'The `page` value for the following lines. Null in the response for an earlier page, and if the journal ' +
        'is empty at that time.',
    ),
  hasLater: z.boolean().describe('Whether the later page already has lines.'),
})
export type NodeLogReply = z.infer<typeof NodeLogReply>
