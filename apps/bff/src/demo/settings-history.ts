import type { Database } from '../data/store/database.ts'
import { unixSeconds, type Clock } from '../runtime/clock.ts'

const hour = 3600
const day = 24 * hour

/** Setting changes for the demo's history. The matching reboots are in the simulator's home lab history. */
const changes = [
  { vmid: '108', key: 'tags', from: 'family', user: 'lena@pve', age: 6 * day },
  { vmid: '110', key: 'onboot', from: '1', user: 'lena@pve', age: 5 * day },
  { vmid: '105', key: 'cores', from: '2', user: 'root@pam', age: 3 * day + 60 },
  { vmid: '103', key: 'memory', from: '6144', user: 'lena@pve', age: 2 * day + 60 },
  { vmid: '109', key: 'memory', from: '512', user: 'root@pam', age: 20 * hour },
  { vmid: '104', key: 'memory', from: '1024', user: 'lena@pve', age: hour },
]

/**
 * Gives the demo's home lab a week of changed settings, each ending at the value that the guest has now. Returns false
 * while Steward has not read these guests yet.
 */
export async function seedDemoSettingsHistory(database: Database, cluster: string, clock: Clock): Promise<boolean> {
  const now = unixSeconds(clock)
  const subjects = await database
    .selectFrom('version_subjects')
    .select(['id', 'subject', 'settings'])
    .where('cluster', '=', cluster)
    .where('kind', '=', 'guest')
    .execute()
  const rows = changes.flatMap(({ vmid, key, from, user, age }) => {
    const found = subjects.find(({ subject }) => subject === vmid)
    if (!found) return []
    const at = now - age
    const to: unknown = JSON.parse(found.settings)[key]
    return [
      {
        subject: found.id,
        at,
        after: at - 10,
        by: JSON.stringify({ user, at, run: null }),
        changes: JSON.stringify([[key, from, to ?? null]]),
      },
    ]
  })
  if (rows.length < changes.length) return false
  const ids = rows.map(({ subject }) => subject)
  await database
    .updateTable('version_subjects')
    .set({ since: now - 30 * day })
    .where('id', 'in', ids)
    .execute()
  await database.insertInto('versions').values(rows).execute()
  return true
}
