import { Agent, request } from 'node:https'
import { tokenOwnerOf, tokenIdOf } from '../../access/store.ts'
import { makeCsrfToken, makeTicket } from '../../access/tickets.ts'
import type { JsonFields } from '../../control/input.ts'
import { nodeClockSeconds } from '../../protocol/authenticate.ts'
import type { Simulator } from '../../simulator.ts'
import type { Reply } from './compare.ts'

export interface ReplayRequest {
  readonly node: string
  readonly method: string
  readonly path: string
  readonly params: JsonFields
  /**
   * The caller, in the format of `auth` in the recordings: `root@pam (ticket)`, `root@pam!full (API token) via pve2` or
   * `anonymous`.
   */
  readonly as: string
  /** `csrf` omits the CSRF token, and `good csrf` sends a wrong one. */
  readonly without?: string | undefined
  readonly again?: boolean
}

const json = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Sends requests to a simulator as the recorded clients did to PVE. */
export class ReplayClient {
  readonly #simulator: Simulator
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 40, rejectUnauthorized: false })

  constructor(simulator: Simulator) {
    this.#simulator = simulator
  }

  close(): void {
    this.#agent.destroy()
  }

  ask(requested: ReplayRequest): Promise<Reply> {
    const { method } = requested
    const text = encoded(requested.params)
    const inBody = method !== 'GET' && method !== 'DELETE'
    const path = `/api2/json${requested.path}${!inBody && text !== '' ? `?${text}` : ''}`
    const headers: Record<string, string> = this.#credentials(requested)
    if (inBody && text !== '') {
      headers['Content-Type'] = 'application/x-www-form-urlencoded'
      headers['Content-Length'] = String(Buffer.byteLength(text))
    }
    const port = this.#simulator.ready().nodes.find((node) => node.name === requested.node)?.port
    return new Promise((resolve, reject) => {
      const outgoing = request({ host: '127.0.0.1', port, method, path, headers, agent: this.#agent }, (response) => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('end', () => {
          const { statusCode: status, statusMessage: reason = '' } = response
          resolve({ status, reason, headers: response.headers, body: json(Buffer.concat(chunks).toString('utf8')) })
        })
      })
      // A daemon restart may have closed a keep-alive connection, so the request is retried once.
      outgoing.on('error', (error) => {
        if (outgoing.reusedSocket && !requested.again) this.ask({ ...requested, again: true }).then(resolve, reject)
        else reject(error)
      })
      outgoing.end(inBody ? text : undefined)
    })
  }

  #credentials(requested: ReplayRequest): Record<string, string> {
    const { world } = this.#simulator
    const who = requested.as.replace(/ \(.*$/, '')
    const node = world.nodes.get(requested.node)
    if (requested.as.startsWith('anonymous') || !node) return {}
    if (who === 'bad ticket') return { Cookie: 'PVEAuthCookie=PVE%3Aroot%40pam%3A65000000%3A%3Anothing' }
    if (who === 'garbage') return { Authorization: 'PVEAPIToken=garbage' }
    if (who.includes('!')) {
      const token = world.access.users.get(tokenOwnerOf(who))?.tokens.get(tokenIdOf(who) ?? '')
      const value = requested.without === 'value' ? undefined : token?.value
      return { Authorization: `PVEAPIToken=${who}=${value ?? '00000000-0000-0000-0000-000000000000'}` }
    }
    const now = nodeClockSeconds(world, node)
    const csrf = requested.without === 'good csrf' ? 'wrong' : makeCsrfToken(who, now, node.keys)
    return {
      Cookie: `PVEAuthCookie=${encodeURIComponent(makeTicket(who, now, node.keys))}`,
      ...(requested.without === 'csrf' ? {} : { CSRFPreventionToken: csrf }),
    }
  }
}

function encoded(params: JsonFields): string {
  const pairs = Object.entries(params).flatMap(([key, value]): [string, string][] =>
    (Array.isArray(value) ? value : [value]).map((item) => [key, String(item)]),
  )
  return new URLSearchParams(pairs).toString()
}
