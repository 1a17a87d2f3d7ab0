import { randomUUID } from 'node:crypto'
import type { FindingRow, Notification, TargetSettings } from '@steward/contracts'
import { sql } from 'kysely'
import { z } from 'zod'
import { maskGuestSecrets } from '@steward/pve-format'
import type { Database } from '../database.ts'
import { writeOrDefer } from '../deferred-writes.ts'
import type { SecretCipher } from '../secret-cipher.ts'

const NotifiedIncident = z.object({
  stage: z.enum(['active', 'partly-resolved', 'ended']),
  /** How many messages count against the limit of one incident. */
  messages: z.int(),
  failures: z.int(),
  /** The IDs of the problems that were named as its cause, and in the title. */
  cause: z.string(),
  lead: z.string().nullable(),
})
export type NotifiedIncident = z.infer<typeof NotifiedIncident>

/** A problem or incident as it was when a target was notified; it is named again when it is resolved. */
export type NotifiedProblem = Pick<FindingRow, 'id' | 'rule' | 'severity' | 'params'> & {
  at: number
  incident?: NotifiedIncident
}

/** Secrets are sealed on disk and readable only in memory. */
export type StoredTarget = {
  id: string
  /** `isExpired`: the browser no longer accepts messages until the user allows them again. */
  choices: TargetSettings & { isExpired?: boolean }
  secrets: Record<string, string>
  /** Steward's address in the browser of the user who saved the target; links lead there. */
  origin: string | null
}

/** The problems of one cluster that a target has been notified of, after a message was delivered. */
export type NotifiedProblems = {
  target: string
  cluster: string
  notified: readonly NotifiedProblem[]
  over: readonly string[]
}

export type NotificationStore = {
  targets(): Promise<StoredTarget[]>
  save(target: StoredTarget): Promise<void>
  remove(target: string): Promise<void>
  notified(target: string, cluster: string): Promise<NotifiedProblem[]>
  /** Saves a message and the target's new state in one write, so that after a crash no recorded message is sent twice. */
  note(attempt: Omit<Notification, 'id'> & { id: number | null }, learned: NotifiedProblems | null): Promise<number>
  /** Saves a change of the target's state that needed no message, so that none is sent after a restart. */
  remember(learned: NotifiedProblems): Promise<void>
  list(): Promise<Notification[]>
  lastOf(target: string): Promise<Notification | null>
  /** The month of the target's last monthly report; null if there was none. */
  reported(target: string): Promise<string | null>
  noteReported(target: string, month: string): Promise<void>
  /** The log entry of a refused monthly report. Such a failure says nothing about whether alerts get through. */
  failedReport(target: string): Promise<number | null>
  noteFailedReport(target: string, notification: number): Promise<void>
  forget(cluster: string): Promise<void>
}

/** The default filter for targets that were saved before filters existed. */
const everything = { clusters: [], areas: [], tags: [] }
const Choices = z.custom<TargetSettings>((value) => typeof value === 'object' && value !== null && 'kind' in value)
const Secrets = z.record(z.string(), z.string())
const NotifiedRow = z.object({
  rule: z.string(),
  severity: z.enum(['critical', 'warning', 'notice']),
  params: z.custom<FindingRow['params']>((value) => typeof value === 'object' && value !== null),
  incident: NotifiedIncident.exactOptional(),
})
const State = z.enum(['sent', 'failed'])
const kept = 500

async function saveNotified(transaction: Database, { target, cluster, notified, over }: NotifiedProblems) {
  const gone = [...over, ...notified.map((problem) => problem.id)]
  for (const finding of gone)
    await transaction
      .deleteFrom('notification_told')
      .where('target', '=', target)
      .where('cluster', '=', cluster)
      .where('finding', '=', finding)
      .execute()
  for (const { id: finding, at, ...row } of notified)
    await transaction
      .insertInto('notification_told')
      .values({ target, cluster, finding, at, row: JSON.stringify(row) })
      .execute()
}

