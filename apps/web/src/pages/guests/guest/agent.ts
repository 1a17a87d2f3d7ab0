import type { AgentInterfaces, GuestInterface } from '@steward/pve-format'
import type { ApiError } from '../../../api/index.ts'

export type AgentRefusal = 'notConfigured' | 'notRunning' | 'guestOff' | 'timeout' | 'blocked'

// The agent errors of qemu-server (PVE/QemuServer/Agent.pm). "VM 100 is not running" must not be mistaken for the agent
// not running.
const refusals: readonly [RegExp, AgentRefusal][] = [
  [/No QEMU guest agent configured/i, 'notConfigured'],
  [/guest agent is not running/i, 'notRunning'],
  [/unable to open monitor socket/i, 'notRunning'],
  [/got timeout/i, 'timeout'],
  [/(?:VM|CT) \d+ (?:is )?not running/i, 'guestOff'],
]

/** The reason why the guest did not report its addresses; null for other errors. */
export function agentRefusalOf(error: ApiError): AgentRefusal | null {
  if (error.code === 'pve-timeout') return 'timeout'
  const said = error.body?.pve?.message ?? error.message
  return refusals.find(([pveMessage]) => pveMessage.test(said))?.[1] ?? null
}

export type ReportedInterface = { name: string; mac: string | null; addresses: string[] }

/** Parses the interfaces that a guest reports. An agent's own error arrives as a successful reply. */
export function parseReportedInterfaces(
  reply: AgentInterfaces | readonly GuestInterface[],
): ReportedInterface[] | 'blocked' {
  const list = 'result' in reply ? reply.result : reply
  if ('error' in list) return 'blocked'
  return list
    .filter(({ name }) => name !== 'lo')
    .map((iface) => ({
      name: iface.name,
      mac: iface['hardware-address'] ?? iface.hwaddr ?? null,
      addresses: [
        ...(iface['ip-addresses'] ?? []).map((address) =>
          address.prefix === undefined ? address['ip-address'] : `${address['ip-address']}/${address.prefix}`,
        ),
        ...(iface['ip-addresses'] ? [] : [iface.inet, iface.inet6].filter((address) => address !== undefined)),
      ],
    }))
}
