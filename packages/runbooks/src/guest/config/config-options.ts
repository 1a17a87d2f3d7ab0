import type { GuestKind } from '@steward/contracts'
import {
  isAgentEnabled,
  isPveTrue,
  configuredMemoryMib,
  parseAgent,
  parseStartup,
  printProperty,
  settingOrDefault,
  type ConfigValues,
} from '@steward/pve-format'
import type * as z from 'zod'
import type { FormContext } from '../../form/field-types.ts'
import { guestName, number, tags, toggle } from '../../form/fields.ts'
import type { RunMessageKey } from '../../say.ts'
import type { ConfigChange } from './config-change.ts'
import { cpuWithoutKvm, usesKvm } from '../../shared/guest/kvm.ts'

const only =
  (kind: GuestKind) =>
  ({ guest }: FormContext): boolean =>
    guest?.kind === kind
const isContainer = (config: ConfigValues): boolean => 'rootfs' in config

type StartPart = 'order' | 'up' | 'down'

/** A field for one option of `startup`; null means PVE's default. */
const startPart = (
  part: StartPart,
  options: { label: RunMessageKey; help: RunMessageKey; max: number; unit?: string },
) =>
  number({ min: 0, ...options, current: ({ startup }) => parseStartup(startup)[part] ?? '' })
    .nullable()
    .optional()

/**
 * The most common settings, under plain names; others are changed in PVE's format. Settings that are left out do not
 * change.
 */
export const guestOptionShape = {
  name: guestName({ current: ({ name, hostname }) => name ?? hostname ?? '' }).optional(),
  /** null: for a container, all cores of the node. */
  cores: number({
    min: 1,
    max: 512,
    label: 'option.cores',
    current: (config) => config['cores'] ?? (isContainer(config) ? '' : '1'),
  })
    .nullable()
    .optional(),
  sockets: number({
    min: 1,
    max: 512,
    label: 'option.sockets',
    shown: only('qemu'),
    current: (config) => settingOrDefault(config, 'sockets'),
  }).optional(),
  memory: number({
    min: 16,
    max: 4_194_304,
    unit: 'MiB',
    label: 'option.memory',
    current: configuredMemoryMib,
  }).optional(),
  swap: number({
    min: 0,
    max: 4_194_304,
    unit: 'MiB',
    label: 'option.swap',
    shown: only('lxc'),
    current: (config) => settingOrDefault(config, 'swap'),
  }).optional(),
  tags: tags({ current: ({ tags: now }) => (now ?? '').replaceAll(/[;,\s]+/g, ' ') })
    .nullable()
    .optional(),
  onboot: toggle({ label: 'option.onboot', current: ({ onboot }) => isPveTrue(onboot) }).optional(),
  protection: toggle({ label: 'option.protection', current: ({ protection }) => isPveTrue(protection) }).optional(),
  agent: toggle({
    label: 'option.agent',
    shown: only('qemu'),
    current: ({ agent }) => isAgentEnabled(agent),
  }).optional(),
  kvm: toggle({ label: 'option.kvm', help: 'kvm.why', shown: only('qemu'), current: usesKvm }).optional(),
  order: startPart('order', { label: 'option.order', help: 'option.order-why', max: 100_000 }),
  up: startPart('up', { label: 'option.up', help: 'option.up-why', max: 86_400, unit: 's' }),
  down: startPart('down', { label: 'option.down', help: 'option.down-why', max: 86_400, unit: 's' }),
}
type Options = { [Name in keyof typeof guestOptionShape]?: z.output<(typeof guestOptionShape)[Name]> }

/** The `startup` line with its changed options; undefined if no change is requested, null if no option remains. */
function startAfter(line: string | undefined, parts: Partial<Record<StartPart, number | null | undefined>>) {
  const requested = Object.entries(parts).filter(([, value]) => value !== undefined)
  if (requested.length === 0) return undefined
  const all = { ...parseStartup(line), ...Object.fromEntries(requested) }
  const options = Object.fromEntries(
    (['order', 'up', 'down'] as const).flatMap((part) => {
      const value = all[part] ?? null
      return value === null ? [] : [[part, String(value)]]
    }),
  )
  return printProperty({ first: null, options }) || null
}

const flag = (on: boolean): string => (on ? '1' : '0')

/** Converts the settings to PVE's format. */
export function applyGuestOptions(
  requested: Options & ConfigChange,
  config: ConfigValues,
  kind: GuestKind,
): ConfigChange {
  const { name, cores, sockets, memory, swap, tags: marks, onboot, protection, agent, kvm, ...others } = requested
  const { order, up, down, ...change } = others
  const lines: Readonly<Record<string, string | null | undefined>> = {
    [kind === 'lxc' ? 'hostname' : 'name']: name,
    cores: cores === null ? null : cores?.toString(),
    sockets: sockets?.toString(),
    memory: memory?.toString(),
    swap: swap?.toString(),
    tags: marks === undefined ? undefined : marks?.join(';') || null,
    onboot: onboot === undefined ? undefined : flag(onboot),
    protection: protection === undefined ? undefined : flag(protection),
    kvm: kvm === undefined ? undefined : flag(kvm),
    ...(kvm === false && cpuWithoutKvm(config)),
    startup: startAfter(config['startup'], { order, up, down }),
    agent:
      agent === undefined
        ? undefined
        : printProperty({ first: flag(agent), options: parseAgent(config['agent']).options }),
  }
  const set = Object.entries(lines).flatMap(([key, line]) => (typeof line === 'string' ? [[key, line] as const] : []))
  const remove = Object.keys(lines).filter((key) => lines[key] === null)
  return { ...change, set: { ...change.set, ...Object.fromEntries(set) }, remove: [...change.remove, ...remove] }
}
