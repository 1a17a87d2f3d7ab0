import type { CallResult, PlannedCall } from './connections.ts'

export const tilePictures = [
  'home',
  'film',
  'photo',
  'music',
  'heating',
  'internet',
  'files',
  'games',
  'mail',
  'camera',
  'book',
  'tools',
] as const
export type TilePicture = (typeof tilePictures)[number]

/**
 * The subject of a tile, which works if all of them do. `id` as in the lists: VMID, name, or `node/storage`. A backup
 * job works if its last backups succeeded and none was left out. A web address works if it answers; a private one is
 * only requested after an admin has allowed it.
 */
export type TileSubject =
  | {
      cluster: string
      kind: 'guest' | 'node' | 'storage' | 'backup'
      id: string
      /** Distinguishes the guest from others that have had its VMID. If it is left out when saving, the present one is meant. */
      guestSince?: number | undefined
      /** The guest was removed, and another one has its VMID. Ignored when saving. */
      isReplaced?: true
    }
  | {
      cluster: ''
      kind: 'url'
      id: string
      isOpened: boolean
      /** The address is this guest's web page. It is only requested while that is confirmed, and is unknown otherwise. */
      pageOf?: { cluster: string; vmid: string } | undefined
    }

/** The actions that a tile may offer for its guests. PVE's permission for them would allow more; Steward does not. */
export const tileActions = ['start', 'restart', 'shutdown'] as const
export type TileAction = (typeof tileActions)[number]

export type BoardTile = {
  id: string
  /** The users' own name for it. */
  name: string
  picture: TilePicture
  /** A custom picture instead, as a small data: address. */
  photo: string | null
  watches: TileSubject[]
  /** Instructions for a failure. */
  help: string
  /** A person has confirmed that they are working on the problem. */
  isCaredFor: boolean
  actions: TileAction[]
}

/** An announcement such as "Maintenance", with its time (Unix seconds). It is shown before and during that time. */
export type BoardNotice = { text: string; from: number | null; until: number | null }

/** A page for a shared tablet, for people who do not know PVE. */
export type Board = {
  id: string
  name: string
  locale: 'en' | 'zh-CN'
  notices: BoardNotice[]
  tiles: BoardTile[]
  /** Number of the last save. A save has to name the version that it was based on; 0 creates a new board. */
  version: number
  /** Actions require one. */
  hasPin: boolean
}

/** `off`: switched off by a person. */
export type TileState = 'works' | 'cared-for' | 'off' | 'broken' | 'unknown'
/** All data of a tile that is sent to a device. */
export type TileView = Pick<BoardTile, 'id' | 'name' | 'picture' | 'help'> & {
  state: TileState
  /** Start of this state (Unix seconds); null: it began before Steward saw it. */
  since: number | null
  /** The time by which all of its guests had their last backup (Unix seconds); null: not known, or no guests. */
  backupAt: number | null
  /** Actions that are possible now. */
  actions: TileAction[]
  /** The last action that was started here; `failed` is shown for a while. */
  pressed: { action: TileAction; at: number; state: 'running' | 'failed' } | null
}
export type BoardView = Pick<Board, 'name' | 'locale' | 'notices'> & {
  tiles: TileView[]
  /** A running change may interrupt it for a while. */
  isMaintained: boolean
  version: number
  /** By tile; null: the device already has those of this version. */
  photos: Record<string, string> | null
}

/** The reply to a device: `build` changes after an update of Steward, and the page must then be reloaded. */
export type BoardReply = { build: string } & (
  | { state: 'waiting'; code: string }
  /** Its key was copied and used by another device. */
  | { state: 'locked' }
  | { state: 'shown'; board: BoardView }
)

/**
 * The result of testing a web address: `closed` is one that only an admin can allow, because it is private or without
 * TLS.
 */
export type UrlReply = { result: 'answers' | 'silent' | 'closed'; told: string }

/** The result of an action on a tile. */
export type PressReply =
  | { result: 'started' | 'paused' | 'not-now' }
  | { result: 'wrong-pin'; triesLeft: number }
  /** After too many wrong PINs, none is accepted until then (Unix seconds). */
  | { result: 'pin-locked'; until: number }

/** The API token that carries out a board's actions in one cluster. */
export type BoardAccess = {
  cluster: string
  name: string
  /** `partly`: it lacks permissions for some of the board's guests, or has more than they need. */
  state: 'ready' | 'missing' | 'partly' | 'unknown'
  identity: string | null
  /** The calls that create a suitable one. */
  calls: PlannedCall[]
}
export type MadeAccess = { ok: boolean; results: CallResult[] }

/**
 * A board that is embedded in another page: one address, whose key is in the part after `#`, which browsers do not
 * send.
 */
export type BoardEmbed = {
  id: string
  name: string
  /** The sites that may frame it. */
  origins: string[]
  createdAt: number
  lastSeenAt: number | null
}
export type EmbedReply = { build: string; board: BoardView }

/**
 * For widgets with one or two lines: how many tiles work, and the names of those that do not, or whose state is
 * unknown.
 */
export type BoardSummary = { works: number; all: number; broken: string; unknown: string }
/** Called with the key of the embedded board. */
export const boardSummaryPath = (embed: string) => `/api/embeds/${embed}/summary`

export type BoardDevice = {
  id: string
  name: string
  board: string
  lastSeenAt: number
  isLocked: boolean
}
