import { z } from 'zod'
import { AppError } from '../../http/app-error.ts'

const time = z.number().int().min(0).max(99_999_999_999)
const clock = z.object({ offset: z.number().int().min(-86_400).max(86_400), near: time })
const cursor = z.string().regex(/^s=[0-9a-z=;]{1,300}$/)
const start = z.number().int().min(0)

/** Where a read continues: at a cursor of the whole journal, or at a line number of one unit, counted from `near`. */
const Page = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('before'), cursor }),
  z.object({ kind: z.literal('after'), clock, cursor }),
  z.object({ kind: z.literal('unit-before'), clock, start }),
  z.object({ kind: z.literal('unit-after'), clock, start }),
])
export type Page = z.infer<typeof Page>

export const encodePage = (page: Page): string => Buffer.from(JSON.stringify(page)).toString('base64url')

export function decodePage(text: string): Page {
  try {
    return Page.parse(JSON.parse(Buffer.from(text, 'base64url').toString()))
  } catch {
    throw new AppError('bad-input', 'The page must be "earlier" or "later" of a previous reply.', {
      fields: { page: 'not valid' },
    })
  }
}
