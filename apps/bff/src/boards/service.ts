import type {
  Board,
  BoardAccess,
  BoardDevice,
  BoardPreview,
  BoardReply,
  BoardSummary,
  BoardTile,
  EmbedReply,
  CreateBoardTokenReply,
  PressReply,
  TileAction,
  TileComplaint,
  TileReportReply,
  TileState,
} from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import type { HouseholdBoardStore, StoredBoard, StoredDevice } from '../data/store/tables/boards.ts'
import type { SettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import { AppError } from '../runtime/app-error.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { Requester } from '../clusters/connections/service.ts'
import type { PageMonitor } from '../health/web-checks/monitor.ts'
import type { BoardDeviceService } from './devices.ts'
import type { BoardEmbedService } from './embeds.ts'
import { hashPin, verifyPin } from './pin.ts'
import { bindTilesToCurrentGuests, markReplacedGuests, type GuestSince } from './replaced-guests.ts'
import { createBoardViews, photosOf, type BoardInput, type BoardViewDeps } from './board-views.ts'
import { createTileReports, type TileReportDeps } from './tile-reports.ts'
import { tileCauseOf, tileStateOf } from './tiles.ts'
import type { BoardTokens } from './tokens.ts'
import { toAuditCalls } from '../tokens/own-tokens.ts'

type Saved = BoardInput & { id: string; version: number; pin?: string | undefined }
type Pressed = { tile: string; action: TileAction; pin: string; key: string }

export type BoardService = {
  /** Called when a tablet opens its page. */
  open(key: string | undefined, address: string): Promise<{ key: string; reply: BoardReply }>
  /** `photos`: the version of the photos that the device already has. */
  read(key: string | undefined, photos?: number): Promise<BoardReply>
  press(key: string | undefined, pressed: Pressed, address: string): Promise<PressReply>
  report(key: string | undefined, report: { tile: string; complaint: TileComplaint }): Promise<TileReportReply>
  /** Ends the reports that were repaired or marked as seen. */
  followReports(): Promise<void>
  list(): Promise<Board[]>
  save(board: Saved, actor: Requester): Promise<Board>
  remove(id: string, actor: Requester, adminOf: (cluster: Cluster) => PveApi | null): Promise<void>
  /** A preview of a board that is being edited, without actions. */
  view(board: BoardInput): Promise<BoardPreview>
  tryUrl: PageMonitor['tryUrl']
  access(id: string): Promise<BoardAccess[]>
  makeAccess(id: string, at: { cluster: Cluster; admin: PveApi }, actor: Requester): Promise<CreateBoardTokenReply>
  pasteToken(id: string, at: { cluster: Cluster; token: string }, actor: Requester): Promise<void>
  /** For a board inside another page, without actions. */
  readEmbed(id: string, key: string | undefined, photos?: number): Promise<EmbedReply>
  summary(id: string, key: string | undefined): Promise<BoardSummary>
  devices(): Promise<BoardDevice[]>
  approve(requested: { code: string; name: string; board: string }, actor: Requester): Promise<BoardDevice>
  removeDevice(id: string, actor: Requester): Promise<void>
}

type Deps = BoardViewDeps &
  TileReportDeps & {
    auditSettings: SettingsAuditor
    store: HouseholdBoardStore
    devices: BoardDeviceService
    build: string
    guestSince: GuestSince
    tokens: BoardTokens
    embeds: BoardEmbedService
  }

const maxBoards = 30

/** The permission to restart includes starting a guest that is off. */
const isAllowed = ({ actions }: Pick<BoardTile, 'actions'>, action: TileAction) =>
  actions.includes(action) || (action === 'start' && actions.includes('restart'))

const shown = ({ pinHash, ...board }: StoredBoard): Board => ({ ...board, hasPin: pinHash !== null })
const shownDevice = ({ id, name, board, lastSeenAt, isLocked }: StoredDevice): BoardDevice => ({
  id,
  name,
  board: board ?? '',
  lastSeenAt,
  isLocked,
})

function boardOf({ isLocked, board }: StoredDevice): string {
  if (isLocked || board === null) throw new AppError('signed-out', 'This device shows no board.')
  return board
}

export function createBoardService(deps: Deps): BoardService {
  const { auditSettings, store, devices, build, pages, tokens, presses, embeds, guestSince } = deps
  const { view, questionFor } = createBoardViews(deps)
  const readBoards = async () => (await store.list()).map((board) => markReplacedGuests(board, guestSince))
  const stateOf = async (tile: BoardTile) => tileStateOf(tile, await questionFor([tile]))
  const reports = createTileReports(deps, { readBoards, stateOf })

  async function find(id: string | null): Promise<StoredBoard> {
    const board = (await readBoards()).find((candidate) => candidate.id === id)
    if (!board) throw new AppError('not-found', 'There is no such board.')
    return board
  }

  async function replyTo(device: StoredDevice, photos?: number): Promise<BoardReply> {
    if (device.isLocked) return { build, state: 'locked' }
    const board = (await readBoards()).find(({ id }) => id === device.board)
    if (!board) return { build, state: 'waiting', code: device.code }
    const face = await view(board, board, photos)
    for (const tile of face.tiles) tile.report = await reports.shown(board.id, tile.id)
    return { build, state: 'shown', board: face }
  }

  async function known(key: string | undefined): Promise<StoredDevice> {
    const device = await devices.find(key)
    if (!device) throw new AppError('signed-out', 'This device is not paired any more.')
    return device
  }

  return {
    async view(board) {
      pages.preview(board.tiles)
      const bound = markReplacedGuests(bindTilesToCurrentGuests(board, guestSince), guestSince)
      const question = await questionFor(bound.tiles)
      const causes = bound.tiles.flatMap((tile) => {
        const cause = tileCauseOf(tile, question)
        return cause ? [[tile.id, cause] as const] : []
      })
      return { ...(await view(bound, null)), causes: Object.fromEntries(causes) }
    },
    async open(key, address) {
      const opened = await devices.open(key, address)
      return { key: opened.key, reply: await replyTo(opened.device) }
    },
    read: async (key, photos) => replyTo(await known(key), photos),
    async press(key, { tile: id, action, pin, key: press }, address) {
      const device = await known(key)
      const board = await find(boardOf(device))
      const { pinHash } = board
      const tile = board.tiles.find((candidate) => candidate.id === id)
      if (pinHash === null || !tile || !isAllowed(tile, action)) return { result: 'not-now' }
      const by = { user: device.name, address }
      const answer = await devices.tryPin(device.id, () => verifyPin(pin, pinHash))
      if (!answer.isRight) {
        if ('triesLeft' in answer) return { result: 'wrong-pin', triesLeft: answer.triesLeft }
        // Repeated attempts must not fill the audit log.
        if (answer.isNew) await auditSettings('board-pin-locked', by, board.name, { outcome: 'refused' })
        return { result: 'pin-locked', until: answer.until }
      }
      const { result, runs, isPartial } = await presses.press({ board: board.id, tile, action, key: press, address })
      const detail = [board.name, tile.name, action, ...runs.map((run) => `R-${run}`)].join(' · ')
      const outcome = result !== 'started' ? 'refused' : isPartial ? 'failed' : 'done'
      await auditSettings('board-pressed', by, detail, { outcome })
      return { result }
    },
    async report(key, { tile: id, complaint }) {
      const device = await known(key)
      const board = await find(boardOf(device))
      const tile = board.tiles.find((candidate) => candidate.id === id)
      return tile ? reports.add({ board: board.id, tile, device, complaint }) : { result: 'not-now' }
    },
    followReports: () => reports.followAll(),
    list: async () => (await readBoards()).map(shown),
    async save({ pin, ...board }, actor) {
      const all = await store.list()
      const before = all.find(({ id }) => id === board.id)
      if (!before && all.length >= maxBoards)
        throw new AppError('bad-input', `There can be ${maxBoards} boards at most.`, {
          reason: { key: 'too-many-boards', params: { max: maxBoards } },
        })
      const pinHash = pin === undefined ? (before?.pinHash ?? null) : await hashPin(pin)
      // Saving an open editor must not bring back a board that was removed meanwhile.
      const isSaved =
        (before !== undefined || board.version === 0) &&
        (await store.save({ ...bindTilesToCurrentGuests(board, guestSince), pinHash }))
      if (!isSaved) throw new AppError('board-changed', 'Somebody else has changed this board in the meantime.')
      await pages.reloadTiles()
      await auditSettings('board-saved', actor, board.name)
      return shown(await find(board.id))
    },
    async remove(id, actor, adminOf) {
      const board = await find(id)
      await store.remove(id)
      await pages.reloadTiles()
      await tokens.remove(id, adminOf)
      await auditSettings('board-removed', actor, board.name)
    },
    tryUrl: pages.tryUrl,
    access: async (id) => tokens.list(await find(id)),
    async makeAccess(id, { cluster, admin }, actor) {
      const board = await find(id)
      const made = await tokens.make(board, cluster, admin)
      const more = { cluster: cluster.record.id, calls: toAuditCalls(made.results) }
      await auditSettings('board-token-made', actor, board.name, { ...more, outcome: made.ok ? 'done' : 'failed' })
      return made
    },
    async pasteToken(id, { cluster, token }, actor) {
      const board = await find(id)
      const identity = await tokens.paste(board, cluster, token)
      await auditSettings('board-token-pasted', actor, `${board.name} · ${identity}`, { cluster: cluster.record.id })
    },
    async readEmbed(id, key, photos) {
      const board = await find(await embeds.boardOf(id, key))
      const face = { ...(await view(board, null)), version: board.version }
      return { build, board: { ...face, photos: photos === board.version ? null : photosOf(board) } }
    },
    async summary(id, key) {
      const { tiles } = await view(await find(await embeds.boardOf(id, key)), null)
      const named = (requested: TileState) =>
        tiles.flatMap(({ name, state }) => (state === requested ? [name] : [])).join(', ')
      const works = tiles.filter(({ state }) => state === 'works').length
      return { works, all: tiles.length, broken: named('broken'), unknown: named('unknown') }
    },
    devices: async () => (await store.devices()).filter(({ board }) => board !== null).map(shownDevice),
    async approve({ code, name, board: id }, actor) {
      const board = await find(id)
      const device = await devices.approve(code, name, id)
      await auditSettings('board-device-approved', actor, `${name}: ${board.name}`)
      return shownDevice(device)
    },
    async removeDevice(id, actor) {
      const device = (await store.devices()).find((candidate) => candidate.id === id)
      if (!device) throw new AppError('not-found', 'There is no such device.')
      await devices.remove(id)
      await auditSettings('board-device-removed', actor, device.name)
    },
  }
}
