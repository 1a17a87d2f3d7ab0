import { locales } from '@steward/messages'
import { z } from 'zod'
import { tileActions, tileComplaints, tilePictures } from '../boards.ts'
import { CallResult, PlannedCall } from './connections.ts'

export const TileSubject = z
  .discriminatedUnion('kind', [
    z.object({
      cluster: z.string(),
      kind: z.enum(['guest', 'node', 'storage', 'backup']),
      id: z.string(),
      guestSince: z
        .number()
        .optional()
        .describe(
          'Distinguishes the guest from earlier guests with the same VMID. If omitted when saving, the current ' +
            'guest is meant.',
        ),
      isReplaced: z
        .literal(true)
        .exactOptional()
        .describe('The guest was removed, and another one has its VMID. Leave it out when saving.'),
    }),
    z.object({
      cluster: z.literal(''),
      kind: z.literal('url'),
      id: z.string(),
      isOpened: z.boolean(),
      pageOf: z
        .object({ cluster: z.string(), vmid: z.string() })
        .optional()
        .describe(
          'The guest whose web page this URL is. The URL is requested only while that link is confirmed; otherwise ' +
            'its state is unknown.',
        ),
    }),
  ])
  .describe(
    'Something that a tile watches; the tile works if all its subjects do. `id` is a VMID, a name or ' +
      '`node/storage`, as in the lists. A backup job works if its last backups succeeded and no guest was left ' +
      'out. A URL works if it responds; a private one is requested only after an administrator has allowed it.',
  )
export type TileSubject = z.infer<typeof TileSubject>

export const BoardTile = z.object({
  id: z.string(),
  name: z.string().describe("The name that the board's users know the service by."),
  picture: z.enum(tilePictures),
  photo: z.string().nullable().describe('A custom picture that replaces `picture`, as a small data: URL.'),
  watches: z.array(TileSubject),
  help: z.string().describe('What to do when the service is down.'),
  isCaredFor: z.boolean().describe('Someone has confirmed that they are working on the problem.'),
  actions: z.array(z.enum(tileActions)),
})
export type BoardTile = z.infer<typeof BoardTile>

export const BoardNotice = z
  .object({ text: z.string(), from: z.number().nullable(), until: z.number().nullable() })
  .describe(
    'An announcement such as "Maintenance", with its time (Unix seconds). It is shown before and during that ' +
      'time.',
  )
export type BoardNotice = z.infer<typeof BoardNotice>

export const Board = z
  .object({
    id: z.string(),
    name: z.string(),
    locale: z.enum(locales),
    notices: z.array(BoardNotice),
    tiles: z.array(BoardTile),
    version: z
      .int()
      .describe('Increases with each save. A save must name the version it is based on; 0 creates a new board.'),
    hasPin: z.boolean().describe('Whether a PIN is set. Tile actions require one.'),
  })
  .describe('A page for a shared tablet, for people who do not know PVE.')
export type Board = z.infer<typeof Board>

export const TileState = z
  .enum(['works', 'cared-for', 'off', 'broken', 'unknown'])
  .describe('The state of a tile. `off`: someone turned it off on purpose.')
export type TileState = z.infer<typeof TileState>

export const TileView = BoardTile.pick({ id: true, name: true, picture: true, help: true })
  .extend({
    state: TileState,
    since: z
      .number()
      .nullable()
      .describe('When this state began (Unix seconds); null if that was before Steward first saw it.'),
    isOutOfReach: z
      .literal(true)
      .exactOptional()
      .describe('Present if it is broken, and cannot be started or restarted as usual.'),
    backupAt: z
      .number()
      .nullable()
      .describe("The oldest of its guests' latest backups (Unix seconds); null if unknown, or if it has no guests."),
    actions: z.array(z.enum(tileActions)).describe('The actions that are currently possible.'),
    pressed: z
      .object({ action: z.enum(tileActions), at: z.number(), state: z.enum(['running', 'failed']) })
      .nullable()
      .describe('The last action started from this tile. A failure is shown for a while.'),
    report: z
      .object({
        complaint: z.enum(tileComplaints),
        at: z.number(),
        isSent: z.boolean().describe('A notification target has accepted the message about the open report.'),
        isServerBusy: z.boolean().describe('The cause is other work on the node, so a restart will not help.'),
        fixedAt: z.number().nullable().describe('When the cause was found to be gone; null while the report is open.'),
      })
      .optional()
      .describe('The open report of this tile, or one that was fixed in the last hour. Never in embeds and previews.'),
  })
  .describe('Everything that a device is told about a tile.')
export type TileView = z.infer<typeof TileView>

