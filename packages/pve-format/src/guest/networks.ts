import { parseProperty } from '../property.ts'
import { sortedNumberedKeys, type ConfigValues } from './config.ts'

/** One network card of a guest. */
export type GuestNetworkCard = {
  /** net0 … */
  key: string
  /** virtio, e1000 …; veth in containers. null if it is missing. */
  model: string | null
  /** In upper case. */
  mac: string | null
  bridge: string | null
  options: Readonly<Record<string, string>>
}

export const isNetworkKey = (key: string): boolean => /^net\d+$/.test(key)
const macAddress = /^([0-9a-f]{2}:){5}[0-9a-f]{2}$/i

export function parseNetwork(key: string, text: string): GuestNetworkCard {
  const { first, options } = parseProperty(text)
  // In a VM, the model is the key of the MAC address (virtio=BC:24:…); a container has the key hwaddr.
  const model = Object.keys(options).find((name) => name !== 'hwaddr' && macAddress.test(options[name] ?? ''))
  const mac = options['hwaddr'] ?? options['macaddr'] ?? (model === undefined ? undefined : options[model])
  return {
    key,
    model: (model === 'macaddr' ? options['model'] : model) ?? first ?? options['model'] ?? options['type'] ?? null,
    mac: mac?.toUpperCase() ?? null,
    bridge: options['bridge'] ?? null,
    options,
  }
}

export const parseNetworks = (values: ConfigValues): GuestNetworkCard[] =>
  sortedNumberedKeys(values, /^net\d+$/).map((key) => parseNetwork(key, values[key] ?? ''))
