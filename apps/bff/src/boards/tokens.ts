import { isDeepStrictEqual } from 'node:util'
import { randomBytes } from 'node:crypto'
import type { BoardAccess, CreateBoardTokenReply } from '@steward/contracts'
import { PveError, type PveApi, type PveAuth } from '@steward/pve-client'
import { tokenActor, type Actor } from '../users/access/actor.ts'
import type { HouseholdBoardStore, StoredBoardToken, StoredBoard } from '../data/store/tables/boards.ts'
import { AppError } from '../runtime/app-error.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import { normalizePastedToken } from '../clusters/connections/reading-account-service.ts'
import type { Clock } from '../runtime/clock.ts'
import { readUserAccess } from '../users/access/permission-refresher.ts'
import { compareBoardTokenPermissions, isBoardToken, planBoardToken } from './account.ts'
import { isReplacedGuest, withMovedTiles } from './replaced-guests.ts'
import type { OnClusterRemoved } from '../runtime/cluster-removal.ts'
import { createToken, removeToken } from '../tokens/own-tokens.ts'

/** The tokens with which boards act: one for each board and cluster, with permissions on exactly its guests. */
export type BoardTokens = {
  /** For running changes, also after a restart. */
  ticketOf(cluster: string, identity: string): PveAuth | null
  /** The board as an actor that may start runs there; null if it has no token. */
  actorOf(board: string, at: { cluster: string; address: string }): Promise<Actor | null>
  has(board: string, cluster: string): boolean
  /** The ID of each token, with the name of its board. */
  inCluster(cluster: string): Promise<{ identity: string; name: string }[]>
  /** The boards with a tile for this guest. */
  showing(cluster: string, vmid: number): Promise<Pick<StoredBoard, 'id' | 'name'>[]>
  /** Lets the tiles of one guest show another. False if a board was saved meanwhile. */
  moveTiles(cluster: string, from: number, to: number): Promise<boolean>
  list(board: StoredBoard): Promise<BoardAccess[]>
  /** Creates the token with an administrator's own permissions. */
  make(board: StoredBoard, cluster: Cluster, admin: PveApi): Promise<CreateBoardTokenReply>
  paste(board: StoredBoard, cluster: Cluster, text: string): Promise<string>
  /** Deletes a board's tokens, in PVE too where that is possible now. */
  remove(board: string, adminOf: (cluster: Cluster) => PveApi | null): Promise<void>
}

type Deps = { clock: Clock; onClusterRemoved: OnClusterRemoved; registry: ClusterRegistry; store: HouseholdBoardStore }

