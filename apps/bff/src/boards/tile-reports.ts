import { randomUUID } from 'node:crypto'
import type { BoardTile, GuestDiagnosis, TileComplaint, TileReportReply, TileState, TileView } from '@steward/contracts'
import { problemIdOfReport } from '@steward/diagnostics'
import PQueue from 'p-queue'
import type { StoredBoard, StoredDevice } from '../data/store/tables/boards.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import { isReplacedGuest } from './replaced-guests.ts'
import type { ReportLog, StoredReport } from './report-log.ts'
import { causeOfComplaint, isCauseGone, isOtherWork, stoppedCauseId } from './report-causes.ts'

const hourSec = 3600
const maxPerDeviceAndHour = 5
/** A report that has not become a problem by then is ignored by the rules, so nobody could mark it as seen. */
const unlistedSec = 600
/** A diagnosis costs PVE many calls, and most repairs come soon. */
const recheckSecAt = (ageSec: number) => Math.min(300, Math.max(20, ageSec / 10))

export type TileReportDeps = {
  clock: Clock
  log: Log
  reportLog: ReportLog
  registry: Pick<ClusterRegistry, 'find' | 'first'>
  diagnose: (cluster: Cluster, vmid: string) => Promise<GuestDiagnosis | null>
  wasSent: (cluster: string, problem: string) => Promise<boolean>
}
type Boards = { readBoards: () => Promise<StoredBoard[]>; stateOf: (tile: BoardTile) => Promise<TileState> }
type Request = { board: string; tile: BoardTile; device: Pick<StoredDevice, 'id' | 'name'>; complaint: TileComplaint }
type Guest = { cluster: string; vmid: string }

const guestsOf = ({ watches }: BoardTile): Guest[] =>
  watches.flatMap((subject) =>
    subject.kind === 'guest' && !isReplacedGuest(subject) ? [{ cluster: subject.cluster, vmid: subject.id }] : [],
  )

