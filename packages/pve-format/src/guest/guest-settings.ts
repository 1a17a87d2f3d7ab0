import { isPveFalse, isPveTrue, parseProperty } from '../property.ts'
import type { ConfigValues } from './config.ts'

/**
 * The defaults for settings that a guest's configuration omits (qemu-server: src/PVE/QemuServer.pm; pve-container:
 * src/PVE/LXC/Config.pm). Settings whose default depends on the guest, such as `balloon`, are not listed.
 */
const defaults = {
  acpi: '1',
  agent: '0',
  autostart: '0',
  ciupgrade: '1',
  console: '1',
  cpulimit: '0',
  debug: '0',
  freeze: '0',
  hotplug: 'network,disk,usb',
  keephugepages: '0',
  kvm: '1',
  memory: '512',
  migrate_speed: '0',
  numa: '0',
  onboot: '0',
  protection: '0',
  reboot: '1',
  sockets: '1',
  swap: '512',
  tablet: '1',
  tdf: '0',
  template: '0',
  tty: '2',
  unprivileged: '0',
  vcpus: '0',
} as const
type Defaulted = keyof typeof defaults

export const settingOrDefault = (config: ConfigValues, key: Defaulted): string => config[key] ?? defaults[key]

/** Reads a boolean guest setting in any of PVE's spellings, or its default. */
export const isSettingEnabled = (config: ConfigValues, key: Exclude<Defaulted, 'agent'>): boolean =>
  isPveTrue(settingOrDefault(config, key))

export const isOffByDefault = (key: string): boolean =>
  Object.entries(defaults).some(([name, value]) => name === key && isPveFalse(value))

/** Extracts the CPU type from `host`, `cputype=host` or `host,flags=+aes`; null for PVE's default. */
export const parseCpuType = (line: string | null | undefined): string | null =>
  parseWithDefaultKey(line ?? '', 'cputype').value || null

/** Parses the `agent` setting (`1`, `enabled=1` or `type=isa,enabled=yes`) into its switch and other options. */
export function parseAgent(line: string | null | undefined): { enabled: boolean; options: ConfigValues } {
  const { value, options } = parseWithDefaultKey(line ?? '', 'enabled')
  return { enabled: isPveTrue(value), options }
}

export const isAgentEnabled = (line: string | null | undefined): boolean => parseAgent(line).enabled

/** A guest's memory in MiB, as a string. Since PVE 8, a VM's memory can also be written as `current=4096`. */
export const configuredMemoryMib = (config: ConfigValues): string =>
  parseWithDefaultKey(settingOrDefault(config, 'memory'), 'current').value ?? ''

/** Parses the `startup` setting: `order=1,up=30,down=60` or `1,up=30`. */
export function parseStartup(line: string | undefined): Partial<Record<'order' | 'up' | 'down', string>> {
  const { value, options } = parseWithDefaultKey(line ?? '', 'order')
  return { ...(value !== undefined && { order: value }), ...options }
}

/** Parses a property string whose default option may be written without its name, at any position. */
export function parseWithDefaultKey(line: string, name: string): { value: string | undefined; options: ConfigValues } {
  const named = line.split(',').map((part) => (part === '' || part.includes('=') ? part : `${name}=${part}`))
  const { [name]: value, ...options } = parseProperty(named.join(',')).options
  return { value, options }
}
