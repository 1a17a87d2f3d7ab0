import type { GuestKind, RunCheck } from '@steward/contracts'
import {
  isDiskKey,
  isNetworkKey,
  isPveFalse,
  isOffByDefault,
  isPveTrue,
  parseAgent,
  parseCpuType,
  parseDisk,
  parseNetwork,
  printProperty,
  withOption,
} from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../../acts.ts'
import { block, listChecks, warn, type Permission } from '../../define-runbook.ts'
import { containsPrivateKey } from '../../form/private-key.ts'
import type { ConfigNow, GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step, OverwrittenSettings } from '../../step.ts'
import { path, type ActText, type Json } from '../../text.ts'
import { normalizeConfigText } from '../clone/new-guest.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { bridgePermissions, uniquePermissions } from '../../shared/guest/vm-privileges.ts'
import { keysToRevert, shortenedBootOrder } from './removals.ts'
import { isDrive, privilegeForKey, isSettableKey } from './config-keys.ts'
import { isCdrom, isCloudInitDrive, isDriveOption, driveOptionOf } from '../../shared/guest/drive-line.ts'

const Key = z.string().refine(isSettableKey, 'this option is not changed here')
const Drive = z.string().refine(isDrive, 'this is no disk that is changed here')

/** A change of a configuration, in PVE's own format. */
export const configChangeShape = {
  /** New values. */
  set: z
    .record(Key, z.string().max(8000))
    .refine((lines) => !containsPrivateKey(normalizeConfigText(lines['sshkeys'] ?? '')), {
      params: { says: say('rule.private-key') },
    })
    .default({}),
  remove: z.array(Key).max(40).default([]),
  /** One option of each disk; the rest of the disk's line is kept. */
  drives: z
    .array(
      z
        .object({ drive: Drive, option: z.string(), value: z.string().nullable() })
        .refine(({ option, value }) => isDriveOption(option, value), 'this option of a disk is not changed here'),
    )
    .max(40)
    .default([]),
  /** CD drives to empty. */
  eject: z.array(Drive).max(8).default([]),
}
export type ConfigChange = {
  set: Record<string, string>
  remove: readonly string[]
  drives: readonly { drive: string; option: string; value: string | null }[]
  eject: readonly string[]
}
export const noChange: ConfigChange = { set: {}, remove: [], drives: [], eject: [] }

/** Lines to write: key → new value, null for a removal. */
export type ConfigLineChanges = Record<string, string | null>
/** The readings of a configuration change. Plain JSON, because they are saved with the run. */
export type ChangeReadings = {
  digest: string
  /** The current lines; a value that waits for the next start takes precedence. */
  before: ConfigLineChanges
  wanted: ConfigLineChanges
  /** Requested settings that do not exist, or have another type. */
  impossible: readonly string[]
  /** How PVE itself changes the boot order. The undo restores it. */
  boot?: { from: string; to: string | null }
  /** Removed keys that are only pending. */
  reverts?: readonly string[]
}

export function readingsOfChange(kind: GuestKind, config: ConfigNow, change: ConfigChange): ChangeReadings {
  const keys = keysOf(change)
  const before = currentLinesOf(config, keys)
  const impossible = keys.filter((key) => privilegeForKey(kind, key) === null)
  const wanted: ConfigLineChanges = { ...change.set, ...Object.fromEntries(change.remove.map((key) => [key, null])) }
  for (const { drive, option, value } of change.drives) {
    const line = wanted[drive] ?? before[drive] ?? null
    if (line === null || isCdrom(line)) impossible.push(drive)
    else wanted[drive] = withOption(line, option, value)
  }
  for (const drive of change.eject) {
    const line = before[drive] ?? ''
    if (isCdrom(line) && !isCloudInitDrive(line)) wanted[drive] = 'none,media=cdrom'
    else impossible.push(drive)
  }
  const boot = shortenedBootOrder(linesAtNextStart(config), wanted)
  const reverts = keysToRevert(kind, config).filter((key) => wanted[key] === null)
  return {
    digest: config.digest,
    before,
    wanted,
    impossible: [...new Set(impossible)],
    ...(boot && { boot }),
    ...(reverts.length > 0 && { reverts }),
  }
}

const keysOf = ({ set, remove, drives, eject }: ConfigChange): string[] => [
  ...new Set([...Object.keys(set), ...remove, ...drives.map(({ drive }) => drive), ...eject]),
]