export function notificationStore(database: Database, seal: SecretCipher): NotificationStore {
  const purpose = (id: string) => `notification-target/${id}`
  const select = () => database.selectFrom('notifications').selectAll().orderBy('id', 'desc')
  const read = ({ state, ...row }: { state: string } & Omit<Notification, 'state'>) => ({
    ...row,
    state: State.parse(state),
  })
  async function setting(key: string): Promise<string | null> {
    const row = await database.selectFrom('settings').select('value').where('key', '=', key).executeTakeFirst()
    return row?.value ?? null
  }
  async function keep(key: string, value: string) {
    await database
      .insertInto('settings')
      .values({ key, value })
      .onConflict((conflict) => conflict.column('key').doUpdateSet({ value }))
      .execute()
  }
  const record: NotificationStore['note'] = ({ id, ...attempt }, learned) =>
    database.transaction().execute(async (transaction) => {
      if (learned) await saveNotified(transaction, learned)
      if (id !== null) {
        const { numUpdatedRows } = await transaction
          .updateTable('notifications')
          .set(attempt)
          .where('id', '=', id)
          .executeTakeFirst()
        // The entry may have been removed with the oldest ones.
        if (numUpdatedRows > 0n) return id
      }
      const made = await transaction
        .insertInto('notifications')
        .values(attempt)
        .returning('id')
        .executeTakeFirstOrThrow()
      await transaction
        .deleteFrom('notifications')
        .where('id', '<=', made.id - kept)
        .execute()
      return made.id
    })
  return {
    async targets() {
      const rows = await database.selectFrom('notification_targets').selectAll().orderBy('created_at').execute()
      return rows.map(({ id, choices, secrets, origin }) => ({
        id,
        choices: Choices.parse({ route: everything, ...JSON.parse(choices) }),
        secrets: Secrets.parse(JSON.parse(seal.open(secrets, purpose(id)))),
        origin,
      }))
    },
    async save({ id, choices, secrets, origin }) {
      const values = {
        choices: JSON.stringify(choices),
        secrets: seal.seal(JSON.stringify(secrets), purpose(id)),
        origin,
      }
      await database
        .insertInto('notification_targets')
        .values({ id, created_at: sql<number>`unixepoch()`, ...values })
        .onConflict((conflict) => conflict.column('id').doUpdateSet(values))
        .execute()
    },
    async remove(id) {
      await database.transaction().execute(async (transaction) => {
        await transaction.deleteFrom('notification_targets').where('id', '=', id).execute()
        await transaction.deleteFrom('notification_told').where('target', '=', id).execute()
        await transaction.deleteFrom('notifications').where('target', '=', id).execute()
        const own = [`monthly-report/${id}`, `failed-report/${id}`]
        await transaction.deleteFrom('settings').where('key', 'in', own).execute()
      })
    },
    async notified(target, cluster) {
      const rows = await database
        .selectFrom('notification_told')
        .selectAll()
        .where('target', '=', target)
        .where('cluster', '=', cluster)
        .execute()
      return rows.map(({ finding, at, row }) => ({
        id: finding,
        at,
        ...maskGuestSecrets(NotifiedRow.parse(JSON.parse(row))),
      }))
    },
    async note(attempt, learned) {
      // The "disk is full" notification must be sent exactly once, so every delivery is queued. Of failed attempts,
      // only the last is kept.
      const key = `notification/${attempt.target}/${learned ? randomUUID() : 'last'}`
      // No entry has the id 0, so the next attempt gets a new one.
      return (await writeOrDefer(database, key, () => record(attempt, learned))) ?? attempt.id ?? 0
    },
    async remember(learned) {
      const write = () => database.transaction().execute((transaction) => saveNotified(transaction, learned))
      await writeOrDefer(database, `remembered/${randomUUID()}`, write)
    },
    list: async () => (await select().limit(200).execute()).map(read),
    async lastOf(target) {
      const row = await select().where('target', '=', target).executeTakeFirst()
      return row ? read(row) : null
    },
    reported: (target) => setting(`monthly-report/${target}`),
    noteReported: (target, month) => keep(`monthly-report/${target}`, month),
    failedReport: async (target) => Number(await setting(`failed-report/${target}`)) || null,
    noteFailedReport: (target, notification) => keep(`failed-report/${target}`, String(notification)),
    async forget(cluster) {
      await database.deleteFrom('notification_told').where('cluster', '=', cluster).execute()
    },
  }
}
