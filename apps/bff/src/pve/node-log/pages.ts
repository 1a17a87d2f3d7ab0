import { z } from 'zod'
import { AppError } from '../../runtime/app-error.ts'

const time = z.number().int().min(0).max(99_999_999_999)
const clock = z.object({ offset: z.number().int().min(-86_400).max(86_400), near: time })
const cursor = z.string().regex(/^s=[0-9a-z=;]{1,300}$/)
const start = z.number().int().min(0)

/** Where a read continues: at a cursor of the whole journal, or at a line number of one unit, counted from `near`. */
const LogPageToken = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('before'), cursor }),
  z.object({ kind: z.literal('after'), clock, cursor }),
  z.object({ kind: z.literal('unit-before'), clock, start }),
  z.object({ kind: z.literal('unit-after'), clock, start }),
])
export type LogPageToken = z.infer<typeof LogPageToken>

export const encodeLogPageToken = (page: LogPageToken): string =>
  Buffer.from(JSON.stringify(page)).toString('base64url')

export function decodeLogPageToken(text: string): LogPageToken {
  try {
    return LogPageToken.parse(JSON.parse(Buffer.from(text, 'base64url').toString()))
  } catch {
    throw new AppError('bad-input', 'The page must be "earlier" or "later" of a previous reply.', {
      fields: { page: 'not valid' },
    })
  }
}