/** All lines as they will be at the next start. */
export const linesAtNextStart = (config: ConfigNow): Record<string, string> =>
  Object.fromEntries(
    Object.entries(currentLinesOf(config, [...Object.keys(config.values), ...Object.keys(config.pending)])).filter(
      (entry): entry is [string, string] => entry[1] !== null,
    ),
  )

export const currentLinesOf = ({ values, pending }: ConfigNow, keys: readonly string[]): ConfigLineChanges =>
  Object.fromEntries(keys.map((key) => [key, key in pending ? (pending[key] ?? null) : (values[key] ?? null)]))

export const impossibleChecks = ({ impossible }: ChangeReadings): RunCheck[] =>
  impossible.length === 0 ? [] : [block('keys', say('config.not-of-it', { keys: impossible.join(', ') }))]

/** Leaves out lines that would not change. */
export const withoutUnchangedLines = <Readings extends ChangeReadings>(readings: Readings): Readings => ({
  ...readings,
  wanted: Object.fromEntries(
    Object.entries(readings.wanted).filter(
      ([key, line]) => !isSameConfigValue(key, readings.before[key] ?? null, line),
    ),
  ),
})

/** True if nothing would change. */
export const changesNothing = (readings: ChangeReadings): boolean =>
  Object.keys(withoutUnchangedLines(readings).wanted).length === 0

/** Warnings about the consequences of changing these lines. */
export const lineWarnings = ({ wanted }: ChangeReadings): RunCheck[] =>
  listChecks(
    parseCpuType(wanted['cpu']) === 'host' && warn('cpu', say('config.cpu-host')),
    (isPveFalse(wanted['protection'] ?? undefined) || wanted['protection'] === null) &&
      warn('protection', say('config.unprotected')),
  )

/**
 * The permissions that a configuration change needs. Ejecting concerns a CD drive, which requires its own permission.
 */
export function permissionsForChange(
  { kind, vmid }: Pick<GuestNow, 'kind' | 'vmid'>,
  { before, wanted }: ChangeReadings,
): Permission[] {
  const needs = Object.entries(wanted).flatMap(([key, line]): Permission[] => {
    // For a removal, PVE looks at the current line.
    const drive = isDiskKey(key) ? (line ?? before[key] ?? '') : ''
    const cloudInit = isCloudInitDrive(drive) ? [{ path: `/vms/${vmid}`, privilege: 'VM.Config.Cloudinit' }] : []
    const right = isCdrom(drive) ? { privilege: 'VM.Config.CDROM' } : privilegeForKey(kind, key)
    // The startup order affects the node (qemu-server: src/PVE/API2/Qemu.pm); PVE does not require this for containers.
    const atNode = kind === 'qemu' && key === 'startup' ? [{ path: '/', privilege: 'Sys.Modify' }] : []
    return right === null ? [] : [{ path: `/vms/${vmid}`, ...right }, ...atNode, ...cloudInit]
  })
  const cards = Object.keys(wanted).filter(isNetworkKey)
  return uniquePermissions([...needs, ...bridgePermissions(cards.flatMap((key) => [before[key], wanted[key]]))])
}

/** Makes a step and its undo use the ticket of root@pam. */
export function asRootStep(step: Step): Step {
  const { act, undo } = step
  if (act?.kind !== 'pve' || typeof undo !== 'object' || !('act' in undo)) return step
  return {
    ...step,
    act: { ...act, asRoot: true },
    undo: {
      ...undo,
      act: (...given) => {
        const back = undo.act(...given)
        return back?.kind === 'pve' ? { ...back, asRoot: true } : back
      },
    },
  }
}

/**
 * Writes the lines with the digest that the plan has shown, so that PVE refuses after a change by others. A setting
 * that a running guest cannot apply waits for its next start and counts as written.
 */
