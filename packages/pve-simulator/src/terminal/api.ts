import { type JsonFields, jsonFieldsOf } from '../control/input.ts'
import { handlers } from '../handlers/all.ts'
import { checkParams, type Params } from '../protocol/check-params.ts'
import { ApiCall } from '../protocol/context.ts'
import { ApiError } from '../protocol/errors.ts'
import { forwardToNode } from '../protocol/forwarding.ts'
import { findRoute } from '../protocol/route.ts'
import { SerializedJson } from '../protocol/serialised.ts'
import { simulatedPrograms } from '../shell/programs.ts'
import { cellText, type Program, type Session, table, toText } from './program.ts'

/** Calls a handler of the API as root, as PVE's own tools do. `~` in the path is the session's node. */
export async function callApi({ world, node }: Session, call: string, given: Params = {}): Promise<unknown> {
  const [method = '', path = ''] = call.replace(' ~', ` /nodes/${node.name}`).split(' ')
  const route = findRoute(method, path)
  const handler = route && handlers[route.key]
  if (!route || !handler) throw new Error(`${method} ${path} is not simulated`)
  const target = route.row.proxied ? await forwardToNode(world, node, route.pathParams.node ?? '') : node
  const inPath = Object.entries(route.pathParams).map(([name, value]) => [name, decodeURIComponent(value)])
  try {
    const params = checkParams(route.row, { ...given, ...Object.fromEntries(inPath) })
    const data = await handler(new ApiCall({ world, node: target, authid: 'root@pam', params }))
    return data instanceof SerializedJson ? JSON.parse(data.text) : data
  } catch (error) {
    if (!(error instanceof ApiError) || !error.errors) throw error
    throw new Error(`${error.message}\n${format(error.errors)}`, { cause: error })
  }
}

export async function readRows(session: Session, path: string, params: Params = {}): Promise<JsonFields[]> {
  const data = await callApi(session, `GET ${path}`, params)
  return Array.isArray(data) ? data.map(jsonFieldsOf) : []
}

function format(data: unknown, columns?: readonly string[]): string {
  if (data === null || data === undefined) return ''
  if (typeof data !== 'object') return `${cellText(data)}\n`
  if (!Array.isArray(data)) return toText(Object.entries(data).map(([key, value]) => `${key}: ${cellText(value)}`))
  const rows = data.map(jsonFieldsOf)
  const keys = columns ?? Object.keys(rows[0] ?? {}).slice(0, 6)
  return table([keys.map((key) => key.toUpperCase()), ...rows.map((row) => keys.map((key) => row[key]))])
}

/** Prints a list of the API, whatever the options. */
export const listing =
  (path: string, columns: string): Program =>
  async (_, session) =>
    format(await readRows(session, path), columns.split(' '))

/** A tool that sends one call. Its operands fill the path's `*` and then the parameters in `names`. */
export const tool =
  (call: string, names: readonly string[] = [], fixed: Params = {}): Program =>
  async (args, session) => {
    const { operands, options } = parseOptions(args)
    const next = () => {
      const operand = operands.shift()
      if (operand === undefined) throw new Error('not enough arguments')
      return operand
    }
    const filled = call.replaceAll('*', () => encodeURIComponent(next()))
    const named = Object.fromEntries(names.map((name) => [name, next()]))
    const data = await callApi(session, filled, { ...fixed, ...named, ...options })
    return typeof data === 'string' && data.startsWith('UPID:') ? awaitTask(session, data) : format(data)
  }

function parseOptions(args: readonly string[]): { operands: string[]; options: Params } {
  const operands: string[] = []
  const options = new Map<string, string | string[]>()
  const rest = [...args]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!word.startsWith('--')) {
      operands.push(word)
      continue
    }
    const value = (rest[0]?.startsWith('--') ? undefined : rest.shift()) ?? '1'
    const before = options.get(word.slice(2))
    options.set(word.slice(2), before === undefined ? value : [before, value].flat())
  }
  return { operands, options: Object.fromEntries(options) }
}

async function awaitTask(session: Session, upid: string): Promise<string> {
  const path = `/nodes/${upid.split(':')[1]}/tasks/${encodeURIComponent(upid)}`
  while (jsonFieldsOf(await callApi(session, `GET ${path}/status`)).status === 'running')
    await session.world.scheduler.sleep(1)
  const log = (await readRows(session, `${path}/log`, { limit: 500 })).map(({ t }) => cellText(t))
  const failure = /^TASK ERROR: (.*)/.exec(log.at(-1) ?? '')?.[1]
  if (failure !== undefined) throw new Error(failure)
  return toText(log.slice(0, -1))
}

/** Commands that SSH access also runs, with the same simulation. */
export const asOverSsh = (...commands: string[]): Record<string, Program> =>
  Object.fromEntries(
    commands.map((command): [string, Program] => {
      const [name = '', ...first] = command.split(' ')
      return [command, (args, { world, node }) => simulatedPrograms[name]?.(world, node, [...first, ...args]) ?? '']
    }),
  )