export async function createBoardTokens({ clock, registry, store, onClusterRemoved }: Deps): Promise<BoardTokens> {
  let held = await store.access()
  onClusterRemoved(async (cluster) => {
    await store.removeAccess(cluster)
    held = await store.access()
  })
  const newIds = new Map<string, string>()
  const find = (board: string, cluster: string) =>
    held.find((entry) => entry.board === board && entry.cluster === cluster) ?? null
  const save = async (access: StoredBoardToken) => {
    await store.saveAccess(access)
    held = await store.access()
  }
  /** The id that the plan showed. */
  function newIdOf(board: string, cluster: string): string {
    const key = `${board} ${cluster}`
    return newIds.getOrInsertComputed(key, () => `board-${randomBytes(4).toString('hex')}`)
  }

  async function stateOf(cluster: Cluster, access: StoredBoardToken | null, guests: readonly string[]) {
    if (!access) return 'missing'
    try {
      const permissions = await cluster.api({ kind: 'token', token: access.token }).call('accessPermissions', {})
      const { missing, excess } = compareBoardTokenPermissions(permissions.data, guests)
      return missing.length + excess.length === 0 ? 'ready' : 'partly'
    } catch (error) {
      return error instanceof PveError && error.kind === 'unauthorized' ? 'missing' : 'unknown'
    }
  }

  return {
    ticketOf(cluster, identity) {
      const access = held.find((entry) => entry.cluster === cluster && entry.identity === identity)
      return access ? { kind: 'token', token: access.token } : null
    },
    has: (board, cluster) => find(board, cluster) !== null,
    inCluster: async (cluster) =>
      (await store.list()).flatMap(({ id, name }) => {
        const access = find(id, cluster)
        return access ? { identity: access.identity, name } : []
      }),
    showing: async (cluster, vmid) =>
      (await store.list()).filter(({ tiles }) =>
        tiles
          .flatMap(({ watches }) => watches)
          .some(
            (subject) =>
              subject.cluster === cluster &&
              subject.kind === 'guest' &&
              subject.id === String(vmid) &&
              !isReplacedGuest(subject),
          ),
      ),
    async moveTiles(cluster, from, to) {
      const sinceOf = (vmid: string) => registry.find(cluster)?.identities.originOf(vmid).since ?? 0
      const saved = (await store.list()).map(async (board) => {
        const moved = withMovedTiles(board, { cluster, from: String(from), to: String(to), sinceOf })
        return isDeepStrictEqual(moved, board) || store.save(moved)
      })
      return (await Promise.all(saved)).every(Boolean)
    },
    async actorOf(board, { cluster: id, address }) {
      const access = find(board, id)
      const cluster = registry.find(id)
      if (!access || !cluster) return null
      const { identity: user, token } = access
      const auth: PveAuth = { kind: 'token', token }
      await cluster.setUserAccess(await readUserAccess(cluster, user, cluster.api(auth), clock), false)
      const clusterView = cluster.clusterView(user)
      return clusterView && tokenActor({ user, token, scope: 'power', cluster, clusterView, address })
    },
    list: (board) =>
      Promise.all(
        [...guestsOf(board)].map(async ([id, guests]) => {
          const cluster = registry.find(id)
          const access = find(board.id, id)
          return {
            cluster: id,
            name: cluster?.record.name ?? id,
            state: cluster ? await stateOf(cluster, access, guests) : 'unknown',
            identity: access?.identity ?? null,
            calls: planBoardToken(newIdOf(board.id, id), guests).plan.calls,
          }
        }),
      ),
    async make(board, cluster, admin) {
      const { id } = cluster.record
      const before = find(board.id, id)
      const planned = planBoardToken(newIdOf(board.id, id), guestsOf(board).get(id) ?? [])
      const { results, token } = await createToken(planned, admin)
      // Another attempt must not replace the token that is in use.
      newIds.delete(`${board.id} ${id}`)
      if (token === null) return { ok: false, results }
      await save({ board: board.id, cluster: id, identity: token.split('=')[0] ?? '', token })
      if (before) await removeToken({ kind: 'board', token: before.identity }, admin)
      return { ok: true, results }
    },
    async paste(board, cluster, text) {
      const token = normalizePastedToken(text)
      const identity = token.split('=')[0] ?? ''
      const { id } = cluster.record
      if (!isBoardToken(identity))
        throw new AppError('token-refused', 'A board only accepts a token that was created with the commands shown.', {
          reason: { key: 'board-token-foreign' },
        })
      const permissions = await cluster
        .api({ kind: 'token', token })
        .call('accessPermissions', {})
        .catch((error: unknown) => {
          if (error instanceof PveError && error.kind === 'unauthorized')
            throw new AppError(
              'token-refused',
              'PVE does not accept this token. It may be mistyped, removed or expired.',
            )
          throw error
        })
      const { excess } = compareBoardTokenPermissions(permissions.data, guestsOf(board).get(id) ?? [])
      if (excess.length > 0)
        throw new AppError('token-refused', `This token may do more than the board needs: ${excess.join(', ')}`, {
          reason: { key: 'board-token-excess', params: { excess: excess.join(', ') } },
        })
      await save({ board: board.id, cluster: id, identity, token })
      newIds.delete(`${board.id} ${id}`)
      return identity
    },
    async remove(board, adminOf) {
      for (const access of held.filter((entry) => entry.board === board)) {
        const cluster = registry.find(access.cluster)
        const api = cluster && adminOf(cluster)
        if (api) await removeToken({ kind: 'board', token: access.identity }, api)
      }
      held = await store.access()
    },
  }
}

/** The guests whose tiles allow an action, by cluster. */
function guestsOf({ tiles }: Pick<StoredBoard, 'tiles'>): ReadonlyMap<string, string[]> {
  const found = new Map<string, Set<string>>()
  for (const { watches, actions } of tiles)
    for (const { cluster, kind, id } of watches.filter((subject) => !isReplacedGuest(subject)))
      if (kind === 'guest' && actions.length > 0) found.set(cluster, (found.get(cluster) ?? new Set()).add(id))
  return new Map([...found].map(([cluster, guests]) => [cluster, [...guests].toSorted()]))
}