export function configChangeStep(guest: GuestNow, readings: ChangeReadings, { isFirst = true } = {}): Step {
  const { before: planned, wanted, boot, reverts } = readings
  // An earlier step has changed the configuration: then the lines themselves must be as planned.
  const digest = isFirst ? readings.digest : null
  const written = { ...wanted, ...(boot && { boot: boot.to }) }
  const keys = Object.keys(written)
  const check = async (pve: PveReader, lines: ConfigLineChanges) => {
    const other = await lineDifferences(pve, guest, lines)
    return other.length === 0 ? null : say('config.not-so', { keys: other.join(', ') })
  }
  return {
    id: 'change',
    title: say('config.step'),
    act: writeConfigAct(guest, wanted, digest, reverts),
    change: [
      ...Object.entries(wanted).flatMap(([key, line]) => shownChange(key, planned[key] ?? null, line)),
      ...(boot ? [{ what: 'boot', ...boot }] : []),
    ],
    isAlreadyDone: async (pve) => (await check(pve, wanted)) === null,
    async guard(pve) {
      const isAsPlanned = isFirst
        ? (await pve.guest.config(guest)).digest === digest
        : (await lineDifferences(pve, guest, withoutSizes(planned))).length === 0
      return isAsPlanned ? null : say('config.changed')
    },
    capture: async (pve): Promise<Json> => currentLinesOf(await pve.guest.config(guest), keys),
    retry: retryAfterCleanUp(guest),
    verify: (pve) => check(pve, wanted),
    // PVE saves the setting for the next start, which will fail for the same reason.
    isFinalFailure: (message) => notPlugged.test(message),
    explainFailure: ({ words }) => {
      const [, key = '', reason = ''] = notPlugged.exec(words) ?? []
      return key === '' ? null : say('config.not-plugged', { key, words: reason })
    },
    async remark(pve) {
      const { pending } = await pve.guest.config(guest)
      const waiting = Object.keys(wanted).filter((key) => key in pending)
      return waiting.length > 0 && guest.status === 'running' ? say('config.waits', { keys: waiting.join(', ') }) : null
    },
    undo: {
      says: say('config.undo'),
      read: async (pve) => keysToRevert(guest.kind, await pve.guest.config(guest)),
      act: (before, now = null, latest) =>
        writeConfigAct(guest, textsOf(before), now, Array.isArray(latest) ? latest.map(String) : []),
      verify: (pve, before) => check(pve, textsOf(before)),
      overwrites: overwrittenConfigLines(guest, written, textsOf),
    },
  }
}

const notPlugged = /(\w+): hotplug problem - (.*)/s

/** The configuration lines that an undo writes over. */
export const overwrittenConfigLines = (
  guest: GuestNow,
  wrote: ConfigLineChanges,
  back: OverwrittenSettings['back'],
): OverwrittenSettings => ({
  now: async (pve) => currentLinesOf(await pve.guest.config(guest), Object.keys(wrote)),
  wrote,
  back,
  digest: async (pve) => (await pve.guest.config(guest)).digest,
})

/** For a disk or a network card, only the options that change are shown. */
function shownChange(key: string, from: string | null, to: string | null) {
  if (!(isDiskKey(key) || isNetworkKey(key)) || from === null || to === null || isCdrom(to))
    return [{ what: key, from, to }]
  if (isDiskKey(key) && parseDisk(key, from).volume !== parseDisk(key, to).volume) return [{ what: key, from, to }]
  const names = [...from.split(','), ...to.split(',')].flatMap((part) => /^([a-z0-9_]+)=/.exec(part)?.[1] ?? [])
  return [...new Set(names)].flatMap((name) => {
    const [was, is] = [driveOptionOf(from, name), driveOptionOf(to, name)]
    // PVE records the size itself.
    return was === is || name === 'size' ? [] : [{ what: `${key} ${name}`, from: was, to: is }]
  })
}

function textsOf(before: Json): ConfigLineChanges {
  if (typeof before !== 'object' || before === null) return {}
  return Object.fromEntries(
    Object.entries(before).map(([key, value]) => [key, typeof value === 'string' ? value : null]),
  )
}

/** Ignores the size of volumes, which PVE records itself. */
export const withoutSizes = (lines: ConfigLineChanges): ConfigLineChanges =>
  Object.fromEntries(
    Object.entries(lines).map(([key, line]) => [
      key,
      line !== null && isDrive(key) ? withOption(line, 'size', null) : line,
    ]),
  )

/** Lines that differ from the requested values, both now and at the next start. */
export async function lineDifferences(pve: PveReader, guest: GuestNow, wanted: ConfigLineChanges): Promise<string[]> {
  const now = currentLinesOf(await pve.guest.config(guest), Object.keys(wanted))
  return Object.entries(wanted).flatMap(([key, line]) => (isSameConfigValue(key, now[key] ?? null, line) ? [] : [key]))
}

/**
 * Whether a configuration value is as requested, allowing for the fact that PVE sorts tags, may write them in lower
 * case, assigns MAC addresses, and records volume sizes.
 */
