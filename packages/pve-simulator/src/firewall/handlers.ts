// pve-firewall: src/PVE/API2/Firewall. Only the settings are simulated: no packet is filtered.
import type { ApiCall, Handler, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { applyParameters, digestOf, fileOf, requireDigest } from './calls.ts'
import type { FirewallEntry } from './file.ts'
import { macroNames } from './macros.ts'
import { containerHandlers, nameHandlers } from './names.ts'
import { ruleHandlers } from './rules.ts'

const nowSec = ({ world }: ApiCall): number => Math.floor(world.now() / 1000)

/** `enable=2` stores the time, which reads as 0 after a minute. */
function optionsOf(call: ApiCall): FirewallEntry {
  const { options } = fileOf(call)
  return Number(options.enable) > 1 && nowSec(call) - Number(options.enable) > 60 ? { ...options, enable: 0 } : options
}

const commonHandlers = (base: string): Handlers => ({
  ...ruleHandlers(`${base}/rules`),
  [`GET ${base}/options`]: (call) => ({ ...optionsOf(call), digest: digestOf([optionsOf(call)]) }),
  [`PUT ${base}/options`](call) {
    requireDigest(call, [optionsOf(call)])
    fileOf(call).options = {
      ...applyParameters(call, optionsOf(call)),
      ...((call.number('enable') ?? 0) > 1 && { enable: nowSec(call) }),
    }
  },
})

function log(call: ApiCall): { n: number; t: string }[] {
  const ofGuests = call.vmid
    ? []
    : call.world.guestsOn(call.node.name).flatMap(({ vmid }) => call.world.firewalls.get(`guest/${vmid}`)?.log ?? [])
  const lines = [...fileOf(call).log, ...ofGuests]
  const rows = (lines.length > 0 ? lines : ['no content']).map((t, at) => ({ n: at + 1, t }))
  const start = call.number('start') ?? 0
  call.beside.total = rows.length
  return rows.slice(start, start + (call.number('limit') ?? 50))
}

const asWrite =
  (handler: Handler): Handler =>
  async (call) => {
    if (!call.world.isWritable(call.node)) {
      await call.world.scheduler.sleep(10)
      throw serverError("cfs-lock 'firewall-cluster' error: no quorum!")
    }
    handler(call)
    return null
  }

const guests = ['qemu', 'lxc'].map((kind) => `/nodes/{node}/${kind}/{vmid}/firewall`)
const all: Handlers[] = [
  ...['/cluster/firewall', '/nodes/{node}/firewall', ...guests].map(commonHandlers),
  ...['/cluster/firewall', ...guests].map(nameHandlers),
  ...['/nodes/{node}/firewall', ...guests].map((base) => ({ [`GET ${base}/log`]: log })),
  { 'GET /cluster/firewall/macros': () => macroNames.map((macro) => ({ macro, descr: macro })) },
  containerHandlers('/cluster/firewall', 'groups'),
  ruleHandlers('/cluster/firewall/groups/{group}'),
]

export const firewallHandlers: Handlers = Object.fromEntries(
  all
    .flatMap((some) => Object.entries(some))
    .map(([call, handler]) => [call, call.startsWith('GET ') ? handler : asWrite(handler)]),
)
