import { z } from 'zod'
import { guestOf, nodeOf, type WorldEvent } from '../control/event-target.ts'
import { jsonFieldsOf, stringField } from '../control/input.ts'
import { logLines } from '../journal/events.ts'
import { UsageError } from '../usage-error.ts'
import { addGuest } from '../world/build.ts'
import { NodeFaults } from '../world/description-node.ts'
import { Guest } from '../world/description.ts'
import { liveInterfaces } from '../world/interfaces.ts'
import { installPackage } from '../world/packages.ts'
import { GuestFaults } from './description.ts'
import { startEpisodes } from './episodes.ts'

function parse<Value>(schema: z.ZodType<Value>, given: unknown): Value {
  const result = schema.safeParse(given)
  if (!result.success) throw new UsageError(z.prettifyError(result.error))
  return result.data
}

export const symptomEvents: Readonly<Record<string, WorldEvent>> = {
  'guest-add': (world, body) => addGuest(world, parse(Guest, body.guest)),
  'guest-faults-set': (world, body) => {
    const guest = guestOf(world, body)
    guest.faults = parse(GuestFaults, body.faults ?? {})
    startEpisodes(world, guest)
  },
  'node-faults-set': (world, body) => {
    nodeOf(world, body).faults = parse(NodeFaults, body.faults ?? {})
  },
  'guest-card-set': (world, body) => {
    const { config } = guestOf(world, body)
    const options = jsonFieldsOf(body.options)
    const kept = String(config.net0)
      .split(',')
      .filter((part) => !Object.hasOwn(options, part.split('=')[0] ?? ''))
    const added = Object.keys(options).filter((name) => options[name] !== null)
    config.net0 = [...kept, ...added.map((name) => `${name}=${stringField(options, name)}`)].join(',')
    world.touch()
  },
  'bridge-add': (world, body) => {
    const node = nodeOf(world, body)
    const { bridge, cidr } = parse(z.object({ bridge: z.string(), cidr: z.cidrv4() }), body)
    node.network = [...liveInterfaces(node), { iface: bridge, type: 'bridge', method: 'static', autostart: 1, cidr }]
  },
  'bridge-vlans-set': (world, body) => {
    const node = nodeOf(world, body)
    const vlans = { bridge_vlan_aware: 1, bridge_vids: stringField(body, 'vids') ?? '2-4094' }
    node.network = liveInterfaces(node).map((row) => (row.iface === body.bridge ? { ...row, ...vlans } : row))
  },
  'qemu-update': (world, body) =>
    installPackage(world, nodeOf(world, body), 'pve-qemu-kvm', parse(z.string(), body.version)),
  'cable-unplug': (world, body) => {
    const node = nodeOf(world, body)
    const port = stringField(body, 'port') ?? ''
    if (body.on === false) node.noCarrier.delete(port)
    else node.noCarrier.add(port)
    const state = body.on === false ? 'Up 1000 Mbps Full Duplex' : 'Down'
    logLines(node, world.seconds(), [`kernel: e1000e 0000:00:1f.6 ${port}: NIC Link is ${state}`])
  },
}
