import { PveError, type PveApi } from '@steward/pve-client'
import { mapParameters, TicketGone, toWire, type PveAct, type Sent } from '@steward/runbooks'
import type { OpenSecrets } from '../secrets.ts'
import { awayOf, isDoubtful, wasNotSent, wordsOf } from './errors.ts'

/**
 * Sends one write and returns its result. If it is not known whether the write was carried out, the result says so, and
 * the write is never repeated.
 */
export async function sendCall(
  api: PveApi,
  act: PveAct,
  secrets: OpenSecrets,
): Promise<Sent & { status: number | null }> {
  const { path, parameters } = toWire(act, secrets.textOf)
  const args = mapParameters<string, string | string[]>(
    { parameters, lists: act.lists },
    { value: String, list: (items) => items },
  )
  try {
    const { data } = await api.callRaw({ method: act.method, path, args })
    return typeof data === 'string' && data.startsWith('UPID:')
      ? { kind: 'task', upid: data, status: 200 }
      : { kind: 'done', status: 200 }
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    if (error.kind === 'unauthorized') throw new TicketGone(error.reason)
    if (wasNotSent(error)) throw awayOf(error)
    return { kind: isDoubtful(error) ? 'doubt' : 'refused', words: secrets.hide(wordsOf(error)), status: error.status }
  }
}
