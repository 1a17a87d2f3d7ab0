import type { Incident } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'

export type IncidentStore = {
  /** Oldest first. */
  list(cluster: string): Promise<Incident[]>
  save(cluster: string, incidents: readonly Incident[], gone: readonly string[]): Promise<void>
}

const Record = z.custom<Incident>((value) => typeof value === 'object' && value !== null && 'problems' in value)

export const incidentStore = (database: Database): IncidentStore => ({
  async list(cluster) {
    const rows = await database.selectFrom('incidents').select('record').where('cluster', '=', cluster).execute()
    return rows.map(({ record }) => Record.parse(JSON.parse(record))).toSorted((a, b) => a.startedAt - b.startedAt)
  },
  save: (cluster, incidents, gone) =>
    database.transaction().execute(async (transaction) => {
      for (const incident of incidents) {
        const record = JSON.stringify(incident)
        await transaction
          .insertInto('incidents')
          .values({ cluster, id: incident.id, record })
          .onConflict((conflict) => conflict.columns(['cluster', 'id']).doUpdateSet({ record }))
          .execute()
      }
      for (const id of gone)
        await transaction.deleteFrom('incidents').where('cluster', '=', cluster).where('id', '=', id).execute()
    }),
})
