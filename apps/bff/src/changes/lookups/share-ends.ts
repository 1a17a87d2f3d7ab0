import { PveError } from '@steward/pve-client'
import { permissionId, parsePermissionId, type RunRecord } from '@steward/runbooks'
import { z } from 'zod'
import type { Cluster } from '../../clusters/cluster.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Credentials } from '../runs/credentials.ts'
import { permissionsToContinue } from '../runs/decisions.ts'

/** The access that a scheduled removal will not end; null if it can run, or the permission is gone. */
export type ShareEndCheck = (record: RunRecord, hasStopped: boolean) => Promise<{ holder: string; path: string } | null>

type Deps = { clock: Clock; credentials: Pick<Credentials, 'authOf'>; findCluster: (id: string) => Cluster | null }

const Input = z.object({ id: z.string() })
const cacheMs = 5 * 60_000
const answerMs = 8_000

export function createShareEndCheck({ clock, credentials, findCluster }: Deps): ShareEndCheck {
  const answers = new Map<string, { atMs: number; value: Promise<boolean> }>()

  /** While PVE does not answer, its last answer stays. */
  function cached(key: string, ask: () => Promise<boolean>): Promise<boolean> {
    const last = answers.get(key)
    if (last && clock.monotonic() - last.atMs < cacheMs) return last.value
    const value = ask().catch(() => last?.value ?? false)
    answers.set(key, { atMs: clock.monotonic(), value })
    return value
  }

  async function lacksPermission(record: RunRecord): Promise<boolean> {
    const auth = credentials.authOf(record, record.id)
    const api = auth && findCluster(record.cluster)?.api(auth)
    // The scheduler reports missing credentials itself.
    if (!api) return false
    try {
      for (const { path, privilege, or = privilege } of permissionsToContinue(record)) {
        const held = (await api.call('accessPermissions', { path }, { answerMs })).data[path] ?? {}
        if (!(privilege in held || or in held)) return true
      }
      return false
    } catch (error) {
      if (error instanceof PveError && error.kind === 'unauthorized') return true
      throw error
    }
  }

  async function isGone({ cluster }: RunRecord, id: string): Promise<boolean> {
    const rows = (await findCluster(cluster)?.reader()?.call('acl', {}, { answerMs }))?.data ?? []
    const ids = rows.map(({ type, ugid, path, roleid }) =>
      permissionId({ holder: type === 'group' ? `@${ugid}` : ugid, path, role: roleid }),
    )
    // A token that may not see the list gets an empty one.
    return ids.length > 0 && !ids.includes(id)
  }

  return async (record, hasStopped) => {
    const { id } = Input.parse(record.input)
    const cannotRun = hasStopped || (await cached(`${record.id} ${record.user}`, () => lacksPermission(record)))
    if (!cannotRun || (await cached(`${record.id}`, () => isGone(record, id)))) return null
    const { holder, path } = parsePermissionId(id)
    return { holder, path }
  }
}
