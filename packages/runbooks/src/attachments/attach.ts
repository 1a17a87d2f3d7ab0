import { withoutRemark } from '../guest/config/lines-step.ts'
import type { RunCheck } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { attachmentsOf, isMountEntry, isWithin, shareGuard } from '@steward/verdicts/attachments'
import { receiptPermission } from '../channel/receipt.ts'
import { block, defineRunbook, inform, listChecks, noImpact, warn, type Permission } from '../define-runbook.ts'
import { asRootStep, changesNothing, configChangeStep } from '../guest/config/config-change.ts'
import {
  configChecks,
  readConfigChange,
  readGuestConfig,
  type ConfigReadings,
  type GuestConfig,
} from '../guest/config/config.ts'
import { configChangeOf } from '../guest/config/lines.ts'
import { freeSlot } from '../guest/config/slots.ts'
import { listNames } from '../shared/list-names.ts'
import { reversiblePowerStep } from '../guest/power/step.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { notOwnGuestChecks, notTemplateChecks } from '../shared/guest/checks.ts'
import { displayName, guestTitleParams, requireGuest } from '../shared/guest/read-guest.ts'
import type { Step } from '../step.ts'
import { planContainerDevice } from './container-device.ts'
import { planDirectory } from './directory.ts'
import { AttachInput } from './input.ts'
import { findUser, inputOfUser, readInside, readTestAbility, testAbilityChecks, type TestAbility } from './inside.ts'
import { defineMethod, type AttachUser, type Method, type Request } from './method.ts'
import { planShare } from './share.ts'
import { guestMountStep, mappingStep, mountEntriesStep, nodeStep, storageSteps, shareGuardStep } from './steps.ts'
import { attachmentTestOf, testStep } from './test-step.ts'
import { planVmDevice } from './vm-device.ts'

type Readings = ConfigReadings & {
  method: Method
  test: TestAbility
  user: AttachUser | null
  /** The other nodes that are online. */
  others: string[]
  /** The settings with which the guest starts. */
  after: ConfigValues
}

const slotCounts = { mp: 256, dev: 256, usb: 5, hostpci: 16, virtiofs: 10 }

function planMethod(request: Request): Promise<Method> {
  const { input, guest } = request
  if (input.kind === 'share') return planShare(request)
  if (input.kind === 'directory') return planDirectory(request)
  return guest.kind === 'lxc' ? planContainerDevice(request) : planVmDevice(request)
}

/** PVE fails the start if a raw line has already put something where its own device or mount belongs. */
function withoutMountEntries(method: Method, { config, replaces }: Request): Method {
  const entries = attachmentsOf(config).filter(
    (other) =>
      isMountEntry(other) &&
      (other.key === replaces?.key || (other.kind === 'device' && isWithin(method.path ?? '', other.path ?? '/none'))),
  )
  if (entries.length === 0) return method
  const paths = listNames(entries.map(({ source }) => source))
  const checks = [...method.checks, warn('entries', say('attach.entries-removed', { paths }))]
  return { ...method, checks, mountEntries: entries.map(({ line }) => line), needsRestart: true }
}

