import { z } from 'zod'
import type { RouteName } from '../index.ts'
import type * as replies from '../replies/index.ts'

/**
 * Who may call a route. The server discards an API token unless the route declares `token`. Handlers check sessions and
 * permissions themselves, and a test compares their refusals with this declaration.
 *
 * - `public`: anyone.
 * - `session`: a signed-in user.
 * - `token`: a signed-in user, or a script with a PVE API token.
 * - `admin`: a signed-in user with Sys.Modify on `/`.
 * - `board`: a board device, by its cookie.
 * - `embed`: an embedded board, by its key.
 * - `webhook`: a PVE node, by the key in its notification target.
 */
export type RouteAccess = 'public' | 'session' | 'token' | 'admin' | 'board' | 'embed' | 'webhook'

export type RouteSchema = {
  /** One line for the API reference. */
  summary: string
  access: RouteAccess
  params?: z.ZodObject
  query?: z.ZodObject
  body?: z.ZodObject
  /** The media type of a body that the handler reads itself. */
  rawBody?: string
  /** The media type of the response, if it is not JSON. */
  mediaType?: string
  /** The HTTP statuses with which `response` is sent. Default: 200. */
  statuses?: readonly number[]
  /**
   * Builds the schema of the response from the shared ones. This is a function because only the OpenAPI document needs
   * the result: the server sends its responses unchecked, and would otherwise keep all their schemas in memory.
   */
  response: (r: typeof replies) => z.ZodType
}
/** The routes of one area. */
export type Routes = { readonly [Name in RouteName]?: RouteSchema }

export const clusterId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,47}$/)
export const cluster = z.object({
  cluster: clusterId.describe('The ID of the cluster, from `GET /api/clusters`.'),
})
export const userName = z.string().min(1).max(64)
export const realmName = z.string().regex(/^[A-Za-z][A-Za-z0-9._-]{0,31}$/)
export const password = z.string().min(1).max(1024)
/** The `response` of a route that has nothing to report. */
export const emptyResponse = (r: typeof replies) => r.OkReply
export const nodeParams = cluster.extend({ node: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/) })
export const guestParams = cluster.extend({ vmid: z.string().regex(/^[1-9][0-9]{2,8}$/) })
/** An ID that the client generates, so that saving twice creates only one object. */
export const clientGeneratedId = z.string().regex(/^[A-Za-z0-9]{16,64}$/)
/** Identifies a request, so that repeating it has no further effect. */
export const idempotencyKey = z.string().regex(/^[A-Za-z0-9-]{8,64}$/)
