import type { DataRollback, TaskRow } from '@steward/contracts'
import { seconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { lastStoredAt, rollbackKey, seenTasksKey, skipRunIds } from '../store/backup/rollback-record.ts'
import { connectionOf, type Database } from '../store/database.ts'
import { jsonSetting } from '../store/tables/settings.ts'
import type { SettingsNotes } from '../store/tables/settings-notes.ts'

/** The recent tasks of one cluster. */
export type ClusterTasks = {
  id: string
  tasks: readonly Pick<TaskRow, 'type' | 'subject' | 'state' | 'startedAt'>[]
  /** The guest in which Steward runs; null if none is known yet. */
  ownVmid: number | null
}

/** Notices that Steward's data has gone back in time. A snapshot reverts every file, so the evidence is outside. */
export type Rollbacks = {
  /** The last one, until it is dismissed or a week old. */
  current(): DataRollback | null
  dismiss(): Promise<void>
  /** A device has shown a key that Steward issued later than its data knows. */
  noteNewerKey(unpaired: string[]): Promise<void>
  /** Looks for a rollback or restore of Steward's own guest that its data has not seen. */
  checkTasks(cluster: ClusterTasks): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  database: Database
  note: SettingsNotes
  /** Returns the names of the devices. */
  unpairDevices: () => Promise<string[]>
}

const shownSec = 7 * 86_400
const taskTypes = new Set(['qmrollback', 'vzrollback', 'qmrestore', 'vzrestore'])

/** A rollback unpairs all devices, so each one that is paired now has been paired again. */
export function withoutPaired(rollback: DataRollback, paired: readonly string[]): DataRollback {
  const devices = [...rollback.devices]
  for (const name of paired) if (devices.includes(name)) devices.splice(devices.indexOf(name), 1)
  return { ...rollback, devices }
}

export async function createRollbacks({ clock, log, database, note, unpairDevices }: Deps): Promise<Rollbacks> {
  const stored = jsonSetting<DataRollback>(database, rollbackKey)
  let last = await stored.read()
  const startedAt = seconds(clock)
  const storedAtStart = lastStoredAt(connectionOf(database))
  /** A rollback that a device has revealed to this process, and no task has explained yet. */
  let unexplained: DataRollback | null = null

  async function record(rollback: DataRollback) {
    last = rollback
    skipRunIds(connectionOf(database))
    await stored.save(rollback)
    log.warn({ cause: rollback.cause, to: rollback.to }, 'the data has gone back in time')
    await note('data-rolled-back', { user: 'steward', address: '' }, rollback.devices.join(', '))
  }

  async function noteTask(taskAt: number) {
    // With a snapshot of the memory, the process is older than the task and its start says nothing.
    const to = storedAtStart !== null && storedAtStart <= taskAt && taskAt <= startedAt ? storedAtStart : null
    const known = unexplained
    unexplained = null
    if (!known) return record({ cause: 'guest', at: seconds(clock), to, devices: await unpairDevices() })
    // The devices may have been paired again already.
    if (last !== known) return
    last = { ...known, cause: 'guest', to }
    await stored.save(last)
  }

  return {
    current: () => (last && Math.abs(seconds(clock) - last.at) < shownSec ? last : null),
    async dismiss() {
      await stored.save(null)
      last = null
    },
    noteNewerKey(devices) {
      unexplained = { cause: 'device', at: seconds(clock), to: null, devices }
      return record(unexplained)
    },
    async checkTasks(cluster) {
      // Times of PVE are compared only with each other, so Steward's clock does not matter.
      const seen = jsonSetting<number>(database, seenTasksKey(cluster.id))
      const seenAt = await seen.read()
      const tasks = cluster.tasks.filter(({ type }) => taskTypes.has(type))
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
