import { requireListDigest, sha1OfJson } from '../guests/digest.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError, noQuorumError } from '../protocol/errors.ts'
import type { HaService } from '../world/world.ts'
import { usesHaGroups } from '../cluster/ha-placement.ts'

type Row = Record<string, unknown>

/** Normalizes an HA resource ID: `100` means the same as `vm:100`. */
function sidOf(call: ApiCall): string {
  const given = call.needed('sid')
  if (!/^\d+$/.test(given)) return given
  return `${call.world.guests.get(Number(given))?.type === 'lxc' ? 'ct' : 'vm'}:${given}`
}

const digestOf = ({ world }: ApiCall): string => sha1OfJson([...world.services.values()].map(settingsOf))

const row = (call: ApiCall, service: HaService): Row => ({ ...settingsOf(service), digest: digestOf(call) })

const settingsOf = (service: HaService): Row => ({
  sid: service.sid,
  type: service.sid.split(':')[0],
  state: service.request,
  ...(service.group === undefined ? {} : { group: service.group }),
  ...(service.failback === undefined ? {} : { failback: service.failback }),
  ...(service.comment === undefined ? {} : { comment: service.comment }),
  ...(service.maxRestart === undefined ? {} : { max_restart: service.maxRestart }),
  ...(service.maxRelocate === undefined ? {} : { max_relocate: service.maxRelocate }),
})

function serviceOf(call: ApiCall): HaService {
  const service = call.world.services.get(sidOf(call))
  if (!service || service.deleted) throw serverError(`no such resource '${sidOf(call)}'`)
  return service
}

function needWritable(call: ApiCall): void {
  if (!call.world.isWritable(call.node)) throw noQuorumError()
}

function placementOf(call: ApiCall): Pick<HaService, 'group' | 'failback'> {
  const group = call.text('group')
  if (group !== undefined && !usesHaGroups(call.world))
    throw serverError("invalid parameter 'group': ha groups have been migrated to rules")
  return { ...(group && { group }), ...('failback' in call.params && { failback: Number(call.flag('failback')) }) }
}

function add(call: ApiCall): null {
  const { world } = call
  const sid = sidOf(call)
  const vmid = Number(sid.split(':')[1])
  const guest = world.guests.get(vmid)
  if (!guest) throw serverError(`resource '${sid}' does not exist in cluster`)
  if (world.services.get(sid)?.deleted === false)
    throw serverError(`create resource failed: resource ID '${sid}' already defined`)
  needWritable(call)
  world.services.set(sid, {
    sid,
    vmid,
    request: stateOf(call, 'started'),
    crm: 'queued',
    node: guest.node,
    comment: call.text('comment'),
    maxRestart: call.number('max_restart'),
    maxRelocate: call.number('max_relocate'),
    ...placementOf(call),
    since: world.now(),
    timeout: undefined,
    target: undefined,
    work: undefined,
    failures: 0,
    running: false,
    deleted: false,
  })
  world.touch()
  return null
}

const stateOf = (call: ApiCall, otherwise: string): string => {
  const state = call.text('state') ?? otherwise
  return state === 'enabled' ? 'started' : state
}

function update(call: ApiCall): null {
  const service = serviceOf(call)
  requireListDigest(call, digestOf(call))
  if (service.crm === 'error' && call.text('state') !== 'disabled')
    throw serverError(`service '${service.sid}' in error state, must be disabled and fixed first`)
  needWritable(call)
  Object.assign(service, placementOf(call))
  service.request = stateOf(call, service.request)
  service.comment = call.text('comment') ?? service.comment
  service.maxRestart = call.number('max_restart') ?? service.maxRestart
  service.maxRelocate = call.number('max_relocate') ?? service.maxRelocate
  for (const key of call.list('delete')) {
    if (key === 'group' || key === 'failback') delete service[key]
    if (key === 'comment') service.comment = undefined
    if (key === 'max_restart') service.maxRestart = undefined
    if (key === 'max_relocate') service.maxRelocate = undefined
  }
  if (service.request !== 'started') service.failures = 0
  call.world.touch()
  return null
}

function remove(call: ApiCall): null {
  const service = serviceOf(call)
  needWritable(call)
  service.deleted = true
  if (call.params['purge'] === undefined || call.flag('purge')) removeFromHaRules(call.world, service.sid)
  call.world.touch()
  return null
}

/** Removes a resource from all HA rules, and deletes rules that become empty. */
export function removeFromHaRules(world: ApiCall['world'], sid: string): void {
  world.haRules = world.haRules.flatMap((rule) => {
    const others = String(rule['resources'])
      .split(',')
      .filter((name) => name !== sid)
    return others.length === 0 ? [] : [{ ...rule, resources: others.join(',') }]
  })
}

/** PVE accepts the request at once, even for an offline node. */
function move(call: ApiCall): Row {
  const service = serviceOf(call)
  const node = call.needed('node')
  call.world.node(node)
  if (service.crm === 'error')
    throw serverError(`service '${service.sid}' in error state, must be disabled and fixed first`)
  service.target = node
  return { sid: service.sid, 'requested-node': node }
}

function disarm(call: ApiCall): null {
  const { world } = call
  needWritable(call)
  world.scheduler.after(2, () => {
    world.haDisarmMode = call.needed('resource-mode')
    world.haArmed = 'disarming'
    // Services in error cannot be frozen, and the manager drops them until HA is armed again.
    if (!world.haIgnoresAll())
      for (const service of world.services.values()) if (service.crm !== 'error') service.crm = 'freeze'
    world.touch()
  })
  world.scheduler.after(13, () => {
    if (world.haArmed === 'disarming') world.haArmed = 'disarmed'
  })
  return null
}

function arm(call: ApiCall): null {
  const { world } = call
  needWritable(call)
  world.scheduler.after(9, () => {
    world.haArmed = 'armed'
  })
  return null
}

export const haResourceHandlers: Handlers = {
  'GET /cluster/ha/resources': (call) =>
    [...call.world.services.values()].filter((service) => !service.deleted).map((service) => row(call, service)),
  'POST /cluster/ha/resources': add,
  'GET /cluster/ha/resources/{sid}': (call) => row(call, serviceOf(call)),
  'PUT /cluster/ha/resources/{sid}': update,
  'DELETE /cluster/ha/resources/{sid}': remove,
  'POST /cluster/ha/resources/{sid}/migrate': move,
  'POST /cluster/ha/resources/{sid}/relocate': move,
  'POST /cluster/ha/status/disarm-ha': disarm,
  'POST /cluster/ha/status/arm-ha': arm,
}