async function readAttaching(input: AttachInput, guest: GuestNow, { next, taken }: GuestConfig, pve: PveReader) {
  const config = guest.kind === 'lxc' ? { ...next, ...(await readRawLines(guest, pve)) } : next
  const test = await readTestAbility(guest, config, pve)
  const inside = await readInside(input, guest, test, pve)
  const user = findUser(input, guest.name, inside)
  const replaces = attachmentsOf(config).find(({ key, kind }) => key === input.key && kind !== 'volume')
  const nodes = (await pve.cluster.nodes()).filter(({ name }) => name !== guest.node)
  const request: Request = {
    input,
    guest,
    config,
    user,
    inside,
    replaces,
    pve,
    others: nodes.map(({ name }) => name),
    slotFor: (prefix) =>
      replaces?.key.startsWith(prefix) ? replaces.key : (freeSlot(taken, prefix, slotCounts[prefix]) ?? null),
  }
  const planned = withoutMountEntries(await planMethod(request), request)
  const { setting } = planned
  const old = replaces && !isMountEntry(replaces) && setting ? { [replaces.key]: null } : {}
  const lines = { ...old, ...(setting && { [setting.key]: setting.line }) }
  const isAsked =
    guest.kind === 'qemu' && input.kind !== 'device' && guest.status === 'running' && test.level !== 'none'
  const checks = listChecks(
    input.key !== undefined && !replaces && block('key', say('config.not-of-it', { keys: input.key })),
    input.user !== undefined && !user && block('user', say('attach.no-such-user', { user: input.user })),
    // The lines would otherwise give the files to root.
    isAsked && !user && input.user === undefined && block('user', say('attach.user-unknown')),
    planned.checks.filter(({ id }) => id !== 'user' || input.user === undefined || user),
  )
  // Only a new line is plugged into a running guest.
  const needsRestart =
    planned.needsRestart || Object.entries(lines).some(([key, line]) => key in next && next[key] !== line)
  const needsRoot =
    planned.needsRoot || (replaces !== undefined && !/mapping=|^virtiofs/.test(`${replaces.key}${replaces.line}`))
  const others = nodes.flatMap(({ name, isMember }) => (isMember ? name : []))
  return { lines, readings: { method: { ...planned, checks, needsRestart, needsRoot }, test, user, others } }
}

async function readRawLines(guest: GuestNow, pve: PveReader): Promise<ConfigValues> {
  const keys = ['lxc.mount.entry', 'lxc.idmap', shareGuard.key]
  const values = await Promise.all(keys.map((key) => pve.guest.lxcValues(guest, key)))
  return Object.fromEntries(keys.flatMap((key, at) => (values[at]?.length ? [[key, values[at].join('\n')]] : [])))
}

const restarts = ({ guest, method }: Readings): boolean => guest?.status === 'running' && method.needsRestart
/** A stopped guest is started, because only that shows whether it still starts. */
const starts = (readings: Readings): boolean => restarts(readings) || readings.guest?.status === 'stopped'

function ownChecks(readings: Readings, guest: GuestNow): RunCheck[] {
  const { method, test } = readings
  const lines = method.guestLines.join('\n')
  const isUnseen = lines !== '' && test.level === 'none'
  return listChecks(
    notTemplateChecks(readings),
    restarts(readings) && notOwnGuestChecks(readings),
    method.checks,
    method.how && inform('how', method.how),
    // Steward would neither change nor see anything.
    isUnseen &&
      !method.setting && { ...block('lines', say('attach.only-lines', { name: guest.name })), command: lines },
    isUnseen &&
      method.setting && { ...inform('lines', say('attach.lines-afterwards', { name: guest.name })), command: lines },
    ([...method.nodeLines, ...method.mountEntries].length > 0 || method.needsGuard === true) &&
      inform('prepare', say('attach.will-prepare', { node: guest.node })),
    guest.status === 'stopped' && inform('starts', say('attach.will-start', { name: guest.name })),
    testAbilityChecks(test),
  )
}

function changeStep(guest: GuestNow, readings: Readings): Step {
  const step = withoutRemark(configChangeStep(guest, readings, { isFirst: false }))
  // Unlike for a VM, PVE saves nothing if a container refuses a mount or device.
  const change: Step =
    guest.kind === 'lxc' ? { ...step, explainFailure: ({ words }) => explainRefusal(words, readings) } : step
  return readings.method.needsRoot ? asRootStep(change) : change
}

function explainRefusal(words: string, { method }: Readings) {
  const missing = /directory '(.+)' does not exist/.exec(words)?.[1]
  if (missing !== undefined) return say('attach.no-such-directory', { source: method.storage ? method.name : missing })
  return /mount_setattr/.test(words) ? say('attach.idmap-refused', { source: method.name }) : null
}

