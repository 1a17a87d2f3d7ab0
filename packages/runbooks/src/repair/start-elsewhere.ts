import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import * as z from 'zod'
import { commandText } from '../channel/command-text.ts'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { guest, node } from '../form/fields.ts'
import { bestNode } from '../form/suggest.ts'
import { writeConfigAct } from '../guest/config/config-change.ts'
import { powerStep } from '../guest/power/step.ts'
import { displayName } from '../shared/guest/read-guest.ts'
import type { ConfiguredDisk, ConfiguredGuest, GuestNow, NodeLiveness, NodeNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step, Undo } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import { ageWithUnit } from '../shared/age.ts'
import { nodesOffDeclaration, nodeOffCheck, nodeBackReason } from '../shared/node/node-off.ts'
import { touched } from '../touched.ts'
import { suggestDirectoryRemoval } from './remove-directory.ts'
import { upgradeConfiguredGuest } from './upgrade-configured-guest.ts'

const Input = z.object({
  vmid: guest({ fits: ({ unknown, template }) => unknown === 'node-offline' && !template }),
  target: node({
    suggest: bestNode,
    label: 'elsewhere.target',
    fits: (row) => reachOf(row).isMember && !row.ghost,
  }),
  start: z.boolean().default(true),
})
type Input = z.infer<typeof Input>

type Readings = {
  guest: ConfiguredGuest | null
  life: NodeLiveness
  target: NodeNow | null
  quorate: boolean | null
  /** Disks that the target lacks; null if the guest's disks are not known. */
  missing: readonly ConfiguredDisk[] | null
  /** The age of the replica, for disks on the target's own storages. */
  replica: { ageSec: number | null } | null
  /** An interrupted migration may have left a half-copied disk on the target. */
  mayBePartial: boolean | null
  leavesFolder: boolean
}

/**
 * Starts a guest of a node that is off on another one. Its configuration is in the cluster file system, in the
 * directory of the node that it belongs to. If the old node were still running, moving the configuration would give one
 * disk two writers, so that node has to be proven off, and is checked again right before.
 */
export const guestStartElsewhere = defineRunbook<Input, Readings>({
  id: 'guest-start-elsewhere',
  input: Input,
  form: { title: 'elsewhere.form' },
  read: readForStart,
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'mayBePartial'>) => ({
      mayBePartial: null,
      ...old,
      guest: old.guest && upgradeConfiguredGuest(old.guest),
    }),
  },
  title: ({ vmid, target, start }, { guest }) =>
    say(start ? 'elsewhere.title' : 'elsewhere.title-move', { name: displayName(vmid, guest), target }),
  checks: (input, readings) =>
    readings.guest ? checksFor(input, readings, readings.guest) : [block('exists', say('check.guest-missing'))],
  steps: (input, { guest, missing }) => {
    if (!guest) return []
    const there = guestOnTarget(guest, input.target)
    const media = (missing ?? []).filter(({ cdrom }) => cdrom)
    return [
      { ...moveConfigStep(guest, input.target), undo: moveBack(guest, input.target) },
      ...(guest.lock === null ? [] : [removeStaleLockStep(there)]),
      ...stopIncomingMigrationSteps(guest, input.target),
      ...(media.length === 0 ? [] : [ejectStep(there, media)]),
      disksStep(there),
      ...(input.start ? [startStep(there, guest.node)] : []),
    ]
  },
  impact: (_, { replica }) => ({
    downtime: 'none',
    data: 'if-alive',
    says: replica ? say('elsewhere.costs-replica') : null,
  }),
  confirm: (_, { guest }) => guest && nodesOffDeclaration([guest.node]).text,
  declaration: (_, { guest, life }) => guest && nodesOffDeclaration([guest.node], life).says,
  permissions: [
    { privilege: 'Sys.Modify', on: '/' },
    ({ vmid }) => [{ path: `/vms/${vmid}`, privilege: 'VM.PowerMgmt' }],
  ],
  next: (_, { guest, leavesFolder: leaves }) => (guest && leaves ? [suggestDirectoryRemoval(guest.node)] : []),
})

