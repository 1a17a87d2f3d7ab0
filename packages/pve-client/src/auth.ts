export type TicketAuth = { kind: 'ticket'; ticket: string; csrf: string }

/** The credentials of a request. A token has the form `user@realm!id=uuid`. */
export type PveAuth = { kind: 'none' } | { kind: 'token'; token: string } | TicketAuth

/**
 * Builds the authentication headers. A cookie and a token are never sent together, because PVE would ignore the token.
 *
 * @throws TypeError when the value would break out of its header.
 */
export function authHeaders(auth: PveAuth, method: string): Record<string, string> {
  switch (auth.kind) {
    case 'none':
      return {}
    case 'token':
      return { authorization: `PVEAPIToken=${headerSafe(auth.token)}` }
    case 'ticket': {
      const cookie = `PVEAuthCookie=${encodeURIComponent(auth.ticket)}`
      return method === 'GET' ? { cookie } : { cookie, csrfpreventiontoken: headerSafe(auth.csrf) }
    }
  }
}

/** The strings in these credentials that must be masked in errors. */
export function authSecrets(auth: PveAuth): string[] {
  switch (auth.kind) {
    case 'none':
      return []
    case 'token':
      return [auth.token, auth.token.slice(auth.token.indexOf('=') + 1)]
    case 'ticket':
      return [auth.ticket, encodeURIComponent(auth.ticket), auth.csrf]
  }
}

function headerSafe(value: string): string {
  if (!/^[\u0021-\u007e]+$/.test(value)) throw new TypeError('the credential contains characters that cannot be sent')
  return value
}