export const BoardView = Board.pick({ name: true, locale: true, notices: true }).extend({
  tiles: z.array(TileView),
  isMaintained: z.boolean().describe('A running change may interrupt services for a while.'),
  power: z
    .object({
      state: z.enum(['mains', 'battery', 'stopping', 'off', 'starting']),
      isPowerCut: z.boolean().describe('False for a shutdown that a user has planned.'),
      at: z.number().nullable().describe('When the shutdown begins, or has begun.'),
      chargePercent: z.number().nullable(),
      runtimeSec: z.number().nullable(),
    })
    .exactOptional()
    .describe('The UPS, and a shutdown of everything. Absent if there is neither.'),
  version: z.int(),
  photos: z
    .record(z.string(), z.string())
    .nullable()
    .describe('Custom pictures by tile ID; null if the device already has those of this version.'),
})
export type BoardView = z.infer<typeof BoardView>

export const TileCause = z
  .object({
    subject: TileSubject,
    reason: z.enum([
      'node-offline',
      'stopped',
      'paused',
      'io-error',
      'crashed',
      'frozen',
      'storage',
      'update',
      'page-error',
      'page-silent',
      'page-unchecked',
      'unavailable',
      'cut-off',
      'full',
      'backup',
      'off',
      'changing',
      'gone',
      'no-data',
    ]),
    detail: z.string().exactOptional().describe('The node for `node-offline`, and the HTTP status for `page-error`.'),
  })
  .describe('Why a tile does not work. Only administrators are told, never a device.')
export type TileCause = z.infer<typeof TileCause>

export const BoardPreview = BoardView.extend({ causes: z.record(z.string(), TileCause).describe('By tile ID.') })
export type BoardPreview = z.infer<typeof BoardPreview>

export const BoardReply = z
  .discriminatedUnion('state', [
    z.object({ build: z.string(), state: z.literal('waiting'), code: z.string() }),
    z.object({ build: z.string(), state: z.literal('locked') }),
    z.object({ build: z.string(), state: z.literal('shown'), board: BoardView }),
  ])
  .describe('What a board device should show. `build` changes when Steward is updated, and the page must then reload.')
export type BoardReply = z.infer<typeof BoardReply>

export const UrlTestReply = z
  .object({
    result: z.enum(['answers', 'silent', 'closed']),
    told: z.string().describe('The HTTP status or the error.'),
  })
  .describe(
    'The result of testing a URL. `closed`: the URL is private or lacks TLS, so an administrator must allow ' +
      'it first.',
  )
export type UrlTestReply = z.infer<typeof UrlTestReply>

export const TileReportReply = z
  .object({ result: z.enum(['reported', 'too-many', 'not-now']) })
  .describe(
    '`reported`: the tile has an open report, which may be an earlier one. `too-many`: from this device in an hour.',
  )
export type TileReportReply = z.infer<typeof TileReportReply>

export const PressReply = z
  .discriminatedUnion('result', [
    z.object({ result: z.enum(['started', 'paused', 'not-now']) }),
    z.object({ result: z.literal('wrong-pin'), triesLeft: z.int() }),
    z
      .object({ result: z.literal('pin-locked'), until: z.number() })
      .describe('After too many wrong PINs, none is accepted until then (Unix seconds).'),
  ])
  .describe('The result of an action on a tile.')
export type PressReply = z.infer<typeof PressReply>

export const BoardAccess = z
  .object({
    cluster: z.string(),
    name: z.string(),
    state: z
      .enum(['ready', 'missing', 'partly', 'unknown'])
      .describe("`partly`: the token lacks permissions for some of the board's guests, or has more than it needs."),
    identity: z.string().nullable(),
    calls: z.array(PlannedCall).describe('The PVE calls that create a suitable token.'),
  })
  .describe("The API token that carries out a board's actions in one cluster.")
export type BoardAccess = z.infer<typeof BoardAccess>

export const CreateBoardTokenReply = z.object({ ok: z.boolean(), results: z.array(CallResult) })
export type CreateBoardTokenReply = z.infer<typeof CreateBoardTokenReply>

export const BoardEmbed = z
  .object({
    id: z.string(),
    name: z.string(),
    origins: z.array(z.string()).describe('The origins that may show it in a frame.'),
    isPaused: z
      .boolean()
      .describe('After a restore or rollback of Steward’s data, its key is refused until it is confirmed.'),
    createdAt: z.number(),
    lastSeenAt: z.number().nullable(),
  })
  .describe('A board embedded in another page. Its key is in the URL fragment, which browsers do not send to servers.')
export type BoardEmbed = z.infer<typeof BoardEmbed>

export const EmbedReply = z.object({ build: z.string(), board: BoardView })
export type EmbedReply = z.infer<typeof EmbedReply>

export const BoardSummary = z
  .object({ works: z.int(), all: z.int(), broken: z.string(), unknown: z.string() })
  .describe(
    'A summary for small widgets: how many tiles work, and the names of those that are broken or in an ' +
      'unknown state.',
  )
export type BoardSummary = z.infer<typeof BoardSummary>

export const BoardDevice = z.object({
  id: z.string(),
  name: z.string(),
  board: z.string(),
  lastSeenAt: z.number(),
  isLocked: z.boolean(),
})
export type BoardDevice = z.infer<typeof BoardDevice>
