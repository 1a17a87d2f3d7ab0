import { z } from 'zod'

/** The kinds of objects for which the server writes a sentence. */
export type TextKind =
  | 'message'
  | 'check'
  | 'permission'
  | 'problem'
  | 'rule'
  | 'error'
  | 'reason'
  | 'stuck-verdict'
  | 'stuck-station'
  | 'stuck-forecast'

/** The objects of a reply that get a `text`, by path. `*` stands for all items of an array or record. */
export type TextPlaces = Readonly<Record<string, TextKind>>

/** The field `text` of an object. It is never stored: the server adds it as it sends a reply. Run `pnpm generate`. */
export const replyText = (kind: TextKind, subject: string): z.ZodExactOptional<z.ZodString> =>
  z
    .string()
    .exactOptional()
    .meta({ 'x-text': kind, description: `${subject}, as plain text in the language of \`Accept-Language\`.` })
