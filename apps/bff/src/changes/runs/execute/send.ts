import { PveError, type PveApi } from '@steward/pve-client'
import { mapParameters, TicketExpired, toWireRequest, type PveAct, type WriteResult } from '@steward/runbooks'
import { newSecretIn } from '../new-secrets.ts'
import type { OpenSecrets } from '../secrets.ts'
import { toUnreachableError, isOutcomeUnknown, wasNotSent, pveErrorMessage } from './errors.ts'
import { scriptText } from '../../../channel/guest-scripts.ts'

/**
 * Sends one write and returns its result. If it is not known whether the write was carried out, the result says so, and
 * the engine decides whether to send it again.
 */
export async function sendCall(
  api: PveApi,
  act: PveAct,
  secrets: OpenSecrets,
  onNewSecret?: (text: string) => void,
): Promise<WriteResult & { status: number | null }> {
  const { path, parameters } = toWireRequest(act, secrets.textOf)
  if (act.script) parameters['input-data'] = scriptText(act.script)
  const args = mapParameters<string, string | string[]>(
    { parameters, lists: act.lists },
    { value: String, list: (items) => items },
  )
  function passOnSecret(reply: unknown) {
    const secret = newSecretIn(path, parameters, reply)
    if (secret !== null) onNewSecret?.(secret)
  }
  try {
    const { data } = await api.callRaw({ method: act.method, path, args })
    passOnSecret(data)
    return typeof data === 'string' && data.startsWith('UPID:')
      ? { kind: 'task', upid: data, status: 200 }
      : { kind: 'done', status: 200 }
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    if (error.kind === 'unauthorized') throw new TicketExpired(error.reason)
    if (wasNotSent(error)) throw toUnreachableError(error)
    if (isOutcomeUnknown(error)) passOnSecret(null)
    return {
      kind: isOutcomeUnknown(error) ? 'doubt' : 'refused',
      words: secrets.hide(pveErrorMessage(error)),
      status: error.status,
    }
  }
}
