import {
  bootDevices,
  isSettingEnabled,
  isPveTrue,
  parseAgent,
  parseCpuType,
  printBootOrder,
  settingOrDefault,
  parseWithDefaultKey,
  type ConfigValues,
} from '@steward/pve-format'
import type * as z from 'zod'
import type { FieldOptions } from '../../form/field-types.ts'
import { bootOrder, choice, guestName, nameservers, number, text, toggle } from '../../form/fields.ts'
import { cpuLimitField } from './cpu-limit-field.ts'
import type { RunMessageKey } from '../../say.ts'
import { say } from '../../say.ts'
import {
  isAnyGiven,
  isContainer,
  isVm,
  formatPropertyLine,
  onOrAbsent,
  numberAsOption,
  withProperties,
  type NewLines,
} from './lines.ts'

const ofVm = { shown: isVm, advanced: true } satisfies FieldOptions
const ofContainer = { shown: isContainer, advanced: true } satisfies FieldOptions
const named = <const Value extends string>(...values: readonly Value[]) =>
  values.map((value) => ({ value, label: 'setting.as-is' as const }))

/** QEMU's generic models, then those of common servers (qemu-server: src/PVE/QemuServer/CPUConfig.pm). */
const cpuTypes = [
  { value: 'x86-64-v2-AES', label: 'setting.as-is', help: 'setting.cpu-v2' },
  { value: 'x86-64-v3', label: 'setting.as-is', help: 'setting.cpu-v3' },
  { value: 'host', label: 'setting.as-is', help: 'setting.cpu-host' },
  ...named('x86-64-v2', 'x86-64-v4', 'kvm64', 'qemu64', 'max'),
  ...named('Nehalem', 'Westmere', 'SandyBridge', 'IvyBridge', 'Haswell', 'Broadwell', 'Skylake-Client'),
  ...named('Skylake-Server', 'Cascadelake-Server', 'Icelake-Server', 'SapphireRapids'),
  ...named('EPYC', 'EPYC-Rome', 'EPYC-Milan', 'EPYC-Genoa'),
] as const

const plugged = ['disk', 'network', 'usb', 'memory', 'cpu'] as const
function hotplugIn(config: ConfigValues): string[] {
  const line = settingOrDefault(config, 'hotplug')
  return line === '0' ? [] : (line === '1' ? settingOrDefault({}, 'hotplug') : line).split(/[,; ]+/)
}
const plug = (what: (typeof plugged)[number], label: RunMessageKey) =>
  toggle({ ...ofVm, label, current: (config) => hotplugIn(config).includes(what) }).optional()

const displayIn = ({ vga = '' }: ConfigValues) => parseWithDefaultKey(vga, 'type')
const machineIn = ({ machine = '' }: ConfigValues) => parseWithDefaultKey(machine, 'type')
function chipsetIn(config: ConfigValues): string {
  const { value = 'pc' } = machineIn(config)
  return value.includes('q35') ? 'q35' : value.startsWith('pc') ? 'i440fx' : value
}

