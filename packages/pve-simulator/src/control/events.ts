import type { Simulator } from '../simulator.ts'
import { UsageError } from '../usage-error.ts'
import type { InvalidResponseKind } from './fault-injector.ts'
import { numberField, stringField, type JsonFields } from './input.ts'
import { upsEvents } from './ups-events.ts'
import { worldEvents } from './world-events.ts'

type Event = (simulator: Simulator, body: JsonFields) => unknown

const kinds: readonly InvalidResponseKind[] = ['half', 'huge', 'large', 'not-json', 'html', 'slow', 'reset']

/** Invalid replies and delays that a client must cope with, although PVE does not send them. */
const clientEvents: Readonly<Record<string, Event>> = {
  speed: ({ world }, body) => {
    world.scheduler.speed = numberField(body, 'factor') ?? 1
  },
  latency: ({ disturbances }, body) => {
    const ms = numberField(body, 'ms') ?? 0
    if (ms === 0) disturbances.latencies = []
    else disturbances.latencies.push({ ms, node: stringField(body, 'node'), path: stringField(body, 'path') })
  },
  'ssh-host-key-renew': (simulator, body) => simulator.renewSshKey(stringField(body, 'node') ?? ''),
  garbage: ({ disturbances }, body) => {
    const kind = kinds.find((candidate) => candidate === stringField(body, 'kind'))
    if (kind === undefined) disturbances.garbage = []
    else
      disturbances.garbage.push({
        kind,
        path: stringField(body, 'path') ?? '/',
        node: stringField(body, 'node'),
        megabytes: numberField(body, 'megabytes'),
      })
  },
}

export async function applyEvent(simulator: Simulator, body: JsonFields): Promise<object> {
  const type = stringField(body, 'type') ?? ''
  const ofClient = clientEvents[type] ?? upsEvents[type]
  const ofWorld = worldEvents[type]
  if (ofClient) await ofClient(simulator, body)
  else if (ofWorld) await ofWorld(simulator.world, body)
  else
    throw new UsageError(
      `There is no event "${type}". There are: ${[...Object.keys(worldEvents), ...Object.keys(clientEvents)].join(', ')}.`,
    )
  return { ok: true }
}
