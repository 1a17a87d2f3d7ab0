import { z } from 'zod'
import type {
  Board,
  BoardAccess,
  BoardDevice,
  BoardEmbed,
  BoardReply,
  BoardView,
  EmbedReply,
  MadeAccess,
  PressReply,
  UrlReply,
} from '../index.ts'
import { tileActions, tilePictures } from '../boards.ts'
import { cluster, clusterId, madeId, nothing, reply, type Routes } from './fields.ts'

const webAddress = z.url({ protocol: /^https?$/ }).max(500)

/** About 12 KiB: more than a tile can show, while 60 of them still make a small board. */
const photoChars = 16_000

/** A site's origin in a browser's format: nothing after the port, and no wildcards. */
const origin = z
  .string()
  .max(200)
  .regex(/^https?:\/\/(\[[0-9a-f:]+\]|[a-z0-9]([a-z0-9.-]*[a-z0-9])?)(:[1-9]\d{0,4})?$/)

const embedParams = z.object({ embed: z.string().regex(/^[0-9a-f]{24}$/) })
const boardParams = z.object({ board: madeId })
const moment = z.int().min(0)

const typedBoard = z.object({
  name: z.string().trim().min(1).max(60),
  locale: z.enum(['en', 'zh-CN']),
  notices: z
    .array(z.object({ text: z.string().trim().min(1).max(300), from: moment.nullable(), until: moment.nullable() }))
    .max(5),
  tiles: z
    .array(
      z.object({
        id: madeId,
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
  openBoard: { response: reply<BoardReply>() },
  // The version whose pictures the device already has.
  readBoard: { query: z.object({ photos: z.coerce.number().int().optional() }), response: reply<BoardReply>() },
  listBoards: { response: reply<Board[]>() },
  saveBoard: {
    params: boardParams,
    // Without a PIN, the present one is kept.
    body: typedBoard.extend({
      version: z.int().min(0),
      pin: z
        .string()
        .regex(/^\d{4,12}$/)
        .optional(),
    }),
    response: reply<Board>(),
  },
  pressTile: {
    body: z.object({ tile: madeId, action: z.enum(tileActions), pin: z.string().max(12), key: madeId }),
    response: reply<PressReply>(),
  },
  tryUrl: { body: z.object({ url: webAddress, isOpened: z.boolean() }), response: reply<UrlReply>() },
  listBoardAccess: { params: boardParams, response: reply<BoardAccess[]>() },
  makeBoardAccess: { params: boardParams.extend(cluster.shape), response: reply<MadeAccess>() },
  pasteBoardToken: {
    params: boardParams.extend(cluster.shape),
    body: z.object({ token: z.string().min(1).max(500) }),
    response: nothing,
  },
  removeBoard: { params: boardParams, response: nothing },
  previewBoard: { body: typedBoard, response: reply<BoardView>() },
  readEmbed: {
    params: embedParams,
    query: z.object({ photos: z.coerce.number().int().optional() }),
    response: reply<EmbedReply>(),
  },
  listEmbeds: { params: boardParams, response: reply<BoardEmbed[]>() },
  createEmbed: {
    params: boardParams,
    body: z.object({ name: z.string().trim().min(1).max(60), origins: z.array(origin).min(1).max(10) }),
    response: reply<BoardEmbed & { key: string }>(),
  },
  removeEmbed: { params: boardParams.extend(embedParams.shape), response: nothing },
  listBoardDevices: { response: reply<BoardDevice[]>() },
  approveBoardDevice: {
    body: z.object({ code: z.string().max(20), name: z.string().trim().min(1).max(60), board: madeId }),
    response: reply<BoardDevice>(),
  },
  removeBoardDevice: { params: z.object({ device: z.string().max(64) }), response: nothing },
} as const satisfies Routes
