import { isRouteName, routes, type RouteName } from '@steward/contracts'
import { contract, type HandlerArgs, type Reply, type RouteSchema } from '@steward/contracts/schemas'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { z } from 'zod'
import { unknownFieldError } from '../../runtime/unknown-fields.ts'

export type HandlerContext = {
  request: FastifyRequest
  reply: FastifyReply
}
/** Handles one route. It receives parsed arguments, and returns the contract's response or already serialized JSON. */
export type Handler<N extends RouteName> = (
  args: HandlerArgs<N>,
  context: HandlerContext,
) => Promise<Reply<N> | Buffer> | Reply<N> | Buffer
/** These routes stream their response or body, and are registered separately. */
const streamed = ['live', 'sendFile', 'downloadBackupFile', 'setUpFromBackup'] as const
type Streamed = (typeof streamed)[number]
const isStreamed = (name: RouteName): name is Streamed => streamed.some((other) => other === name)
export type Handlers = { [N in Exclude<RouteName, Streamed>]: Handler<N> }

/** Routes with a strict rate limit per IP address. Users rarely call them, so frequent calls suggest guessing. */
const strict = new Set<RouteName>([
  'signInForRun',
  'useTerminalCode',
  'unlockSetup',
  'makeReader',
  'updateConnection',
  'repinEndpoint',
  'reconnectNode',
  'pasteToken',
  'probeAddress',
  'scanStorage',
  'refreshDiskHealth',
  'saveNodeSettings',
  'setUpChannel',
  'openBoard',
  'approveBoardDevice',
  'proveChannel',
])

/** Failed sign-ins have a strict limit of their own: see sessions/address-limit.ts. */
const signIns = new Set<RouteName>(['signIn', 'answerSecondFactor', 'startOpenId', 'finishOpenId'])

/**
 * Routes without a rate limit. Every open page requests them, and their responses are cached and need authentication.
 */
const keptBytes = new Set<RouteName>(['listGuests', 'listNodes', 'listStorages', 'listTasks', 'readCluster'])

/** A board may have a picture for each of its tiles. */
const bodyLimits: Partial<Record<RouteName, number>> = { saveBoard: 1024 * 1024 }

const rateLimitOf = (name: RouteName) =>
  keptBytes.has(name)
    ? false
    : {
        max: strict.has(name) ? 12 : signIns.has(name) || name === 'readSpace' || name === 'readDisks' ? 120 : 900,
        timeWindow: '1 minute',
      }

const noQuery = z.object({})

/** Registers all routes of the contract; a missing handler does not compile. */
export function registerHandlers(app: FastifyInstance, handlers: Handlers) {
  for (const name of Object.keys(handlers)) {
    if (!isRouteName(name) || isStreamed(name)) continue
    const schemas: RouteSchema = contract[name]
    app.route({
      method: routes[name].method,
      url: routes[name].path,
      schema: {
        ...(schemas.params ? { params: schemas.params } : {}),
        ...(schemas.query ? { querystring: schemas.query } : {}),
        ...(schemas.body ? { body: schemas.body } : {}),
      },
      config: { rateLimit: rateLimitOf(name) },
      ...(bodyLimits[name] !== undefined && { bodyLimit: bodyLimits[name] }),
      // Before the schemas drop unknown fields, or miss the field that a misspelt one was meant to be.
      preValidation(request, _, done) {
        const { body, query = noQuery } = schemas
        const error = (body && unknownFieldError(body, request.body)) ?? unknownFieldError(query, request.query)
        done(error ?? undefined)
      },
      handler: async (request, reply) => {
        const result = await call(handlers, name, { request, reply })
        return Buffer.isBuffer(result) ? reply.type('application/json; charset=utf-8').send(result) : reply.send(result)
      },
    })
  }
}

function call(handlers: Handlers, name: keyof Handlers, context: HandlerContext): unknown {
  const { params, query, body } = context.request
  // Fastify has parsed the arguments with the same schemas that define the handler's type.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const handler = handlers[name] as (
    args: { params: unknown; query: unknown; body: unknown },
    context: HandlerContext,
  ) => unknown
  return handler({ params, query, body }, context)
}
