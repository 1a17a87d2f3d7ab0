import { z } from 'zod'
import { backupPath, openApiPath } from '../about.ts'
import { boardSummaryPath } from '../boards.ts'
import { rootFilePath, rootFiles, rootFileTypes } from '../certificate.ts'
import { pveNotificationsPath } from '../notifications.ts'
import { passThrough } from '../pass-through.ts'
import { isRouteName, openIdReturnPath, routes, type RouteName } from '../routes.ts'
import { embedParams } from './boards.ts'
import { contract, routeAreas, type RouteArea } from './contract.ts'
import { cluster, emptyResponse, type RouteSchema } from './fields.ts'

/** A route with everything that is known about it. A `*` at the end of `path` is the parameter `path`. */
export type Endpoint = RouteSchema & {
  name: string
  area: RouteArea
  method: (typeof routes)[RouteName]['method']
  path: string
}

const text = () => z.string()

function describeForwardedPaths(): string {
  const paths = Object.values(passThrough).map(
    (call) => `- \`${call.path.slice(1)}\`${'query' in call ? ` (${call.query.join(', ')})` : ''}`,
  )
  const rules =
    'One of these paths of PVE’s API, with the query parameters in brackets. `{kind}` is `qemu` or `lxc`. Do not escape the slashes.'
  return [rules, '', ...paths].join('\n')
}

/** Downloads, streams and callbacks. They are not in `routes`, because the web app's typed client does not call them. */
const otherEndpoints = (): Endpoint[] => [
  {
    name: 'readMetrics',
    area: 'clusters',
    method: 'GET',
    path: '/api/clusters/:cluster/metrics',
    summary: 'Read metrics in the text format of Prometheus',
    access: 'token',
    params: cluster,
    mediaType: 'text/plain',
    response: text,
  },
  {
    name: 'readFromPve',
    area: 'clusters',
    method: 'GET',
    path: '/api/clusters/:cluster/pve/*',
    summary: 'Forward an allow-listed read to PVE with the user’s own ticket or token',
    access: 'token',
    params: cluster.extend({ path: z.string().describe(describeForwardedPaths()) }),
    response: (r) => r.PassThroughEnvelope,
  },
  {
    name: 'connectConsole',
    area: 'channel',
    method: 'GET',
    path: '/api/clusters/:cluster/consoles/:console',
    summary: 'Connect to an opened console by WebSocket',
    access: 'session',
    params: cluster.extend({ console: z.string().describe('The ID that `openConsole` returned.') }),
    statuses: [101],
    response: text,
  },
  {
    name: 'downloadInstallScript',
    area: 'channel',
    method: 'GET',
    path: '/api/ssh-access.sh',
    summary: 'Download the script that sets up SSH access on a node',
    access: 'public',
    mediaType: 'text/plain',
    response: text,
  },
  {
    name: 'receivePveNotification',
    area: 'notifications',
    method: 'POST',
    path: pveNotificationsPath(':cluster'),
    summary: 'Receive a notification from PVE',
    access: 'webhook',
    params: cluster,
    rawBody: 'application/json',
    response: emptyResponse,
  },
  {
    name: 'readBoardSummary',
    area: 'boards',
    method: 'GET',
    path: boardSummaryPath(':embed'),
    summary: 'Count the working tiles of an embedded board',
    access: 'embed',
    params: embedParams,
    response: (r) => r.BoardSummary,
  },
  {
    name: 'returnFromOpenId',
    area: 'session',
    method: 'GET',
    path: openIdReturnPath,
    summary: 'Redirect from an OpenID provider to the sign-in page',
    access: 'public',
    statuses: [302],
    response: text,
  },
  {
    name: 'downloadBackup',
    area: 'server',
    method: 'GET',
    path: backupPath(':id'),
    summary: 'Download a backup of Steward’s data, once',
    access: 'admin',
    params: z.object({ id: z.string().describe('The ID that `makeBackup` returned.') }),
    mediaType: 'application/octet-stream',
    response: text,
  },
  ...rootFiles.map((kind): Endpoint => ({
    name: `downloadRoot${kind.charAt(0).toUpperCase()}${kind.slice(1)}`,
    area: 'server',
    method: 'GET',
    path: rootFilePath(kind),
    summary: `Download Steward’s root certificate as a .${kind} file`,
    access: 'public',
    mediaType: rootFileTypes[kind],
    response: text,
  })),
  {
    name: 'readOpenApi',
    area: 'server',
    method: 'GET',
    path: openApiPath,
    summary: 'Read the OpenAPI document',
    access: 'public',
    response: () => z.record(z.string(), z.unknown()),
  },
  {
    name: 'checkHealth',
    area: 'server',
    method: 'GET',
    path: '/healthz',
    summary: 'Check that the server responds',
    access: 'public',
    response: emptyResponse,
  },
  {
    name: 'checkReadiness',
    area: 'server',
    method: 'GET',
    path: '/readyz',
    summary: 'Check that the server has cluster data and can store its own',
    access: 'public',
    statuses: [200, 503],
    response: () => z.object({ ready: z.boolean(), reason: z.string().exactOptional() }),
  },
]

const isArea = (name: string): name is RouteArea => Object.hasOwn(routeAreas, name)
export const areaNames = Object.keys(routeAreas).filter(isArea)

/** Lists every endpoint of the server, sorted by area. */
export function listEndpoints(): Endpoint[] {
  const others = otherEndpoints()
  return areaNames.flatMap((area) => [
    ...Object.keys(routeAreas[area])
      .filter(isRouteName)
      .map((name): Endpoint => ({ name, area, ...routes[name], ...contract[name] })),
    ...others.filter((endpoint) => endpoint.area === area),
  ])
}
