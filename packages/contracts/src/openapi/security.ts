import { boardKeyHeader } from '../routes.ts'
import type { Endpoint, RouteAccess } from '../schemas/index.ts'
import type { ApiOperation, OpenApiDocument } from './types.ts'

export type CookieNames = { session: string; board: string }

export const securitySchemes = (cookies: CookieNames): OpenApiDocument['components']['securitySchemes'] => ({
  apiToken: {
    type: 'apiKey',
    in: 'header',
    name: 'Authorization',
    description: 'A PVE API token: `PVEAPIToken=USER@REALM!NAME=SECRET`. Its own permissions in PVE apply.',
  },
  session: { type: 'apiKey', in: 'cookie', name: cookies.session, description: 'The cookie that `signIn` sets.' },
  writeHeader: {
    type: 'apiKey',
    in: 'header',
    name: 'x-steward',
    description: 'Prevents cross-site request forgery. Send `1`, except with GET or with an API token.',
  },
  boardDevice: { type: 'apiKey', in: 'cookie', name: cookies.board, description: 'The cookie that `openBoard` sets.' },
  embedKey: { type: 'apiKey', in: 'header', name: boardKeyHeader, description: 'The key that `createEmbed` returns.' },
  webhookKey: {
    type: 'apiKey',
    in: 'header',
    name: 'x-steward',
    description: 'The key that Steward stores in the notification target that it creates in PVE.',
  },
})

/** For each kind of access, the schemes of which any one is enough. */
const byAccess: Readonly<Record<RouteAccess, { schemes: readonly string[]; description: string }>> = {
  public: { schemes: [], description: 'Needs no sign-in.' },
  session: { schemes: ['session'], description: 'Needs a session.' },
  token: { schemes: ['apiToken', 'session'], description: 'Needs a PVE API token or a session.' },
  admin: { schemes: ['session'], description: 'Needs the session of a user with Sys.Modify on `/`.' },
  board: { schemes: ['boardDevice'], description: 'Needs the cookie of a board device.' },
  embed: { schemes: ['embedKey'], description: 'Needs the key of an embedded board.' },
  webhook: { schemes: ['webhookKey'], description: 'Needs the key of the cluster’s notification target.' },
}

export function securityOf({ access, method }: Endpoint): Pick<ApiOperation, 'description' | 'security' | 'x-access'> {
  const { schemes, description } = byAccess[access]
  const header: Record<string, []> | null = method === 'GET' ? null : { writeHeader: [] }
  // Browsers never add a token or a webhook key by themselves, so those requests cannot be forged.
  const alternatives = schemes.map((scheme): Record<string, []> => ({
    [scheme]: [],
    ...(scheme !== 'apiToken' && scheme !== 'webhookKey' && header),
  }))
  return { description, 'x-access': access, security: schemes.length === 0 && header ? [header] : alternatives }
}