/** Settings that are one option of a line, or have a fixed set of values. Those that are left out do not change. */
export const machineShape = {
  cpuType: choice(cpuTypes, {
    ...ofVm,
    label: 'setting.cpu-type',
    current: ({ cpu }) => parseCpuType(cpu) ?? 'kvm64',
  }).optional(),
  numa: toggle({ ...ofVm, label: 'setting.numa', current: (config) => isSettingEnabled(config, 'numa') }).optional(),
  cpuLimit: cpuLimitField({ advanced: true }),
  cpuUnits: number({
    min: 1,
    max: 10_000,
    advanced: true,
    label: 'setting.cpu-units',
    help: 'setting.cpu-units-why',
    current: ({ cpuunits }) => cpuunits ?? '',
  })
    .nullable()
    .optional(),
  ballooning: toggle({
    ...ofVm,
    label: 'setting.ballooning',
    help: 'setting.ballooning-why',
    current: ({ balloon }) => balloon !== '0',
  }).optional(),
  minMemory: number({
    min: 16,
    max: 4_194_304,
    unit: 'MiB',
    advanced: true,
    shown: (about) => isVm(about) && about.typed['ballooning'] !== false,
    label: 'setting.min-memory',
    help: 'setting.min-memory-why',
    current: ({ balloon = '0' }) => (balloon === '0' ? '' : balloon),
  })
    .nullable()
    .optional(),
  display: choice(
    [
      { value: 'std', label: 'setting.display-std' },
      { value: 'virtio', label: 'setting.display-virtio' },
      { value: 'virtio-gl', label: 'setting.display-virgl' },
      { value: 'qxl', label: 'setting.display-spice' },
      { value: 'vmware', label: 'setting.display-vmware' },
      { value: 'serial0', label: 'setting.display-serial' },
      { value: 'none', label: 'setting.display-none' },
    ],
    { ...ofVm, label: 'setting.display', current: (config) => displayIn(config).value ?? 'std' },
  ).optional(),
  displayMemory: number({
    ...ofVm,
    min: 4,
    max: 512,
    unit: 'MiB',
    label: 'setting.display-memory',
    help: 'setting.empty-default',
    current: (config) => displayIn(config).options['memory'] ?? '',
  })
    .nullable()
    .optional(),
  serial: toggle({
    ...ofVm,
    label: 'setting.serial',
    help: 'setting.serial-why',
    current: ({ serial0 }) => serial0 !== undefined,
  }).optional(),
  machine: choice(named('i440fx', 'q35'), {
    ...ofVm,
    label: 'setting.machine',
    help: 'setting.machine-why',
    current: chipsetIn,
  }).optional(),
  bios: choice(
    [
      { value: 'seabios', label: 'setting.seabios' },
      { value: 'ovmf', label: 'setting.ovmf' },
    ],
    { ...ofVm, label: 'setting.bios', current: ({ bios }) => bios ?? 'seabios' },
  ).optional(),
  controller: choice(
    [
      { value: 'virtio-scsi-single', label: 'setting.scsi-single' },
      { value: 'virtio-scsi-pci', label: 'setting.scsi-virtio' },
      { value: 'lsi', label: 'setting.scsi-lsi' },
      { value: 'megasas', label: 'setting.scsi-megasas' },
      { value: 'pvscsi', label: 'setting.scsi-vmware' },
    ],
    { ...ofVm, label: 'setting.controller', current: ({ scsihw }) => scsihw ?? 'lsi' },
  ).optional(),
  system: choice(
    [
      { value: 'l26', label: 'setting.os-linux' },
      { value: 'win11', label: 'setting.os-win11' },
      { value: 'win10', label: 'setting.os-win10' },
      { value: 'win8', label: 'setting.os-win8' },
      { value: 'win7', label: 'setting.os-win7' },
      { value: 'other', label: 'setting.os-other' },
    ],
    { ...ofVm, label: 'setting.system', current: ({ ostype }) => ostype ?? 'other' },
  ).optional(),
  boot: bootOrder({
    ...ofVm,
    label: 'setting.boot',
    current: (config) =>
      bootDevices(config)
        .filter((device) => device in config)
        .join(' '),
  }).optional(),
  agentTrim: toggle({
    ...ofVm,
    label: 'setting.agent-trim',
    current: ({ agent }) => isPveTrue(parseAgent(agent).options['fstrim_cloned_disks']),
  }).optional(),
  plugDisk: plug('disk', 'setting.plug-disk'),
  plugNetwork: plug('network', 'setting.plug-network'),
  plugUsb: plug('usb', 'setting.plug-usb'),
  plugMemory: plug('memory', 'setting.plug-memory'),
  plugCpu: plug('cpu', 'setting.plug-cpu'),
  nameserver: nameservers({
    ...ofContainer,
    label: 'setting.nameserver',
    help: 'setting.empty-node',
    current: ({ nameserver }) => nameserver ?? '',
  })
    .nullable()
    .optional(),
  searchdomain: guestName({
    ...ofContainer,
    label: 'cloudinit.domain',
    help: 'setting.empty-node',
    remark: () => null,
    current: ({ searchdomain }) => searchdomain ?? '',
  })
    .nullable()
    .optional(),
  timezone: text({
    ...ofContainer,
    max: 60,
    pattern: /^(host|UTC|[A-Za-z_]+(\/[\w+-]+){1,2})$/,
    rule: say('setting.timezone-rule'),
    label: 'setting.timezone',
    help: 'setting.timezone-rule',
    current: ({ timezone }) => timezone ?? '',
  })
    .nullable()
    .optional(),
}
export type MachineOptions = { [Name in keyof typeof machineShape]?: z.output<(typeof machineShape)[Name]> }

