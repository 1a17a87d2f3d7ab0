import type { Board, BoardEmbed } from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'
import { pausedEmbedPrefix } from '../backup/rollback-record.ts'
import { saveSettingText } from './settings.ts'

export type StoredDevice = {
  id: string
  createdAt: number
  name: string
  /** The id of the board that the device shows; null until an administrator enters its pairing code. */
  board: string | null
  code: string
  keyHash: string
  /** The previous key, which may be used once more if the answer with the new one was lost. */
  oldKeyHash: string | null
  /** How many keys the device has been given. */
  keyGeneration: number
  /** When the newest key was first used; null: not yet. */
  keyUsedAt: number | null
  lastSeenAt: number
  isLocked: boolean
  address: string
  /** Wrong PINs since the last correct one. */
  wrongPins: number
  /** PINs are not checked until this time (Unix seconds). */
  pinLockedUntil: number
}

export type StoredEmbed = BoardEmbed & { board: string; keyHash: string }
export type StoredBoard = Omit<Board, 'hasPin'> & { pinHash: string | null }
/** The token for a board's actions in one cluster. */
export type StoredBoardToken = { board: string; cluster: string; identity: string; token: string }

export type HouseholdBoardStore = {
  list(): Promise<StoredBoard[]>
  /** Returns false if another user has saved the board since `version` was read. */
  save(board: StoredBoard): Promise<boolean>
  /** Removes a board with its devices and tokens. */
  remove(id: string): Promise<void>
  access(): Promise<StoredBoardToken[]>
  saveAccess(access: StoredBoardToken): Promise<void>
  removeAccess(cluster: string): Promise<void>
  embeds(): Promise<StoredEmbed[]>
  saveEmbed(embed: Omit<StoredEmbed, 'isPaused'>): Promise<void>
  confirmEmbed(id: string): Promise<void>
  removeEmbed(id: string): Promise<void>
  devices(): Promise<StoredDevice[]>
  saveDevice(device: StoredDevice): Promise<void>
  removeDevice(id: string): Promise<void>
}

type Kept = Omit<StoredBoard, 'pinHash'>
const Stored = z.custom<Kept>((value) => typeof value === 'object' && value !== null && 'tiles' in value)
const Origins = z.array(z.string())
const purpose = ({ board, cluster }: Pick<StoredBoardToken, 'board' | 'cluster'>) => `board/${board}/${cluster}`

export const householdBoardStore = (database: Database, seal: SecretCipher): HouseholdBoardStore => ({
  async list() {
    const rows = await database.selectFrom('boards').select(['board', 'pin']).orderBy('created_at').execute()
    return rows.map(({ board, pin }) => ({ ...Stored.parse(JSON.parse(board)), pinHash: pin }))
  },
  async save({ pinHash, ...board }) {
    const text = JSON.stringify({ ...board, version: board.version + 1 })
    const values = { board: text, pin: pinHash }
    const seen = sql<number>`json_extract(boards.board, '$.version')`
    const { numInsertedOrUpdatedRows } = await database
      .insertInto('boards')
      .values({ id: board.id, created_at: sql<number>`unixepoch()`, ...values })
      .onConflict((conflict) => conflict.column('id').doUpdateSet(values).where(seen, '=', board.version))
      .executeTakeFirstOrThrow()
    return numInsertedOrUpdatedRows === 1n
  },
  async access() {
    const rows = await database.selectFrom('board_access').selectAll().execute()
    return rows.map((row) => ({ ...row, token: seal.open(row.token, purpose(row)) }))
  },
  async saveAccess({ token, ...access }) {
    const values = { identity: access.identity, token: seal.seal(token, purpose(access)) }
    await database
      .insertInto('board_access')
      .values({ ...access, ...values })
      .onConflict((conflict) => conflict.columns(['board', 'cluster']).doUpdateSet(values))
      .execute()
  },
  async removeAccess(cluster) {
    await database.deleteFrom('board_access').where('cluster', '=', cluster).execute()
  },
  async remove(id) {
    await database.transaction().execute(async (transaction) => {
      await transaction.deleteFrom('boards').where('id', '=', id).execute()
      await transaction.deleteFrom('board_devices').where('board', '=', id).execute()
      await transaction.deleteFrom('board_access').where('board', '=', id).execute()
      await transaction.deleteFrom('board_embeds').where('board', '=', id).execute()
    })
  },
  async embeds() {
    const rows = await database
      .selectFrom('board_embeds')
      .selectAll()
      .select(sql<number>`${pausedEmbedPrefix} || id in (select key from settings)`.as('paused'))
      .orderBy('created_at')
      .execute()
    return rows.map((row) => ({
      id: row.id,
      board: row.board,
      name: row.name,
      isPaused: row.paused === 1,
      origins: Origins.parse(JSON.parse(row.origins)),
      keyHash: row.key_hash,
      createdAt: row.created_at,
      lastSeenAt: row.last_seen_at,
    }))
  },
  async saveEmbed({ id, board, name, origins, keyHash, createdAt, lastSeenAt }) {
    const values = {
      board,
      name,
      origins: JSON.stringify(origins),
      key_hash: keyHash,
      created_at: createdAt,
      last_seen_at: lastSeenAt,
    }
    await database
      .insertInto('board_embeds')
      .values({ id, ...values })
      .onConflict((conflict) => conflict.column('id').doUpdateSet(values))
      .execute()
  },
  confirmEmbed: (id) => saveSettingText(database, `${pausedEmbedPrefix}${id}`, null),
  async removeEmbed(id) {
    await database.deleteFrom('board_embeds').where('id', '=', id).execute()
  },
  async devices() {
    const rows = await database.selectFrom('board_devices').selectAll().orderBy('created_at').execute()
    return rows.map((row) => ({
      id: row.id,
      createdAt: row.created_at,
      name: row.name,
      board: row.board,
      code: row.code,
      keyHash: row.key_hash,
      oldKeyHash: row.old_key_hash,
      keyGeneration: row.key_generation,
      keyUsedAt: row.key_used_at,
      lastSeenAt: row.last_seen_at,
      isLocked: row.locked === 1,
      address: row.address,
      wrongPins: row.wrong_pins,
      pinLockedUntil: row.pin_locked_until,
    }))
  },
  async saveDevice(device) {
    const values = {
      created_at: device.createdAt,
      name: device.name,
      board: device.board,
      code: device.code,
      key_hash: device.keyHash,
      old_key_hash: device.oldKeyHash,
      key_generation: device.keyGeneration,
      key_used_at: device.keyUsedAt,
      last_seen_at: device.lastSeenAt,
      locked: device.isLocked ? 1 : 0,
      address: device.address,
      wrong_pins: device.wrongPins,
      pin_locked_until: device.pinLockedUntil,
    }
    await database
      .insertInto('board_devices')
      .values({ id: device.id, ...values })
      .onConflict((conflict) => conflict.column('id').doUpdateSet(values))
      .execute()
  },
  async removeDevice(id) {
    await database.deleteFrom('board_devices').where('id', '=', id).execute()
  },
})
