import { request as httpRequest, type IncomingMessage } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { text as readBody } from 'node:stream/consumers'
import { errorCode } from '@steward/bff/file-errors'
import type { ErrorBody } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { CommandError, NoResponse } from './exit-status.ts'
import type { Translate } from './strings.ts'

/** Sends a GET, or with a body a POST. */
export type Client = <Reply>(path: string, body?: object) => Promise<Reply>
type Server = { url: string; roots: string[]; token: string | null; locale: Locale }
type Response = { status: number; text: string }

/** A plan for many guests reads each of them. */
const timeoutMs = { GET: 30_000, POST: 600_000 }

export const createClient =
  (server: Server, t: Translate): Client =>
  async (path, body) => {
    const { url } = server
    const { status, text } = await send(server, path, body).catch((error: unknown) => {
      throw connectionError(errorCode(error), url, t)
    })
    let reply
    try {
      reply = status === 204 ? {} : JSON.parse(text)
    } catch {
      // Such as the error page of a proxy.
    }
    if (status < 300 && reply !== undefined) return reply
    if (typeof reply?.requestId === 'string') throw refusalError(status, reply, t)
    if (status >= 500) throw new NoResponse('noAccess', t('unreachable', { url, reason: `HTTP ${status}` }))
    throw new CommandError('noAccess', t('not-steward', { url, status }))
  }

/** Unlike `fetch`, this takes root certificates. It follows no redirect, so the token goes nowhere else. */
async function send({ url, roots, token, locale }: Server, path: string, body?: object): Promise<Response> {
  const method = body ? 'POST' : 'GET'
  const headers = {
    'accept-language': locale,
    ...(token !== null && { authorization: `PVEAPIToken=${token}` }),
    ...(body && { 'content-type': 'application/json' }),
  }
  const options = { method, headers, ca: roots, signal: AbortSignal.timeout(timeoutMs[method]) }
  const request = url.startsWith('https:') ? httpsRequest : httpRequest
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(`${url}${path}`, options, resolve).on('error', reject).end(JSON.stringify(body))
  })
  return { status: response.statusCode ?? 0, text: await readBody(response) }
}

function connectionError(reason: string, url: string, t: Translate): CommandError {
  if (reason === 'ERR_TLS_CERT_ALTNAME_INVALID') return new CommandError('noAccess', t('wrong-name', { url }))
  if (/CERT|SIGNATURE/.test(reason)) return new CommandError('noAccess', t('untrusted', { url, reason }))
  return new NoResponse('noAccess', t('unreachable', { url, reason: reason === 'ABORT_ERR' ? 'ETIMEDOUT' : reason }))
}

export function refusalError(
  status: number,
  { message, text = message, fields = {}, says }: ErrorBody,
  t: Translate,
): CommandError {
  const details = Object.entries(fields).map(([name, problem]) => `${name}: ${says?.[name]?.text ?? problem}`)
  // The text may be that of the first field.
  const lines = details.includes(text) ? details : [text, ...details.map((line) => `  ${line}`)]
  if (status === 401) return new CommandError('noAccess', ...lines, t('token-refused'))
  if (status === 429 || status >= 500) return new NoResponse('noAccess', ...lines)
  return new CommandError(status === 403 || status === 409 ? 'blocked' : 'badInput', ...lines)
}
