import type { DataRollback, TaskRow } from '@steward/contracts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import {
  lastStoredAt,
  pauseEmbeds,
  rollbackSettingKey,
  seenTasksSettingKey,
  skipRunIds,
} from '../store/backup/rollback-record.ts'
import { sqliteConnectionOf, type Database } from '../store/database.ts'
import { jsonSetting } from '../store/tables/settings.ts'
import type { SettingsAuditor } from '../store/tables/settings-auditor.ts'

/** The recent tasks of one cluster. */
export type ClusterTasks = {
  id: string
  tasks: readonly Pick<TaskRow, 'type' | 'subject' | 'state' | 'startedAt'>[]
  /** The guest in which Steward runs; null if none is known yet. */
  ownVmid: number | null
}

/**
 * Detects that Steward's data was rolled back to an earlier time. A snapshot reverts every file, so the evidence must
 * come from outside.
 */
export type RollbackDetector = {
  /** The most recent rollback, until it is dismissed or a week old. */
  current(): DataRollback | null
  dismiss(): Promise<void>
  /** Records a rollback that was detected because a device presented a newer key than the stored one. */
  noteNewerKey(unpaired: string[]): Promise<void>
  /** Searches PVE's tasks for a rollback or restore of Steward's own guest that is not recorded yet. */
  checkTasks(cluster: ClusterTasks): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  database: Database
  auditSettings: SettingsAuditor
  /** Unpairs all board devices and returns their names. */
  unpairDevices: () => Promise<string[]>
  endSessions: () => Promise<void>
  renumberSchedules: () => Promise<void>
}

const shownSec = 7 * 86_400
export const rollbackTaskTypes: ReadonlySet<string> = new Set(['qmrollback', 'vzrollback', 'qmrestore', 'vzrestore'])

/**
 * Removes the currently paired devices from a rollback notice. A rollback unpairs all devices, so these have been
 * paired again.
 */
export function withoutPairedDevices(rollback: DataRollback, paired: readonly string[]): DataRollback {
  const devices = [...rollback.devices]
  for (const name of paired) if (devices.includes(name)) devices.splice(devices.indexOf(name), 1)
  return { ...rollback, devices }
}

export async function createRollbackDetector({
  clock,
  log,
  database,
  auditSettings,
  unpairDevices,
  endSessions,
  renumberSchedules,
}: Deps): Promise<RollbackDetector> {
  const stored = jsonSetting<DataRollback>(database, rollbackSettingKey)
  let last = await stored.read()
  const startedAt = unixSeconds(clock)
  const storedAtStart = lastStoredAt(sqliteConnectionOf(database))
  /** A rollback that a device has revealed to this process, and no task has explained yet. */
  let unexplained: DataRollback | null = null

  async function record(rollback: DataRollback) {
    last = rollback
    await endSessions()
    pauseEmbeds(sqliteConnectionOf(database))
    skipRunIds(sqliteConnectionOf(database))
    await renumberSchedules()
    await stored.save(rollback)
    log.warn({ cause: rollback.cause, to: rollback.to }, 'the data was rolled back to an earlier time')
    await auditSettings('data-rolled-back', { user: 'steward', address: '' }, rollback.devices.join(', '))
  }

  async function noteTask(taskAt: number) {
    // After a rollback to a snapshot with RAM, the process is older than the task, so its start time is no evidence.
    const to = storedAtStart !== null && storedAtStart <= taskAt && taskAt <= startedAt ? storedAtStart : null
    const known = unexplained
    unexplained = null
    if (!known) return record({ cause: 'guest', at: unixSeconds(clock), to, devices: await unpairDevices() })
    // The devices may have been paired again already.
    if (last !== known) return
    last = { ...known, cause: 'guest', to }
    await stored.save(last)
  }

  return {
    current: () => (last && Math.abs(unixSeconds(clock) - last.at) < shownSec ? last : null),
    async dismiss() {
      await stored.save(null)
      last = null
    },
    noteNewerKey(devices) {
      unexplained = { cause: 'device', at: unixSeconds(clock), to: null, devices }
      return record(unexplained)
    },
    async checkTasks(cluster) {
      // PVE's timestamps are only compared with each other, so Steward's clock does not matter.
      const seen = jsonSetting<number>(database, seenTasksSettingKey(cluster.id))
      const seenAt = await seen.read()
      const tasks = cluster.tasks.filter(({ type }) => rollbackTaskTypes.has(type))
      if (seenAt === null) return seen.save(Math.max(0, ...tasks.map((task) => task.startedAt)))
      const own = tasks.filter(
        (task) =>
          task.subject === cluster.ownVmid?.toString() &&
          task.startedAt > seenAt &&
          (task.state === 'ok' || task.state === 'warnings'),
      )
      if (own.length === 0) return
      const taskAt = Math.max(...own.map((task) => task.startedAt))
      await noteTask(taskAt)
      await seen.save(taskAt)
    },
  }
}
