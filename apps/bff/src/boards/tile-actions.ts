import type { BoardTile, GuestRow, TileAction, TileView } from '@steward/contracts'
import { guestStartVerdict } from '@steward/verdicts'
import type { RunRecord } from '@steward/runbooks'
import type { RunService } from '../changes/runs/service.ts'
import type { RunStore } from '../data/store/tables/runs.ts'
import { AppError, errorCodeOf } from '../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import type { BoardClusterState } from './cluster-state.ts'
import { isReplacedGuest } from './replaced-guests.ts'
import type { BoardTokens } from './tokens.ts'

/** A failure is shown for this long; after that the tile's own state says enough. */
const reportedSec = 10 * 60
/** If PVE cannot start the action within this time, it is dropped: it must not happen an hour later, unexpected. */
const patienceSec = 120
/**
 * After a successful start the tile shows the action for this long, until the cluster state has the guest's new state.
 */
const stateLagSec = 20

type RequestOptions = { board: string; tile: BoardTile; action: TileAction; key: string; address: string }
type Press = Pick<RequestOptions, 'board' | 'action'> & {
  at: number
  runs: { cluster: string; id: number }[]
  /** A guest of the tile was left out, so the action fails even if all its runs succeed. */
  isPartial: boolean
}

export type TileActionService = {
  /** Starts a run for each affected guest, and returns their numbers. */
  press(
    request: RequestOptions,
  ): Promise<{ result: 'started' | 'paused' | 'not-now'; runs: number[]; isPartial: boolean }>
  /** The last action on a tile, while it is worth showing. */
  shown(tile: string): Promise<TileView['pressed']>
  /** The actions that are possible with a tile's guests now. */
  possible(board: string, tile: BoardTile): TileAction[]
}

type Deps = {
  clock: Clock
  log: Log
  tokens: BoardTokens
  service: Pick<RunService, 'plan' | 'start' | 'decide'>
  runs: Pick<RunStore, 'find'>
  live: (id: number) => RunRecord | null
  seen: (cluster: string) => BoardClusterState | null
}

const isOn = ({ state }: GuestRow) => state === 'running' || state === 'paused'

/** The call for a guest in its current state; null: none. A restart also starts guests that are off. */
function powerFor(action: TileAction, guest: GuestRow): 'start' | 'reboot' | 'shutdown' | null {
  if (guest.unknown !== null || guest.template) return null
  if (guest.state === 'stopped')
    return action === 'shutdown' || guestStartVerdict(guest).state === 'impossible' ? null : 'start'
  // Never shut down Steward's own guest: nothing on the board could start it again.
  if (!isOn(guest) || (action === 'shutdown' && guest.runsSteward)) return null
  return action === 'start' ? null : action === 'restart' ? 'reboot' : 'shutdown'
}

const needsNothing = (action: TileAction, guest: GuestRow): boolean =>
  guest.unknown === null && (action === 'start' ? isOn(guest) : action === 'shutdown' && guest.state === 'stopped')

export function createTileActionService({ clock, log, tokens, service, runs, live, seen }: Deps): TileActionService {
  const presses = new Map<string, Press>()

  const guestsOf = (tile: BoardTile) =>
    tile.watches.flatMap((subject) => {
      const { cluster, kind, id } = subject
      const known = kind === 'guest' && !isReplacedGuest(subject) ? seen(cluster) : null
      const row = known?.guests.get(id)
      return row && !known?.isSuspect?.(id) ? [{ cluster, row }] : []
    })

  async function startOne(
    { board, key, address }: RequestOptions,
    cluster: string,
    input: { vmid: number; action: string },
  ) {
    const actor = await tokens.actorOf(board, { cluster, address })
    if (!actor)
      throw new AppError('forbidden', 'This board has no token for the cluster.', { reason: { key: 'board-no-token' } })
    const requested = { runbook: 'guest-power', input }
    const plan = await service.plan(actor, requested)
    // HA ends a shutdown with a stop, whose consequences a user at a tablet cannot judge.
    if (plan.impact.data !== 'none') throw new AppError('run-blocked', 'This action could lose unsaved data.')
    return service.start(actor, { ...requested, hash: plan.hash, key: `${key}-${input.vmid}` })
  }

  const recordOf = async ({ cluster, id }: Press['runs'][number]) =>
    live(id) ?? (await runs.find(cluster, id))?.record ?? null

  async function giveUp({ cluster, address, id }: RunRecord, board: string) {
    const actor = await tokens.actorOf(board, { cluster, address })
    if (actor) await service.decide(actor, id, 'cancel')
  }

  return {
    async press(request) {
      const { board, tile, action } = request
      const started: Press['runs'] = []
      let result: 'started' | 'paused' | 'not-now' = 'not-now'
      const guests = guestsOf(tile)
      const wanted =
        tile.watches.filter(({ kind }) => kind === 'guest').length -
        guests.filter(({ row }) => needsNothing(action, row)).length
      for (const { cluster, row } of guests) {
        const power = powerFor(action, row)
        if (power === null) continue
        try {
          const { id } = await startOne(request, cluster, { vmid: row.vmid, action: power })
          started.push({ cluster, id })
        } catch (error) {
          log.info({ err: error, board, tile: tile.id }, 'a board action was not carried out')
          if (errorCodeOf(error) === 'frozen') result = 'paused'
        }
      }
      if (started.length === 0) return { result, runs: [], isPartial: false }
      const isPartial = started.length < wanted
      presses.set(tile.id, { board, action, at: unixSeconds(clock), runs: started, isPartial })
      return { result: 'started', runs: started.map(({ id }) => id), isPartial }
    },
    async shown(tile) {
      const press = presses.get(tile)
      if (!press) return null
      const now = unixSeconds(clock)
      const { action, at } = press
      const records = (await Promise.all(press.runs.map(recordOf))).filter((record) => record !== null)
      for (const record of records)
        if (record.state === 'paused' && !record.cancelling && now - at > patienceSec)
          await giveUp(record, press.board).catch((error: unknown) => {
            log.info({ err: error, run: record.id }, 'a board action that never started could not be cancelled')
          })
      const isActive = ({ state, endedAt }: RunRecord) =>
        state === 'running' || state === 'paused' || (state === 'succeeded' && now - (endedAt ?? 0) < stateLagSec)
      if (records.some(isActive)) return { action, at, state: 'running' }
      const hasFailed = press.isPartial || records.some((record) => record.state !== 'succeeded')
      if (hasFailed && now - at < reportedSec) return { action, at, state: 'failed' }
      presses.delete(tile)
      return null
    },
    possible(board, tile) {
      const guests = guestsOf(tile).filter(({ cluster }) => tokens.has(board, cluster))
      // The permission to restart also allows starting, which is needed most when the guest is off.
      const starts = (action: TileAction) =>
        action === 'start' || (action === 'restart' && !tile.actions.includes('start'))
      const isOffered = (action: TileAction) =>
        guests.some(({ row }) => powerFor(action, row) !== null && (starts(action) || isOn(row)))
      const offered = tile.actions.filter(isOffered)
      // The button says "start", not "restart", for a service that is off.
      const isOff = !guests.some(({ row }) => isOn(row))
      return [...new Set(offered.map((action) => (isOff && action === 'restart' ? 'start' : action)))]
    },
  }
}
