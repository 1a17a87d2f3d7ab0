import type { PveApi } from '@steward/pve-client'

/** pve-access-control: src/PVE/API2/AccessControl.pm, change_password. The entry does not say who made the change. */
const passwordChanged = /^changed password for user '(.+)'$/
const recentEntries = 50
/** More than PVE's ring buffer holds. */
const allEntries = 5000

/**
 * Returns the password changes that are new in the cluster log, with their time by PVE's clock. Returns null if the log
 * is empty: without `Sys.Syslog`, PVE lists only the caller's own entries.
 */
export type PasswordChangeReader = (api: PveApi) => Promise<{ user: string; at: number }[] | null>

export function createPasswordChangeReader(answerMs: number): PasswordChangeReader {
  let seen = new Set<string>()
  return async (api) => {
    const read = async (max: number) =>
      (await api.call('clusterLog', { max }, { answerMs })).data.map((row) => ({
        ...row,
        id: `${row.node} ${row.uid} ${row.time}`,
      }))
    const recent = await read(recentEntries)
    if (recent.length === 0) return null
    const hasGap = recent.length >= recentEntries && !recent.some(({ id }) => seen.has(id))
    const entries = hasGap ? await read(allEntries) : recent
    const added = entries.filter(({ id }) => !seen.has(id))
    seen = new Set(entries.map(({ id }) => id))
    return added.flatMap(({ msg, time }) => {
      const user = passwordChanged.exec(msg)?.[1]
      return user === undefined ? [] : { user, at: time }
    })
  }
}