/** The run may have waited since the configuration was moved, and the old node may be running the guest again. */
function startStep(there: GuestNow, from: string): Step {
  const start = powerStep('start', there)
  return { ...start, guard: async (pve) => (await nodeBackReason(pve, [from])) ?? (await start.guard?.(pve)) ?? null }
}

/** The target of a live migration has a process that still waits for the VM's memory, so PVE calls the VM running. */
export function stopIncomingMigrationSteps(guest: ConfiguredGuest, target: string): Step[] {
  if (guest.lock !== 'migrate' || guest.kind !== 'qemu') return []
  const title = say('elsewhere.end-incoming', { target })
  return [{ ...powerStep('stop', guestOnTarget(guest, target)), id: 'end-incoming', title, undo: 'nothing-to-undo' }]
}

/** Whether this is the last guest in a removed node's directory, which no page shows after the move. */
export async function isLastGuestOfRemovedNode(pve: PveReader, { node: from }: ConfiguredGuest): Promise<boolean> {
  const members = (await pve.cluster.membership())?.members
  return (
    members !== undefined &&
    !members.some(({ name }) => name === from) &&
    (await pve.node.configuredGuests(from)).length === 1
  )
}

async function readForStart({ vmid, target: name }: Input, pve: PveReader): Promise<Readings> {
  const [guest, nodes, quorate] = await Promise.all([
    pve.guest.configured(vmid),
    pve.cluster.nodes(),
    pve.cluster.quorate(name),
  ])
  const target = nodes.find((candidate) => candidate.name === name) ?? null
  if (!guest || !target?.isMember)
    return {
      guest: guest && { ...guest },
      life: 'silent',
      target,
      quorate,
      missing: null,
      mayBePartial: null,
      replica: null,
      leavesFolder: false,
    }
  const [life, missing, replicas, leaves, storages] = await Promise.all([
    pve.node.liveness(guest.node),
    guest.disks && missingOn(pve, guest, { node: name, disks: guest.disks }),
    pve.guest.replicas(vmid),
    isLastGuestOfRemovedNode(pve, guest),
    pve.storage.on(name),
  ])
  const job = replicas.find((replica) => replica.target === name)
  // Removing a node deletes its replication jobs but not the copies: a disk on the target's own storage is one.
  const isCopy = (guest.disks ?? []).some(
    (disk) => !disk.cdrom && storages.some((storage) => storage.storage === storageOf(disk) && !storage.shared),
  )
  const ageSec = job && job.syncedAt !== null ? pve.now() - job.syncedAt : null
  return {
    guest: { ...guest },
    life,
    target: { ...target },
    quorate,
    missing,
    replica: job || isCopy ? { ageSec } : null,
    mayBePartial: isCopy && guest.lock === 'migrate',
    leavesFolder: leaves,
  }
}

/** Whether a node has all disks of another node's guest; null if they are not known. */
export async function hasDisksOn(pve: PveReader, guest: ConfiguredGuest, name: string): Promise<boolean | null> {
  const disks = guest.disks?.filter(({ cdrom }) => !cdrom)
  return disks ? (await missingOn(pve, guest, { node: name, disks })).length === 0 : null
}

/** Read on the target itself: a volume that is listed there can be used there, whether shared or replicated. */
async function missingOn(
  pve: PveReader,
  { kind }: Pick<ConfiguredGuest, 'kind'>,
  { node: name, disks }: { node: string; disks: readonly ConfiguredDisk[] },
): Promise<ConfiguredDisk[]> {
  const places = new Map(disks.map((disk) => [`${storageOf(disk)} ${contentOf(kind, disk)}`, disk]))
  const found = new Set<string>()
  const there = new Set((await pve.storage.on(name)).filter(({ active }) => active).map(({ storage }) => storage))
  for (const disk of places.values()) {
    const storage = storageOf(disk)
    if (!there.has(storage)) continue
    for (const { volid } of await pve.storage.files({ node: name, storage, content: contentOf(kind, disk) }))
      found.add(volid)
  }
  return disks.filter(({ volid }) => !found.has(volid))
}

