import { locales } from '@steward/messages'
import { z } from 'zod'
import { tileActions, tileComplaints, tilePictures } from '../boards.ts'
import { cluster, clusterId, clientGeneratedId, emptyResponse, type Routes } from './fields.ts'

const webAddress = z.url({ protocol: /^https?$/ }).max(500)

/** About 12 KiB: more detail than a tile can show, yet small enough for a board with 60 tiles. */
const photoChars = 16_000

/** An origin as browsers write it: nothing after the port, and no wildcards. */
const origin = z
  .string()
  .max(200)
  .regex(/^https?:\/\/(\[[0-9a-f:]+\]|[a-z0-9]([a-z0-9.-]*[a-z0-9])?)(:[1-9]\d{0,4})?$/)

export const embedParams = z.object({ embed: z.string().regex(/^[0-9a-f]{24}$/) })
const boardParams = z.object({ board: clientGeneratedId })
const moment = z.int().min(0)

const typedBoard = z.object({
  name: z.string().trim().min(1).max(60),
  locale: z.enum(locales),
  notices: z
    .array(z.object({ text: z.string().trim().min(1).max(300), from: moment.nullable(), until: moment.nullable() }))
    .max(5),
  tiles: z
    .array(
      z.object({
        id: clientGeneratedId,
        name: z.string().trim().min(1).max(40),
        picture: z.enum(tilePictures),
        photo: z
          .string()
          .max(photoChars)
          .regex(/^data:image\/(webp|png|jpeg);base64,[A-Za-z0-9+/]+=*$/)
          .nullable(),
        watches: z
          .array(
            z.discriminatedUnion('kind', [
              z.object({
                cluster: clusterId,
                kind: z.enum(['guest', 'node', 'storage', 'backup']),
                id: z.string().min(1).max(200),
                guestSince: moment.optional(),
              }),
              z.object({
                cluster: z.literal(''),
                kind: z.literal('url'),
                id: webAddress,
                isOpened: z.boolean(),
                pageOf: z
                  .object({ cluster: z.string().min(1).max(200), vmid: z.string().regex(/^\d{1,9}$/) })
                  .optional(),
              }),
            ]),
          )
          .min(1)
          .max(20),
        help: z.string().max(300),
        isCaredFor: z.boolean(),
        actions: z.array(z.enum(tileActions)).max(tileActions.length),
      }),
    )
    .max(60),
})

/** Boards, the devices that show them, and pages that embed them. */
export const boards = {
  openBoard: {
    summary: 'Register a board device, or renew its key',
    access: 'public',
    response: (r) => r.BoardReply,
  },
  readBoard: {
    summary: 'Read what this device should show',
    access: 'board',
    query: z.object({ photos: z.coerce.number().int().optional() }),
    response: (r) => r.BoardReply,
  },
  listBoards: {
    summary: 'List boards',
    access: 'admin',
    response: (r) => z.array(r.Board),
  },
  saveBoard: {
    summary: 'Create or change a board',
    access: 'admin',
    params: boardParams,
    // If `pin` is omitted, the current PIN is kept.
    body: typedBoard.extend({
      version: z.int().min(0),
      pin: z
        .string()
        .regex(/^\d{4,12}$/)
        .optional(),
    }),
    response: (r) => r.Board,
  },
  pressTile: {
    summary: 'Start a tile’s action',
    access: 'board',
    body: z.object({
      tile: clientGeneratedId,
      action: z.enum(tileActions),
      pin: z.string().max(12),
      key: clientGeneratedId,
    }),
    response: (r) => r.PressReply,
  },
  reportTile: {
    summary: 'Report that a tile is slow or does not work',
    access: 'board',
    body: z.object({ tile: clientGeneratedId, complaint: z.enum(tileComplaints) }),
    response: (r) => r.TileReportReply,
  },
  tryUrl: {
    summary: 'Test a URL for a tile',
    access: 'admin',
    body: z.object({ url: webAddress, isOpened: z.boolean() }),
    response: (r) => r.UrlTestReply,
  },
  listBoardAccess: {
    summary: 'List a board’s API tokens by cluster',
    access: 'admin',
    params: boardParams,
    response: (r) => z.array(r.BoardAccess),
  },
  makeBoardAccess: {
    summary: 'Create a board’s API token in PVE',
    access: 'admin',
    params: boardParams.extend(cluster.shape),
    response: (r) => r.CreateBoardTokenReply,
  },
  pasteBoardToken: {
    summary: 'Give a board an existing API token',
    access: 'admin',
    params: boardParams.extend(cluster.shape),
    body: z.object({ token: z.string().min(1).max(500) }),
    response: emptyResponse,
  },
  removeBoard: {
    summary: 'Remove a board',
    access: 'admin',
    params: boardParams,
    response: emptyResponse,
  },
  previewBoard: {
    summary: 'Preview a board without saving it',
    access: 'admin',
    body: typedBoard,
    response: (r) => r.BoardPreview,
  },
  readEmbed: {
    summary: 'Read an embedded board',
    access: 'embed',
    params: embedParams,
    query: z.object({ photos: z.coerce.number().int().optional() }),
    response: (r) => r.EmbedReply,
  },
  listEmbeds: {
    summary: 'List the embeds of a board',
    access: 'admin',
    params: boardParams,
    response: (r) => z.array(r.BoardEmbed),
  },
  createEmbed: {
    summary: 'Create an embed and get its key, which is shown only once',
    access: 'admin',
    params: boardParams,
    body: z.object({ name: z.string().trim().min(1).max(60), origins: z.array(origin).min(1).max(10) }),
    response: (r) => r.BoardEmbed.extend({ key: z.string() }),
  },
  confirmEmbed: {
    summary: 'Confirm an embed that a restore has paused',
    access: 'admin',
    params: boardParams.extend(embedParams.shape),
    response: emptyResponse,
  },
  removeEmbed: {
    summary: 'Remove an embed',
    access: 'admin',
    params: boardParams.extend(embedParams.shape),
    response: emptyResponse,
  },
  listBoardDevices: {
    summary: 'List paired board devices',
    access: 'admin',
    response: (r) => z.array(r.BoardDevice),
  },
  approveBoardDevice: {
    summary: 'Pair a device by the code that it shows',
    access: 'admin',
    body: z.object({ code: z.string().max(20), name: z.string().trim().min(1).max(60), board: clientGeneratedId }),
    response: (r) => r.BoardDevice,
  },
  removeBoardDevice: {
    summary: 'Unpair a device',
    access: 'admin',
    params: z.object({ device: z.string().max(64) }),
    response: emptyResponse,
  },
} as const satisfies Routes
