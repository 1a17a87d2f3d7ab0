import { z } from 'zod'

export const ConsoleReply = z
  .object({ console: z.string(), password: z.string() })
  .describe(
    'An opened console, which waits ten seconds for its WebSocket. The one-time password is for the VNC ' +
      'protocol; a text console has none.',
  )
export type ConsoleReply = z.infer<typeof ConsoleReply>
