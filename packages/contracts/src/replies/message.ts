import { z } from 'zod'
import { replyText } from '../reply-text.ts'

export const TranslatableMessage = z
  .object({
    key: z.string(),
    params: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional(),
    text: replyText('message', 'The message'),
  })
  .describe(
    'A message. Show `text` to people; compare `key` and `params` in programs, because the wording may change. ' +
      'It may contain untrusted text, such as guest names.',
  )
export type TranslatableMessage = z.infer<typeof TranslatableMessage>
