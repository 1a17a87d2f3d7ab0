import { parseNetworkDiff, type InterfaceChange } from '@steward/pve-format'
import { requireResolvedText } from '../acts.ts'
import type { NetworkNow } from '../pve-reader.ts'
import { shellText, type ActText } from '../text.ts'
import { findInterface, removeInterface, writeInterface, type InterfaceSettings } from '../shared/node/network.ts'

/** Options of /etc/network/interfaces and their API names. */
const settingOf: Readonly<Record<string, string>> = {
  'bridge-ports': 'bridge_ports',
  'bridge-vids': 'bridge_vids',
  'bond-slaves': 'slaves',
  'bond-mode': 'bond_mode',
  'bond-xmit-hash-policy': 'bond_xmit_hash_policy',
  'bond-primary': 'bond-primary',
  'vlan-raw-device': 'vlan-raw-device',
  'vlan-id': 'vlan-id',
  mtu: 'mtu',
}
/** Lines that PVE adds by itself. */
const implied = /^(inet6? (manual|static)|bridge-(stp|fd|waitport|maxwait)\b|bond-miimon\b|#)/

/**
 * Parses a line into a setting. Returns null if the line is no setting, and undefined if the API has no name for it.
 */
function readLine(line: string): [name: string, value: string] | null | undefined {
  if (implied.test(line.replaceAll('_', '-'))) return null
  if (line === 'auto') return ['autostart', '1']
  const [word = '', ...rest] = line.split(/\s+/)
  const option = word.replaceAll('_', '-')
  const value = rest.join(' ')
  const family = value.includes(':') ? '6' : ''
  if (option === 'address') return value.includes('/') ? [`cidr${family}`, value] : undefined
  if (option === 'gateway') return [`gateway${family}`, value]
  if (option === 'bridge-vlan-aware') return ['bridge_vlan_aware', '1']
  const name = settingOf[option]
  return name === undefined ? undefined : [name, value === 'none' ? '' : value]
}

type Lines = { settings: [string, string][]; isWhole: boolean }
function readLines(lines: readonly string[]): Lines {
  const read = lines.map(readLine)
  return {
    settings: read.filter((settings) => settings !== null && settings !== undefined),
    isWhole: !read.includes(undefined),
  }
}

const typeOf = (name: string, settings: InterfaceSettings, before: readonly string[]): string => {
  if (before.some((line) => /^bridge[-_]ports/.test(line))) return 'bridge'
  if (settings['slaves'] !== undefined) return 'bond'
  return name.includes('.') || settings['vlan-raw-device'] !== undefined ? 'vlan' : 'eth'
}

type Step = {
  command: ActText
  /** It needs a port or a gateway that another interface has to release first. */ takes: boolean
}

function stepBack(node: string, change: InterfaceChange, network: NetworkNow): Step | null {
  const { name, kind } = change
  const [before, after] = [readLines(change.before), readLines(change.after)]
  const now = name === null ? null : findInterface(name, network)
  if (name === null || !before.isWhole) return null
  const commandOf = (act: ReturnType<typeof writeInterface>) => shellText(act.shell ?? [])
  if (kind === 'new') return { command: commandOf(removeInterface(node, name)), takes: false }
  if (kind === 'changed' && now === null) return null
  const kept = { ...now?.settings }
  for (const [key] of after.settings) delete kept[key]
  const to = Object.fromEntries(
    Object.entries({ ...kept, ...Object.fromEntries(before.settings) }).filter(([, value]) => value !== ''),
  )
  const type = now?.type ?? typeOf(name, to, change.before)
  const from = kind === 'gone' ? null : (now?.settings ?? null)
  return {
    command: commandOf(writeInterface({ node, name, type, from, to })),
    takes: takenBack(before).some((command) => !takenBack(after).includes(command)),
  }
}

/** Settings that only one interface of a node can have. */
const takenBack = ({ settings }: Lines): string[] =>
  settings.flatMap(([key, value]) =>
    key === 'bridge_ports' || key === 'slaves' ? value.split(' ') : /^gateway6?$/.test(key) ? [key] : [],
  )

/**
 * Commands that restore the current network, for the node's console after the pending changes were applied. PVE keeps
 * no copy of the old file, so they are made from PVE's own diff; if that is not enough, the file has to be edited.
 */
export function revertCommands(node: string, network: NetworkNow): string[] {
  const steps = parseNetworkDiff(network.changes ?? '').map((change) => stepBack(node, change, network))
  const known = steps.filter((step) => step !== null)
  if (known.length < steps.length) return ['nano /etc/network/interfaces', 'ifreload -a']
  const inOrder = known.toSorted((a, b) => Number(a.takes) - Number(b.takes))
  return [...inOrder.map(({ command }) => requireResolvedText(command)), `pvesh set /nodes/${node}/network`]
}
