import { type ConfigValues, normalizeAddress, parseNetworks, parseProperty, withOption } from '@steward/pve-format'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'

/** Keeps the prefix. The rest is not random, because a plan must be the same when it is made again. */
function derivedMac(mac: string, vmid: number): string {
  const size = 2 ** 24
  const rest = (Number.parseInt(mac.slice(9).replaceAll(':', ''), 16) + 1 + ((vmid * 40_503) % (size - 1))) % size
  return mac.slice(0, 8) + rest.toString(16).toUpperCase().padStart(6, '0').replaceAll(/../g, ':$&')
}

/** The guest's network cards that have a MAC address of the other guest, each with a new one. */
export function withOwnMacs(config: ConfigValues, other: ConfigValues, vmid: number): Record<string, string> {
  const taken = new Set(parseNetworks(other).map(({ mac }) => mac))
  return Object.fromEntries(
    parseNetworks(config).flatMap(({ key, mac }) =>
      mac !== null && taken.has(mac)
        ? [[key, (config[key] ?? '').replace(/(?<==)(?:[\da-f]{2}:){5}[\da-f]{2}(?=,|$)/i, derivedMac(mac, vmid))]]
        : [],
    ),
  )
}

/** The lines that set this static address, changed to get one automatically. */
export function withoutAddress(config: ConfigValues, address: string): Record<string, string> {
  const [ip, gateway, automatic] = address.includes(':') ? ['ip6', 'gw6', 'auto'] : ['ip', 'gw', 'dhcp']
  return Object.fromEntries(
    Object.entries(config)
      .filter(
        ([key, line]) =>
          /^(?:net|ipconfig)\d+$/.test(key) &&
          normalizeAddress(parseProperty(line).options[ip]) === normalizeAddress(address),
      )
      .map(([key, line]) => [key, withOption(withOption(line, gateway, null), ip, automatic)]),
  )
}

async function readMachineId(guest: GuestNow, pve: PveReader): Promise<string | null> {
  if (!mayUseAgent(guest, pve) || !(await pve.guest.agentRuns(guest))) return null
  const text = (await pve.guest.fileInside(guest, '/etc/machine-id'))?.text?.trim() ?? ''
  return /^[\da-f]{32}$/.test(text) ? text : null
}

const mayUseAgent = (guest: GuestNow, pve: PveReader): boolean =>
  guest.kind === 'qemu' &&
  guest.status === 'running' &&
  ['VM.GuestAgent.Unrestricted', 'VM.Monitor'].some((privilege) => pve.may(guestAclPath(guest), privilege))

export async function compareMachineIds(
  guest: GuestNow,
  other: GuestNow,
  pve: PveReader,
): Promise<'same' | 'different' | 'unknown'> {
  const [own, others] = await Promise.all([readMachineId(guest, pve), readMachineId(other, pve)])
  return own === null || others === null ? 'unknown' : own === others ? 'same' : 'different'
}
