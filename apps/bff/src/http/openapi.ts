import { buildOpenApi, type OpenApiDocument } from '@steward/contracts/openapi'
import { findRunbook, batchRunbookId, runbooks } from '@steward/runbooks'
import { describeInput } from '@steward/runbooks/api-docs'
import { version } from '../version.ts'
import type { Cookies } from './plugins/cookies.ts'

/** Builds this server's OpenAPI document. Import this module on demand: it loads the schemas of all responses. */
export function describeApi(basePath: string, cookies: Cookies): OpenApiDocument {
  const books = [...runbooks, findRunbook(batchRunbookId) ?? []].flat()
  return buildOpenApi({
    version,
    basePath,
    cookies: cookies.names,
    runbookInputs: Object.fromEntries(books.map((book) => [book.id, describeInput(book)])),
  })
}