export function isSameConfigValue(key: string, now: string | null, wanted: string | null): boolean {
  // The file may leave out a setting that is off, but `balloon: 0` or `swap: 0` differ from their defaults.
  if (now === null) return wanted === null || wanted.trim() === '' || (isPveFalse(wanted) && isOffByDefault(key))
  if (key === 'tags') return sameLine(tagsIn(now), tagsIn(wanted))
  if (key === 'description') return now.trim() === (wanted ?? '').trim()
  if (wanted === null) return false
  if (key === 'agent') return sameLine(agentLine(now), agentLine(wanted))
  // PVE names the volume of a new cloud-init drive itself.
  if (isDrive(key) && isCloudInitDrive(now) && isCloudInitDrive(wanted))
    return parseDisk(key, now).storage === parseDisk(key, wanted).storage
  const anySize = isDiskKey(key) && driveOptionOf(wanted, 'size') === null
  if (anySize) return sameLine(withOption(now, 'size', null), wanted)
  if (!isNetworkKey(key)) return sameLine(now, wanted)
  const anyMac = parseNetwork(key, wanted).mac === null
  return sameLine(cardLine(key, now, anyMac), cardLine(key, wanted, anyMac))
}

/** `virtio=BC:24:…` equals `model=virtio,macaddr=bc:24:…`, and also `virtio` if no MAC address was requested. */
function cardLine(key: string, line: string, anyMac: boolean): string {
  const { model, mac, options } = parseNetwork(key, line)
  const others = Object.entries(options).filter(
    ([name]) => ![model, 'model', 'type', 'macaddr', 'hwaddr'].includes(name),
  )
  return printProperty({
    first: model ?? 'veth',
    options: { ...Object.fromEntries(others), ...(mac !== null && !anyMac && { mac }) },
  })
}
const tagsIn = (line: string | null) => line && line.toLowerCase().replaceAll(/[;\s]+/g, ',')

function agentLine(line: string): string {
  const { enabled, options } = parseAgent(line)
  return printProperty({ first: enabled ? '1' : '0', options })
}

/** PVE may change the order of options and the spelling of switches ("backup=0" for "backup=no"). */
const sameLine = (now: string | null, wanted: string | null): boolean =>
  now === wanted || (now !== null && wanted !== null && parts(now) === parts(wanted))
const parts = (line: string): string =>
  line
    .trim()
    .split(',')
    .map((part) => part.replace(/(?<==)\w+$/, (value) => (isPveTrue(value) ? '1' : isPveFalse(value) ? '0' : value)))
    .toSorted()
    .join(',')

/** PVE only stores these, so nothing can take long enough to need a task. */
const storedOnly: ReadonlySet<string> = new Set(['tags', 'description', 'onboot', 'protection'])

/**
 * The call that writes configuration lines. For a VM's hardware it starts a task, which may hot-plug devices; a container
 * is changed at once.
 */
export function writeConfigAct(
  { node, kind, vmid }: GuestNow,
  wanted: Readonly<Record<string, ActText | null>>,
  digest: string | null,
  reverts: readonly string[] = [],
): PveAct {
  const set = Object.entries(wanted).flatMap(([key, line]): [string, ActText][] => (line === null ? [] : [[key, line]]))
  const keys = Object.keys(wanted)
  const gone = keys.filter((key) => wanted[key] === null)
  const removals = {
    delete: gone.filter((key) => !reverts.includes(key)),
    revert: gone.filter((key) => reverts.includes(key)),
  }
  for (const [how, some] of Object.entries(removals)) if (some.length > 0) set.push([how, some.join(',')])
  const parameters = { ...Object.fromEntries(set), ...(digest !== null && { digest }) }
  const isVm = kind === 'qemu'
  const hasTask = isVm && !(keys.length > 0 && keys.every((key) => storedOnly.has(key)))
  const options = set.flatMap(([key, line]) => [`--${key}`, line])
  const to = path`/nodes/${node}/${kind}/${vmid}/config`
  // `qm set` reads keys from a file; `pvesh` accepts the same values as the API.
  const shell =
    'sshkeys' in wanted
      ? ['pvesh', isVm ? 'create' : 'set', to, ...options]
      : [isVm ? 'qm' : 'pct', 'set', String(vmid), ...options]
  return pveAct(hasTask ? 'POST /nodes/{node}/qemu/{vmid}/config' : 'PUT /nodes/{node}/{kind}/{vmid}/config', {
    path: { node, kind, vmid },
    node,
    parameters,
    shell,
    task: hasTask ? { types: ['qmconfig'], id: String(vmid) } : null,
  })
}
