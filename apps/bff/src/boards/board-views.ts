import type { Board, BoardView, RunImpact, TileState, TileSubject } from '@steward/contracts'
import type { StoredBoard } from '../data/store/tables/boards.ts'
import type { PageMonitor } from '../health/web-checks/monitor.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { BackupWatch } from './backups.ts'
import type { BoardClusterState } from './cluster-state.ts'
import type { TileActionService } from './tile-actions.ts'
import { tileBackupTimeOf, tileOutageStartOf, tileStateOf } from './tiles.ts'
import { boardPowerOf, type ClusterPower } from './board-power.ts'

export type BoardInput = Pick<Board, 'name' | 'locale' | 'notices' | 'tiles'>

export type BoardViewDeps = {
  clock: Clock
  seen: (cluster: string) => BoardClusterState | null
  pages: PageMonitor
  backups: BackupWatch
  /** Whether a running change has rebooted or shut down the node. */
  isStopping: (cluster: string, node: string) => boolean
  /** The effect of a running change on this object; null if there is none. */
  downtimeOf: (subject: {
    cluster: string
    kind: 'guest' | 'node' | 'storage'
    id: string
  }) => Promise<RunImpact['downtime'] | null>
  presses: TileActionService
  powerOf: (cluster: string) => ClusterPower
}

/** Works out the state of each tile of a board. */
export function createBoardViews({
  clock,
  seen,
  pages,
  backups,
  isStopping,
  downtimeOf,
  presses,
  powerOf,
}: BoardViewDeps) {
  /** Since when each tile has its state; null if it had it at the first reading. */
  const since = new Map<string, { state: TileState; at: number | null }>()

  function sinceOf(tile: string, state: TileState): number | null {
    const before = since.get(tile)
    if (before?.state === state) return before.at
    const at = before ? unixSeconds(clock) : null
    since.set(tile, { state, at })
    return at
  }

  /** The effects of running changes on the tiles' objects and their nodes. */
  async function workOn(tiles: BoardInput['tiles']) {
    const found = new Map<TileSubject, RunImpact['downtime']>()
    const nodes = new Map<string, RunImpact['downtime'] | null>()
    const stopped = new Set<TileSubject>()
    for (const subject of tiles.flatMap(({ watches }) => watches)) {
      const { cluster, kind, id } = subject
      if (kind === 'url' || kind === 'backup') continue
      const node = kind === 'guest' ? seen(cluster)?.guests.get(id)?.node : kind === 'storage' ? id.split('/')[0] : id
      const key = `${cluster} ${node}`
      if (node !== undefined && !nodes.has(key)) nodes.set(key, await downtimeOf({ cluster, kind: 'node', id: node }))
      const work = (kind === 'node' ? null : await downtimeOf({ cluster, kind, id })) ?? nodes.get(key) ?? null
      if (work !== null) found.set(subject, work)
      if (node !== undefined && isStopping(cluster, node)) stopped.add(subject)
    }
    return { found, stopped, isMaintained: [...nodes.values()].some((work) => work !== null) }
  }

  async function questionFor(tiles: BoardInput['tiles']) {
    const { found, stopped, isMaintained } = await workOn(tiles)
    const now = unixSeconds(clock)
    const workNow = (subject: TileSubject) => found.get(subject) ?? null
    return {
      isMaintained,
      seen,
      pageCheckOf: pages.resultOf,
      backups,
      workOn: workNow,
      stopsNode: (subject: TileSubject) => stopped.has(subject),
      now,
    }
  }

  /** Builds what a tablet shows. Only the board's own labels leave the server: no names, ids or addresses from PVE. */
  async function view(
    { name, locale, notices, tiles }: BoardInput,
    board: StoredBoard | null,
    photos?: number,
  ): Promise<BoardView> {
    const question = await questionFor(tiles)
    const { now, isMaintained } = question
    const mayAct = board !== null && board.pinHash !== null
    return {
      name,
      locale,
      isMaintained,
      ...boardPowerOf([...new Set(tiles.flatMap(({ watches }) => watches.map(({ cluster }) => cluster)))].map(powerOf)),
      version: board?.version ?? 0,
      photos: board && photos !== board.version ? photosOf(board) : null,
      notices: notices.filter(({ until }) => until === null || until > now),
      tiles: await Promise.all(
        tiles.map(async (tile) => {
          const state = tileStateOf(tile, question)
          const { id, picture, help } = tile
          const pressed = board && (await presses.shown(id))
          const actions = mayAct && pressed?.state !== 'running' ? presses.possible(board.id, tile) : []
          const backupAt = tileBackupTimeOf(tile, backups)
          const changedAt = sinceOf(id, state)
          const begunAt = (state === 'broken' ? tileOutageStartOf(tile, question) : null) ?? changedAt
          const isOutOfReach =
            mayAct &&
            state === 'broken' &&
            !pressed &&
            actions.length === 0 &&
            tile.actions.some((action) => action !== 'shutdown')
          return {
            id,
            name: tile.name,
            picture,
            help,
            state,
            since: begunAt,
            backupAt,
            actions,
            pressed,
            ...(isOutOfReach && { isOutOfReach }),
          }
        }),
      ),
    }
  }

  return { view, questionFor }
}

export const photosOf = ({ tiles }: StoredBoard): Record<string, string> =>
  Object.fromEntries(tiles.flatMap(({ id, photo }) => (photo === null ? [] : [[id, photo]])))
