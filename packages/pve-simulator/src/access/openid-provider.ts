import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'

export type OpenIdAccount = { sub: string; preferred_username: string; email: string }

/** The demo's OpenID users, who sign in by clicking their name. */
export const demoOpenIdAccounts: readonly OpenIdAccount[] = [
  { sub: '1001', preferred_username: 'lena', email: 'lena@home.example' },
  { sub: '1002', preferred_username: 'noah', email: 'noah@home.example' },
]

type Grant = { account: OpenIdAccount; client: string; redirect: string; nonce: string; challenge: string }

const escaped = (text: string) => text.replace(/[&<>"']/g, (mark) => `&#${mark.charCodeAt(0)};`)

/**
 * A minimal OpenID provider on loopback: discovery, keys, and the authorization code flow with PKCE (OpenID Connect
 * Core 1.0, RFC 7636). The user is chosen on its page, or by the `login` parameter.
 */
export class OpenIdProvider {
  readonly #server: Server
  readonly #keys = generateKeyPairSync('rsa', { modulusLength: 2048 })
  readonly #grants = new Map<string, Grant>()
  readonly #tokens = new Map<string, OpenIdAccount>()
  readonly #accounts: readonly OpenIdAccount[]
  /** Allowed redirect addresses; null allows any. */
  redirects: readonly string[] | null

  constructor(accounts = demoOpenIdAccounts, redirects: readonly string[] | null = null) {
    this.#accounts = accounts
    this.redirects = redirects
    this.#server = createServer((request, response) => {
      this.#answer(request, response).catch(() => response.writeHead(500).end())
    })
  }

  get issuer(): string {
    const address = this.#server.address()
    return `http://127.0.0.1:${typeof address === 'object' && address ? address.port : 0}`
  }

  async open(): Promise<this> {
    await new Promise<void>((done) => this.#server.listen(0, '127.0.0.1', done))
    this.#server.unref()
    return this
  }

  close(): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { issuer } = this
    const { pathname, searchParams } = new URL(request.url ?? '/', issuer)
    const json = (body: object, status = 200) =>
      void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    if (pathname === '/.well-known/openid-configuration')
      return json({
        issuer,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        userinfo_endpoint: `${issuer}/userinfo`,
        jwks_uri: `${issuer}/keys`,
        response_types_supported: ['code'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: ['RS256'],
      })
    if (pathname === '/keys')
      return json({ keys: [{ ...this.#keys.publicKey.export({ format: 'jwk' }), kid: '1', use: 'sig', alg: 'RS256' }] })
    if (pathname === '/authorize') return this.#authorize(searchParams, response)
    if (pathname === '/token') {
      const token = this.#exchange(new URLSearchParams(await textOf(request)))
      return token ? json(token) : json({ error: 'invalid_grant' }, 400)
    }
    const account = this.#tokens.get(request.headers.authorization?.replace('Bearer ', '') ?? '')
    return pathname === '/userinfo' && account ? json(account) : json({ error: 'invalid_token' }, 401)
  }

  #authorize(params: URLSearchParams, response: ServerResponse): void {
    const page = (status: number, body: string) =>
      void response
        .writeHead(status, { 'content-type': 'text/html; charset=utf-8' })
        .end(`<!doctype html><meta name="viewport" content="width=device-width"><title>OpenID</title>${body}`)
    const redirect = params.get('redirect_uri') ?? ''
    if (!URL.canParse(redirect) || (this.redirects && !this.redirects.includes(redirect)))
      return page(400, `<h1>Invalid redirect_uri</h1><p>${escaped(redirect)}</p>`)
    const leadBack = (answer: Record<string, string>) => {
      const target = new URL(redirect)
      for (const [name, value] of Object.entries({ ...answer, state: params.get('state') ?? '' }))
        target.searchParams.set(name, value)
      response.writeHead(302, { location: target.href }).end()
    }
    const login = params.get('login')
    if (login === '') return leadBack({ error: 'access_denied', error_description: 'The user has denied access' })
    const account = this.#accounts.find((candidate) => candidate.preferred_username === login)
    if (!account) {
      const link = (name: string, label: string) => {
        const query = new URLSearchParams([...params, ['login', name]])
        return `<p><a href="?${escaped(query.toString())}">${escaped(label)}</a></p>`
      }
      const people = this.#accounts.map((candidate) => link(candidate.preferred_username, candidate.preferred_username))
      return page(200, `<h1>Simulated OpenID provider</h1>${people.join('')}${link('', 'Cancel')}`)
    }
    const code = randomBytes(18).toString('base64url')
    this.#grants.set(code, {
      account,
      redirect,
      client: params.get('client_id') ?? '',
      nonce: params.get('nonce') ?? '',
      challenge: params.get('code_challenge') ?? '',
    })
    leadBack({ code })
  }

  #exchange(params: URLSearchParams): object | null {
    const code = params.get('code') ?? ''
    const grant = this.#grants.get(code)
    this.#grants.delete(code)
    const challenge = createHash('sha256')
      .update(params.get('code_verifier') ?? '')
      .digest('base64url')
    if (!grant || grant.redirect !== params.get('redirect_uri') || grant.challenge !== challenge) return null
    const access = randomBytes(18).toString('base64url')
    this.#tokens.set(access, grant.account)
    const now = Math.floor(Date.now() / 1000)
    const { nonce, client: aud, account } = grant
    const claims = { iss: this.issuer, aud, nonce, iat: now, exp: now + 300, ...account }
    const part = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url')
    const text = `${part({ alg: 'RS256', kid: '1' })}.${part(claims)}`
    const signature = sign('sha256', Buffer.from(text), this.#keys.privateKey).toString('base64url')
    return { access_token: access, token_type: 'Bearer', expires_in: 300, id_token: `${text}.${signature}` }
  }
}

async function textOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(Buffer.from(chunk))
  return Buffer.concat(chunks).toString()
}