function stepsOf({ password }: AttachInput, readings: Readings): Step[] {
  const guest = requireGuest(readings)
  const { method, test, user, others, after } = readings
  const { storage, mapping, setting, nodeLines, guestLines, path } = method
  const target = setting ? { key: setting.key } : { path: path ?? '' }
  const steps: (Step | Step[] | false | null)[] = [
    storage && storageSteps(storage, { guest, others, password }),
    nodeLines.length > 0 && nodeStep(nodeLines, guest),
    mapping?.path ? mappingStep(mapping.id, mapping.path, guest.node) : null,
    restarts(readings) && reversiblePowerStep('shutdown', guest),
    // An undo then has them back before it starts the container.
    method.mountEntries.length > 0 && mountEntriesStep(method.mountEntries, guest),
    setting && changeStep(guest, readings),
    method.needsGuard ? shareGuardStep(guest) : null,
    // The node's paths are only there after the steps before.
    starts(readings) && reversiblePowerStep('start', guest, { config: { values: after } }),
    guestLines.length > 0 &&
      test.level !== 'none' &&
      guestMountStep(guestLines, { path: path ?? '', uid: user?.uid ?? null }, guest),
    test.level !== 'none' &&
      testStep({
        guest,
        ...target,
        uid: user?.uid,
        thing: method.name,
        user: user?.label ?? null,
        isStarting: starts(readings),
      }),
  ]
  return steps.flatMap((step) => step || [])
}

function permissionsOf({ vmid }: AttachInput, readings: Readings): Permission[] {
  const { guest, method } = readings
  const { storage, mapping, setting, nodeLines } = method
  const onGuest = (privilege: string) => ({ path: `/vms/${vmid}`, privilege })
  const needs: (Permission | false | null | undefined | '')[] = [
    setting && onGuest(/^(?:usb|hostpci)/.test(setting.key) ? 'VM.Config.HWType' : 'VM.Config.Disk'),
    starts(readings) && onGuest('VM.PowerMgmt'),
    storage?.settings && { path: '/storage', privilege: 'Datastore.Allocate' },
    mapping?.path && { path: '/mapping/dir', privilege: 'Mapping.Modify' },
    mapping && { path: `/mapping/${mapping.kind}/${mapping.id}`, privilege: 'Mapping.Use' },
    nodeLines.length > 0 && guest && receiptPermission(guest.node),
  ]
  return needs.flatMap((need) => need || [])
}

/** Gives a guest a share, a directory of its node or a device, and tests it from inside as the user who needs it. */
export const guestAttach = defineRunbook<AttachInput, Readings>({
  id: 'guest-attach',
  traits: { testResult: attachmentTestOf },
  input: AttachInput,
  async read(input, pve) {
    const config = await readGuestConfig(input.vmid, pve)
    const { guest } = config
    const unread = {
      method: defineMethod('', {}),
      test: { level: 'none', obstacle: null } as const,
      user: null,
      others: [],
    }
    const { lines, readings } = guest ? await readAttaching(input, guest, config, pve) : { lines: {}, readings: unread }
    const change = await readConfigChange(config, configChangeOf(lines), pve)
    const after = Object.entries(config.next).filter(
      ([key]) => !(key in lines) && !['cipassword', 'description', 'sshkeys'].includes(key),
    )
    const method =
      changesNothing(change) && [...readings.method.nodeLines, ...readings.method.mountEntries].length === 0
        ? { ...readings.method, needsRestart: false }
        : readings.method
    // The general form refuses the keys that need root@pam.
    return { ...change, ...readings, method, impossible: [], after: Object.fromEntries(after) }
  },
  resolveInput: (input, { user }) => (user ? { ...input, ...inputOfUser(user) } : input),
  title: ({ vmid }, { guest, method, test }) =>
    say(test?.level === 'none' ? 'attach.title-untested' : 'attach.title', {
      ...guestTitleParams(vmid, guest),
      thing: method?.name ?? '',
    }),
  checks: (_, readings) =>
    listChecks(
      configChecks(readings).filter(({ id }) => id !== 'same'),
      readings.guest && ownChecks(readings, readings.guest),
    ),
  confirm: ({ vmid }, { guest, method }) => (method.needsConfirmation ? displayName(vmid, guest) : null),
  steps: stepsOf,
  automaticRollback: (_, readings) =>
    readings.method.setting && {
      says: say(starts(readings) ? 'attach.rollback-start' : 'attach.rollback'),
      onFailureOf: [`check-${readings.guest?.node}`, 'mapping', 'change', 'start'],
      withinSec: 86_400,
    },
  impact: (_, readings) => ({ ...noImpact, downtime: restarts(readings) ? 'restart' : 'none' }),
  permissions: [{ privilege: 'VM.Config' }, permissionsOf],
})