const storageOf = ({ volid }: ConfiguredDisk): string => volid.split(':')[0] ?? ''
const contentOf = (kind: ConfiguredGuest['kind'], { cdrom }: ConfiguredDisk): string =>
  cdrom ? 'iso' : kind === 'lxc' ? 'rootdir' : 'images'

function checksFor({ target: name, start }: Input, readings: Readings, guest: ConfiguredGuest): RunCheck[] {
  const { target, quorate, life } = readings
  if (guest.node === name) return [block('target', say('migrate.same', { target: name }))]
  if (!target) return [block('target', say('migrate.no-target', { target: name }))]
  if (!target.isMember) return [block('target', say('migrate.away', { target: name }))]
  return listChecks(
    nodeOffCheck(guest.node, life),
    quorateCheck({ quorate }),
    guest.template && start && block('template', say('check.template', { name: guest.name })),
    haCheck(guest),
    diskChecks(readings, guest, name),
    target.memoryFree !== null &&
      target.memoryFree < guest.memory &&
      warn('memory', say('migrate.memory', { target: name })),
    guest.lock !== null && warn('lock', say('elsewhere.lock', { lock: guest.lock, node: guest.node })),
  )
}

/** HA moves its guests itself after it has fenced the node; a configuration that was moved before confuses it. */
const haCheck = ({ ha }: ConfiguredGuest): RunCheck[] =>
  ha.managed ? [block('ha', say('elsewhere.ha', { state: ha.state ?? '?' }))] : []

function diskChecks({ missing, replica, mayBePartial }: Readings, guest: ConfiguredGuest, target: string): RunCheck[] {
  if (missing === null) return [warn('disks', say('elsewhere.disks-unknown'))]
  const gone = missing.filter(({ cdrom }) => !cdrom)
  if (gone.length > 0)
    return [
      block(
        'disks',
        say('elsewhere.disks-gone', { volid: gone[0]?.volid ?? '', node: guest.node, count: gone.length }),
      ),
    ]
  const media = missing.map(({ volid }) => warn(`media-${volid}`, say('elsewhere.media', { volid, target })))
  if (!replica) return [ok('disks', say('elsewhere.disks', { target })), ...media]
  // Only a finished replication shows that the target has ever had the whole disk.
  if (mayBePartial && replica.ageSec === null)
    return [block('replica', say('elsewhere.partial', { target, node: guest.node }))]
  return listChecks(
    warn('replica', sayReplica(replica, target)),
    mayBePartial && warn('partial', say('elsewhere.partly-updated', { target })),
    media,
  )
}

function sayReplica({ ageSec }: NonNullable<Readings['replica']>, target: string): TranslatableMessage {
  if (ageSec === null) return say('elsewhere.replica-unknown', { target })
  const { unit, count } = ageWithUnit(ageSec)
  return say(`elsewhere.replica-${unit}`, { target, count })
}

/** The guest as it will be on the target node, after its configuration was moved. */
export const guestOnTarget = (guest: ConfiguredGuest, target: string): GuestNow => ({
  vmid: guest.vmid,
  kind: guest.kind,
  name: guest.name,
  lock: guest.lock,
  template: guest.template,
  memory: guest.memory,
  tags: guest.tags,
  ha: guest.ha,
  node: target,
  status: 'stopped',
  qmp: null,
  qemuAnswers: true,
  uptime: 0,
})

/** The step that assigns a guest of a node that is off to another node. */
export function moveConfigStep({ vmid, kind, node: from, name }: ConfiguredGuest, target: string): Step {
  const isThere = async (pve: PveReader) => (await pve.guest.configured(vmid))?.node === target
  return {
    id: 'move',
    title: say('elsewhere.move', { name, target }),
    act: { kind: 'shell', node: target, command: { name: 'guest-config-move', kind, vmid, from, to: target } },
    change: [{ what: 'node', from, to: target }],
    isAlreadyDone: isThere,
    // Asking a node that is off takes seconds, in which the user may already run the command from the plan.
    guard: async (pve) => (await nodeBackReason(pve, [from])) ?? stillFiled(pve, vmid, [from, target]),
    verify: async (pve) => ((await isThere(pve)) ? null : say('elsewhere.not-moved', { node: from })),
    isUnchanged: async (pve) => (await pve.guest.configured(vmid))?.node === from,
    undo: { notPossible: say('elsewhere.undo', { node: from }) },
  }
}

