import { boardKeyHeader, boardSummaryPath } from '@steward/contracts'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Cluster } from '../clusters/cluster.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import type { BoardEmbedService } from './embeds.ts'
import type { BoardService } from './service.ts'
import type { Cookies } from '../http/plugins/cookies.ts'
import type { RequestAuth } from '../http/routes/auth.ts'
import type { Handlers } from '../http/routes/register-handlers.ts'
import { requireAdminOfAllGuests } from '../http/routes/wide-access.ts'

type Names =
  | 'openBoard'
  | 'readBoard'
  | 'pressTile'
  | 'reportTile'
  | 'listBoards'
  | 'saveBoard'
  | 'removeBoard'
  | 'previewBoard'
  | 'tryUrl'
  | 'listBoardAccess'
  | 'makeBoardAccess'
  | 'pasteBoardToken'
  | 'readEmbed'
  | 'listEmbeds'
  | 'createEmbed'
  | 'confirmEmbed'
  | 'removeEmbed'
  | 'listBoardDevices'
  | 'approveBoardDevice'
  | 'removeBoardDevice'
type Deps = {
  requestAuth: RequestAuth
  registry: ClusterRegistry
  cookies: Cookies
  boards: BoardService
  embeds: BoardEmbedService
}

const keyOf = (request: FastifyRequest) => String(request.headers[boardKeyHeader] ?? '')

/** Serves a board's summary, for widgets in other dashboards. Steward's own pages do not use it. */
export function installBoardSummary(app: FastifyInstance, boards: BoardService) {
  app.get<{ Params: { embed: string } }>(boardSummaryPath(':embed'), (request) =>
    boards.summary(request.params.embed, keyOf(request)),
  )
}

/** Handlers for boards. The first four serve tablets, which have a device key instead of a session. */
export function boardHandlers({ requestAuth, registry, cookies, boards, embeds }: Deps): Pick<Handlers, Names> {
  const admin = (request: FastifyRequest) => requireAdminOfAllGuests(requestAuth, request)
  return {
    async openBoard(_args, { request, reply }) {
      const { key, reply: answer } = await boards.open(cookies.board(request), request.ip)
      cookies.setBoard(reply, key)
      return answer
    },
    readBoard: ({ query }, { request }) => boards.read(cookies.board(request), query.photos),
    pressTile: ({ body }, { request }) => boards.press(cookies.board(request), body, request.ip),
    reportTile: ({ body }, { request }) => boards.report(cookies.board(request), body),
    listBoards(_args, { request }) {
      admin(request)
      return boards.list()
    },
    saveBoard: ({ params, body }, { request }) => boards.save({ id: params.board, ...body }, admin(request)),
    async removeBoard({ params }, { request }) {
      const own = (cluster: Cluster) => {
        const auth = requestAuth.session(request)?.holders.get(cluster.record.id)?.auth
        return auth ? cluster.api(auth) : null
      }
      await boards.remove(params.board, admin(request), own)
      return { ok: true }
    },
    previewBoard({ body }, { request }) {
      admin(request)
      return boards.view(body)
    },
    tryUrl({ body }, { request }) {
      admin(request)
      return boards.tryUrl(body.url, body.isOpened)
    },
    listBoardAccess({ params }, { request }) {
      admin(request)
      return boards.access(params.board)
    },
    makeBoardAccess({ params }, { request }) {
      const actor = admin(request)
      const { cluster, auth } = requestAuth.ticket(request, params.cluster)
      return boards.makeAccess(params.board, { cluster, admin: cluster.api(auth) }, actor)
    },
    async pasteBoardToken({ params, body }, { request }) {
      const actor = admin(request)
      await boards.pasteToken(params.board, { cluster: registry.get(params.cluster), token: body.token }, actor)
      return { ok: true }
    },
    // Ignores cookies, so that a page that frames the board cannot use this browser's session.
    readEmbed: ({ params, query }, { request }) => boards.readEmbed(params.embed, keyOf(request), query.photos),
    listEmbeds({ params }, { request }) {
      admin(request)
      return embeds.list(params.board)
    },
    createEmbed: ({ params, body }, { request }) => embeds.create({ board: params.board, ...body }, admin(request)),
    async confirmEmbed({ params }, { request }) {
      await embeds.confirm(params.embed, admin(request))
      return { ok: true }
    },
    async removeEmbed({ params }, { request }) {
      await embeds.remove(params.embed, admin(request))
      return { ok: true }
    },
    listBoardDevices(_args, { request }) {
      admin(request)
      return boards.devices()
    },
    approveBoardDevice: ({ body }, { request }) => boards.approve(body, admin(request)),
    async removeBoardDevice({ params }, { request }) {
      await boards.removeDevice(params.device, admin(request))
      return { ok: true }
    },
  }
}