/**
 * The configuration lines for the requested machine options. `config` includes the values that wait for the next start.
 */
export function machineLines(requested: MachineOptions, config: ConfigValues): NewLines {
  const { cpuType, serial, display, boot, agentTrim } = requested
  return {
    ...(cpuType && { cpu: formatPropertyLine(cpuType, parseWithDefaultKey(config['cpu'] ?? '', 'cputype').options) }),
    ...(agentTrim !== undefined && { agent: agentLine(config, agentTrim) }),
    numa: requested.numa === undefined ? undefined : requested.numa ? '1' : '0',
    cpulimit: requested.cpuLimit,
    cpuunits: numberAsOption(requested.cpuUnits),
    balloon: balloonLine(requested, config),
    vga: displayLine(requested, config),
    // PVE does not start a VM whose display is a port that it lacks.
    serial0: onOrAbsent(display === 'serial0' || serial, config['serial0'] ?? 'socket'),
    machine: requested.machine && machineLine(requested.machine, config),
    bios: requested.bios,
    scsihw: requested.controller,
    ostype: requested.system,
    boot: boot && printBootOrder(boot),
    hotplug: hotplugLine(requested, config),
    nameserver: requested.nameserver,
    searchdomain: requested.searchdomain,
    timezone: requested.timezone,
  }
}

function agentLine(config: ConfigValues, trims: boolean): string {
  const { enabled, options } = parseAgent(config['agent'])
  return withProperties(formatPropertyLine(enabled ? '1' : '0', options), { fstrim_cloned_disks: onOrAbsent(trims) })
}

/** The `balloon` line: 0 removes the device. Without the line, the device only reports the guest's memory use. */
function balloonLine({ ballooning, minMemory }: MachineOptions, { balloon }: ConfigValues) {
  if (ballooning === false) return '0'
  if (minMemory !== undefined) return numberAsOption(minMemory)
  return ballooning && balloon === '0' ? null : undefined
}

function displayLine({ display, displayMemory }: MachineOptions, config: ConfigValues) {
  if (!isAnyGiven(display, displayMemory)) return undefined
  const { value, options } = displayIn(config)
  return (
    withProperties(formatPropertyLine(display ?? value, options), { memory: numberAsOption(displayMemory) }) || null
  )
}

/** A fixed version stays fixed: Windows sees another version as other hardware. */
function machineLine(chipset: 'i440fx' | 'q35', config: ConfigValues): string {
  const { value = '', options } = machineIn(config)
  const version = /^pc-(?:(?:i440fx|q35)-)?(\d.*)$/.exec(value)?.[1]
  const latest = chipset === 'q35' ? 'q35' : 'pc'
  return formatPropertyLine(version === undefined ? latest : `pc-${chipset}-${version}`, options)
}

function hotplugLine(requested: MachineOptions, config: ConfigValues) {
  const { plugDisk: disk, plugNetwork: network, plugUsb: usb, plugMemory: memory, plugCpu: cpu } = requested
  const wanted: Readonly<Record<string, boolean | undefined>> = { disk, network, usb, memory, cpu }
  if (!isAnyGiven(...Object.values(wanted))) return undefined
  const all = new Set([...hotplugIn(config), ...plugged.filter((what) => wanted[what])])
  return [...all].filter((what) => wanted[what] !== false).join(',') || '0'
}
