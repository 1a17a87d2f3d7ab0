import { explain } from '@steward/causes'
import type { TranslatableMessage } from '@steward/contracts'
import { toParams } from '@steward/messages'
import type { ListContext } from '../resource/define-resource.ts'
import { say } from '../say.ts'
import type { HaCluster, HaGuest } from './cluster.ts'

/** The tasks by which HA starts and stops a guest. A user's request is a task of another type, such as `hastart`. */
const powerTask = /^(qm|vz)(start|shutdown|stop)$/
/** A failed container start prints its cause first. */
const maxLogLines = 100

/** The task that has put a guest into HA's error state; null if it cannot be read. */
export async function readLastFailure(
  ha: HaCluster,
  { vmid, node }: HaGuest,
  pve: ListContext,
): Promise<{ upid: string; says: TranslatableMessage } | null> {
  if (!ha.nodes.some(({ name, online }) => name === node && online)) return null
  const tasks = await pve.get('/nodes/{node}/tasks', { node, vmid }).catch(() => [])
  const last = tasks.find(({ type }) => powerTask.test(type))
  if (!last?.status || /^(OK|WARNINGS)/.test(last.status)) return null
  const { upid, type, status } = last
  const log = await pve.get('/nodes/{node}/tasks/{upid}/log', { node, upid, limit: maxLogLines }).catch(() => [])
  const { cause } = explain({ type, status, log: log.map(({ t }) => t) })
  const reason = cause?.isConclusive ? toParams('reason', cause.title) : { reason: status }
  return { upid, says: say('ha.failed-because', { node, ...reason }) }
}
