import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'
import type { BoardEmbed } from '@steward/contracts'
import type { HouseholdBoardStore, StoredEmbed } from '../data/store/tables/boards.ts'
import type { SettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import { AppError } from '../runtime/app-error.ts'
import type { Requester } from '../clusters/connections/service.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'

/** Boards inside other pages, each at an address with its own key. */
export type BoardEmbedService = {
  list(board: string): Promise<BoardEmbed[]>
  /** Creates an embed. Its key is only ever returned here. */
  create(
    requested: { board: string; name: string; origins: string[] },
    actor: Requester,
  ): Promise<BoardEmbed & { key: string }>
  /** Lets a paused key work again. */
  confirm(id: string, actor: Requester): Promise<void>
  remove(id: string, actor: Requester): Promise<void>
  /** The board that this key shows; throws for any other. */
  boardOf(id: string, key: string | undefined): Promise<string>
  originsOf(id: string): Promise<readonly string[]>
}

const maxEmbeds = 30
/** The last visit is only shown to users; writing it at each visit would wear out a home server's disk. */
const seenEverySec = 600

const hash = (key: string) => createHash('sha256').update(key).digest('hex')
const shown = ({ id, name, origins, createdAt, lastSeenAt, isPaused }: StoredEmbed): BoardEmbed => ({
  id,
  name,
  origins,
  createdAt,
  lastSeenAt,
  isPaused,
})

type Deps = { clock: Clock; auditSettings: SettingsAuditor; store: HouseholdBoardStore }

export function createBoardEmbedService({ clock, auditSettings, store }: Deps): BoardEmbedService {
  const find = async (id: string) => (await store.embeds()).find((embed) => embed.id === id) ?? null
  async function get(id: string): Promise<StoredEmbed> {
    const embed = await find(id)
    if (!embed) throw new AppError('not-found', 'This no longer exists.')
    return embed
  }
  return {
    list: async (board) => (await store.embeds()).filter((embed) => embed.board === board).map(shown),
    async create({ board, name, origins }, actor) {
      if (!(await store.list()).some(({ id }) => id === board))
        throw new AppError('not-found', 'There is no such board.')
      if ((await store.embeds()).length >= maxEmbeds)
        throw new AppError('bad-input', `Boards can be embedded in ${maxEmbeds} places at most.`, {
          reason: { key: 'too-many-embeds', params: { max: maxEmbeds } },
        })
      const key = randomBytes(24).toString('base64url')
      const id = randomBytes(12).toString('hex')
      const embed = {
        id,
        board,
        name,
        origins,
        keyHash: hash(key),
        createdAt: unixSeconds(clock),
        lastSeenAt: null,
        isPaused: false,
      }
      await store.saveEmbed(embed)
      await auditSettings('board-embed-created', actor, `${name}: ${origins.join(', ')}`)
      return { ...shown(embed), key }
    },
    async confirm(id, actor) {
      const embed = await get(id)
      await store.confirmEmbed(id)
      await auditSettings('board-embed-confirmed', actor, embed.name)
    },
    async remove(id, actor) {
      const embed = await get(id)
      await store.removeEmbed(id)
      await auditSettings('board-embed-removed', actor, embed.name)
    },
    async boardOf(id, key = '') {
      const embed = await find(id)
      if (!embed || !timingSafeEqual(Buffer.from(hash(key)), Buffer.from(embed.keyHash)))
        throw new AppError('signed-out', 'This address no longer shows a board.')
      if (embed.isPaused)
        throw new AppError('signed-out', 'Steward’s data was restored. An administrator has to confirm this address.')
      const now = unixSeconds(clock)
      if (Math.abs(now - (embed.lastSeenAt ?? 0)) > seenEverySec) await store.saveEmbed({ ...embed, lastSeenAt: now })
      return embed.board
    },
    originsOf: async (id) => (await find(id))?.origins ?? [],
  }
}