/** Takes the household's reports, finds their causes, and ends them when those are gone. */
export function createTileReports(deps: TileReportDeps, { readBoards, stateOf }: Boards) {
  const { clock, log, reportLog, registry } = deps
  const queue = new PQueue({ concurrency: 3 })
  const diagnosing = new Set<string>()
  const checkedMs = new WeakMap<StoredReport, number>()

  const rowOf = ({ cluster, vmid }: Guest) => registry.find(cluster)?.guest(vmid)
  const problemOf = (report: StoredReport) =>
    registry.find(report.cluster)?.sharedFindings()?.get(problemIdOfReport(report))
  const isOpen = (report: StoredReport) => report.end === null && !problemOf(report)?.seen
  const latestOf = (board: string, tile: string) =>
    reportLog.all().findLast((report) => report.board === board && report.tile === tile)

  async function diagnose(guest: Guest): Promise<GuestDiagnosis | null> {
    const cluster = registry.find(guest.cluster)
    try {
      return cluster && (await queue.add(() => deps.diagnose(cluster, guest.vmid)))
    } catch (error) {
      log.info({ ...guest, reason: String(error) }, 'a reported guest could not be diagnosed')
      return null
    }
  }

  async function change(report: StoredReport, changed: Partial<StoredReport>): Promise<void> {
    await reportLog.change(report.id, changed)
    registry.find(changed.cluster ?? report.cluster)?.showChange()
  }

  async function findCause(report: StoredReport, tile: BoardTile): Promise<void> {
    if (diagnosing.has(report.id)) return
    diagnosing.add(report.id)
    const results = await Promise.all(
      guestsOf(tile).map(async (guest) => {
        const found = await diagnose(guest)
        const row = rowOf(guest)
        const cause = found && causeOfComplaint(found, report.complaint)
        return { guest, cause, isComplete: found?.isComplete === true && row?.unknown === null }
      }),
    )
    diagnosing.delete(report.id)
    const best = results.find(({ cause }) => cause?.certainty === 'certain') ?? results.find(({ cause }) => cause)
    const isComplete = results.length > 0 && results.every((result) => result.isComplete)
    await change(report, {
      ...best?.guest,
      cause: best?.cause ?? null,
      diagnosis: isComplete ? 'complete' : 'incomplete',
    })
  }

  async function isFixed(report: StoredReport, tile: BoardTile): Promise<boolean> {
    const { cluster, vmid, cause, at } = report
    if ((await stateOf(tile)) !== 'works') return false
    if (!cause || vmid === null) return report.wasDown
    if (cause.id === stoppedCauseId) return true
    const sinceMs = clock.monotonic() - (checkedMs.get(report) ?? -Infinity)
    if (sinceMs < recheckSecAt(unixSeconds(clock) - at) * 1000) return false
    checkedMs.set(report, clock.monotonic())
    const found = await diagnose({ cluster, vmid })
    return found !== null && isCauseGone(cause, found)
  }

  async function follow(report: StoredReport, boards: readonly StoredBoard[]): Promise<void> {
    const end = (fixed: boolean) => change(report, { end: { at: unixSeconds(clock), isFixed: fixed } })
    const tile = boards.find(({ id }) => id === report.board)?.tiles.find(({ id }) => id === report.tile)
    if (!tile || !isOpen(report)) return end(false)
    const isItsGuest = ({ cluster, vmid }: Guest) => cluster === report.cluster && vmid === report.vmid
    if (report.vmid !== null && !guestsOf(tile).some(isItsGuest)) return end(false)
    // A restart has interrupted it.
    if (report.diagnosis === 'running') return findCause(report, tile)
    if (!problemOf(report) && unixSeconds(clock) - report.at > unlistedSec) return end(false)
    if (await isFixed(report, tile)) await end(true)
  }

  return {
    async add({ board, tile, device, complaint }: Request): Promise<TileReportReply> {
      // Nothing is awaited between here and `add`, so that two presses at once make one report.
      const state = await stateOf(tile)
      const [at, latest] = [unixSeconds(clock), latestOf(board, tile.id)]
      if (latest && isOpen(latest)) return { result: 'reported' }
      const recent = reportLog
        .all()
        .filter((report) => report.device === device.id && Math.abs(at - report.at) < hourSec)
      if (recent.length >= maxPerDeviceAndHour) return { result: 'too-many' }
      const guest = guestsOf(tile).find(rowOf)
      const cluster = [
        ...(guest ? [guest] : tile.watches).map((subject) => registry.find(subject.cluster)),
        registry.first(),
      ].find((candidate) => candidate?.sharedFindings())
      if (!cluster) return { result: 'not-now' }
      const report: StoredReport = {
        id: randomUUID(),
        at,
        board,
        complaint,
        cluster: cluster.record.id,
        vmid: guest?.cluster === cluster.record.id ? guest.vmid : null,
        tile: tile.id,
        tileName: tile.name,
        device: device.id,
        deviceName: device.name,
        wasDown: state === 'broken' || state === 'off',
        diagnosis: 'running',
        cause: null,
        end: null,
      }
      await reportLog.add(report)
      findCause(report, tile).catch((error: unknown) =>
        log.warn({ err: error }, 'the cause of a report could not be saved'),
      )
      return { result: 'reported' }
    },
    async shown(board: string, tile: string): Promise<TileView['report']> {
      const report = latestOf(board, tile)
      if (!report || !(isOpen(report) || report.end?.isFixed)) return undefined
      const { complaint, at, cause, end } = report
      const isSent = await deps.wasSent(report.cluster, problemIdOfReport(report))
      return {
        complaint,
        at,
        isSent,
        isServerBusy: complaint === 'slow' && isOtherWork(cause),
        fixedAt: end?.at ?? null,
      }
    },
    async followAll(): Promise<void> {
      // Until then, a report counts towards its device's limit, and the board says that it was fixed.
      await reportLog.remove(({ end }) => end !== null && unixSeconds(clock) - end.at >= hourSec)
      if (reportLog.all().every(({ end }) => end)) return
      const boards = await readBoards()
      await Promise.all(
        reportLog
          .all()
          .filter(({ end }) => !end)
          .map((report) => follow(report, boards)),
      )
    },
  }
}
