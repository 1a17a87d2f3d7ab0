import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { worldSeenBy } from '../cluster/standalone.ts'
import { isSimulatedPveVersion } from '../options.ts'
import { listen } from '../protocol/ports.ts'
import { simulatedPrograms, type ProgramResult } from '../shell/programs.ts'
import type { Simulator } from '../simulator.ts'
import { runLine } from '../terminal/run-line.ts'
import { UsageError } from '../usage-error.ts'
import { serveProxyConnect, isProxyRequest, serveProxyRequest } from '../vendors/proxy.ts'
import { serveClockChannel } from './clock-channel.ts'
import { publishImage, setDocker } from './docker.ts'
import { dumpWorld } from './dump.ts'
import { applyEvent } from './events.ts'
import { setGuestSystem } from './guest-system.ts'
import { jsonFieldsOf, arrayField, numberField, stringField, type JsonFields } from './input.ts'
import { patchWorld } from './patch.ts'
import { readTruth } from './truth.ts'
import { nutPortOf } from './ups-events.ts'

type Route = (simulator: Simulator, body: JsonFields) => unknown

const routes: Readonly<Record<string, Route>> = {
  'GET /state': (simulator) => ({
    ...simulator.ready(),
    now: simulator.world.now() / 1000,
    scenarios: simulator.scenarios,
  }),
  'POST /scenario': changeScenario,
  'POST /time/advance': async (simulator, body) => {
    await simulator.world.scheduler.advance(numberField(body, 'seconds') ?? 0)
    return { now: simulator.world.now() / 1000 }
  },
  'POST /time/stop': (simulator) => {
    simulator.world.scheduler.stop()
    return { ok: true }
  },
  'POST /event': (simulator, body) => applyEvent(simulator, body),
  'POST /guest-system': (simulator, body) => setGuestSystem(simulator.world, body),
  'POST /docker': (simulator, body) => setDocker(simulator.world, body),
  'POST /registry': (simulator, body) => publishImage(simulator.world, body),
  'POST /shell': runProgram,
  'GET /requests': (simulator) => simulator.log.report(),
  'POST /requests/reset': (simulator) => {
    simulator.log.reset()
    return { ok: true }
  },
  'GET /world': (simulator) => dumpWorld(simulator.world),
  'GET /truth': (simulator) => readTruth(simulator.world),
  'GET /ups': async (simulator) => ({ port: await nutPortOf(simulator) }),
  'POST /world': changeWorld,
  'POST /terminal': ({ world }, body) => {
    const node = world.node(stringField(body, 'node') ?? [...world.nodes.keys()][0] ?? '')
    return runLine({ world: worldSeenBy(world, node), node }, stringField(body, 'line') ?? '')
  },
}

/** Runs a program on behalf of a simulated node's shell. */
async function runProgram(simulator: Simulator, body: JsonFields): Promise<ProgramResult> {
  const node = simulator.world.nodes.get(stringField(body, 'node') ?? '')
  const program = simulatedPrograms[stringField(body, 'program') ?? '']
  if (!node || !program) throw new UsageError('There is no such node or program.')
  simulator.waitingPrograms += 1
  try {
    return await program(simulator.world, node, arrayField(body, 'words').map(String))
  } finally {
    simulator.waitingPrograms -= 1
  }
}

/** The same without JSON, for bash: each word ends with a zero byte, and the exit status is in a header. */
async function runProgramForBash(simulator: Simulator, text: string, response: ServerResponse): Promise<void> {
  const [node, program, ...words] = text.split('\0').slice(0, -1)
  const { status, output } = await runProgram(simulator, { node, program, words })
  response.writeHead(200, { 'Exit-Status': status }).end(output)
}

function changeScenario(simulator: Simulator, body: JsonFields): Promise<object> {
  const name = stringField(body, 'name') ?? simulator.world.scenario
  if (!simulator.scenarios.includes(name)) throw new UsageError(`There is no scenario "${name}".`)
  const pve = body.pve === null ? null : stringField(body, 'pve')
  return simulator.change(name, {
    quiet: body.quiet === true,
    heldAt: body.heldAt === null ? null : numberField(body, 'heldAt'),
    speed: numberField(body, 'speed'),
    pve: pve === null || (pve !== undefined && isSimulatedPveVersion(pve)) ? pve : undefined,
  })
}

/** `world` replaces the world; other fields are written into the current one. */
async function changeWorld(simulator: Simulator, body: JsonFields): Promise<object> {
  if (body.world !== undefined) {
    const { checkWorld } = await import('../world/world-file.ts')
    const description = checkWorld(body.world, 'This world', () => {})
    const pve = stringField(body, 'pve')
    const more = {
      speed: numberField(body, 'speed'),
      pve: pve !== undefined && isSimulatedPveVersion(pve) ? pve : undefined,
      quiet: body.quiet === true,
      description,
    }
    return simulator.change(stringField(body, 'name') ?? 'given', more)
  }
  patchWorld(simulator.world, body)
  return { ok: true }
}

async function serve(simulator: Simulator, request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (isProxyRequest(request)) return serveProxyRequest(simulator.world, request, response)
  const path = (request.url ?? '').split('?')[0] ?? ''
  const route = routes[`${request.method ?? ''} ${path}`]
  try {
    const chunks: Buffer[] = []
    for await (const chunk of request) if (Buffer.isBuffer(chunk)) chunks.push(chunk)
    const text = Buffer.concat(chunks).toString('utf8')
    if (request.method === 'POST' && path === '/shell/words') return await runProgramForBash(simulator, text, response)
    if (!route)
      return reply(response, 404, {
        error: `There is no ${request.method ?? ''} ${path}. There are: ${Object.keys(routes).join(', ')}.`,
      })
    const result = await route(simulator, jsonFieldsOf(text === '' ? {} : JSON.parse(text)))
    await simulator.settled()
    reply(response, 200, result)
  } catch (error) {
    reply(response, error instanceof UsageError || error instanceof SyntaxError ? 400 : 500, {
      error: error instanceof Error ? error.message : String(error),
    })
  }
}

function reply(response: ServerResponse, status: number, data: unknown): void {
  response.writeHead(status, { 'Content-Type': 'application/json' })
  response.end(JSON.stringify(data ?? null))
}

/**
 * Starts the control server. It uses plain HTTP on loopback only, because anyone who can reach it controls the world.
 */
export async function startControlServer(simulator: Simulator, port: number): Promise<void> {
  const server = createServer(
    { shouldUpgradeCallback: ({ url }) => url === '/clock' },
    (request, response) => void serve(simulator, request, response),
  )
  // Otherwise a busy client might send its next request into a connection that was just closed.
  server.keepAliveTimeout = 0
  server.on('upgrade', (_, socket) => void serveClockChannel(simulator, socket).catch((error) => socket.destroy(error)))
  server.on('connect', (request, socket) => serveProxyConnect(simulator.world, request, socket))
  try {
    simulator.control = `http://127.0.0.1:${await listen(server, port)}`
  } catch {
    throw new UsageError(`Port ${port} for control is taken. Choose another --control-port, or none for a free one.`)
  }
}