/** The user runs this command, because SSH access never takes a guest away from a node that is online. */
function moveBack({ vmid, kind, node: home, name }: ConfiguredGuest, target: string): Undo {
  const isStopped = `${kind === 'qemu' ? 'qm' : 'pct'} status ${vmid} | grep -q stopped`
  const move = commandText({ name: 'guest-config-move', kind, vmid, from: target, to: home })
  const says = say('elsewhere.move-back', { name, node: home })
  return {
    says,
    act: () => ({
      kind: 'person',
      touches: [touched.guest({ vmid })],
      noEffects: 'moves only the configuration of a guest that is off',
      says,
      commands: [onNodes([target], [`${isStopped} && ${move}`])],
    }),
    async guard(pve) {
      if ((await pve.guest.configured(vmid))?.node === home) return null
      const now = await pve.guest.find(vmid)
      return now?.node === target && now.status === 'stopped' ? null : say('elsewhere.undo', { node: home })
    },
    verify: async (pve) =>
      (await pve.guest.configured(vmid))?.node === home ? null : say('elsewhere.not-moved', { node: target }),
    untilDone: true,
  }
}

async function stillFiled(pve: PveReader, vmid: number, nodes: readonly string[]): Promise<TranslatableMessage | null> {
  const now = await pve.guest.configured(vmid)
  if (!now) return say('power.gone')
  return nodes.includes(now.node) ? null : say('power.moved', { node: now.node })
}

/** Removes a lock that belonged to a task on the node that is off. */
export function removeStaleLockStep({ vmid, kind, node: at, lock }: GuestNow): Step {
  return {
    id: 'unlock',
    title: say('lock.step-clear'),
    act: { kind: 'shell', node: at, command: { name: 'guest-unlock', kind, vmid } },
    change: [{ what: 'lock', from: lock, to: null }],
    isAlreadyDone: async (pve) => (await pve.guest.find(vmid))?.lock === null,
    verify: async (pve) => ((await pve.guest.find(vmid))?.lock === null ? null : say('lock.still-there')),
    undo: { notPossible: say('lock.undo') },
  }
}

/** PVE does not start a guest if the image in its CD drive is missing. */
function ejectStep(there: GuestNow, media: readonly ConfiguredDisk[]): Step {
  const wanted = Object.fromEntries(media.map(({ key }) => [key, 'none,media=cdrom']))
  const isOut = async (pve: PveReader) => {
    const { values } = await pve.guest.config(there)
    return media.every(({ key, volid }) => !(values[key] ?? '').startsWith(volid))
  }
  return {
    id: 'eject',
    title: say('elsewhere.eject'),
    act: writeConfigAct(there, wanted, null),
    change: media.map(({ key, volid }) => ({ what: key, from: volid, to: 'none' })),
    isAlreadyDone: isOut,
    verify: async (pve) => ((await isOut(pve)) ? null : say('elsewhere.not-ejected')),
    undo: 'nothing-to-undo',
  }
}

/**
 * The guest's whole configuration can only be read now. It must not be started if the node lacks any of its disks or
 * devices.
 */
function disksStep(there: GuestNow): Step {
  return {
    id: 'disks',
    title: say('elsewhere.disks-step', { target: there.node }),
    act: null,
    async verify(pve) {
      const disks = await pve.guest.disks(there)
      const [gone] = await missingOn(pve, there, { node: there.node, disks })
      return gone ? say('elsewhere.disk-missing', { volid: gone.volid, target: there.node }) : null
    },
    undo: 'nothing-to-undo',
  }
}
