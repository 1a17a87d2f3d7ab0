import { type RunCheck, textPropertiesOf } from '@steward/contracts'
import { isVersionAtLeast, getOwnProperty } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, ok, offering, warn } from '../../define-runbook.ts'
import { guest, node, storage } from '../../form/fields.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, MigrationNow, NodeNow, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { stopTaskAct } from '../../shared/stop-task.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { deviceProblemChecks, readNetworkCardProblems, type DeviceProblem } from '../../shared/guest/network-devices.ts'
import { readMissingDisks } from '../../shared/guest/next-start.ts'
import { guestMovedReason } from '../power/step.ts'
import {
  guestExistsCheck,
  haStateChecks,
  notOwnGuestChecks,
  qemuRespondsChecks,
  unlockedChecks,
} from '../../shared/guest/checks.ts'
import { readHostPathProblems } from '../../shared/guest/host-paths.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../../shared/guest/read-guest.ts'
import {
  noVolumes,
  readMigrationVolumes,
  spaceForMigration,
  migrationVolumeChecks,
  type VolumeReadings,
} from './migrate-volumes.ts'
import { readFailedTargetStorages } from './target-storages.ts'
import { leaveRuleRequest, readMoveBack, type MoveBack } from '../../ha/move-back.ts'

const Input = z.object({
  vmid: guest(),
  target: node({ fits: ({ name, ghost }, about) => name !== about.guest?.node && !ghost }),
  /** Target storage of local disks; null: storages of the same name. */
  storage: storage({
    label: 'migrate.storage',
    help: 'migrate.storage-why',
    none: 'migrate.storage-same',
    fits: (row, { typed, guest: moved }) =>
      row.node === typed['target'] && row.content.includes(moved?.kind === 'lxc' ? 'rootdir' : 'images'),
  })
    .nullable()
    .default(null),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings & {
  target: NodeNow | null
  own: NodeNow | null
  /** PVE's own check; null for a container before PVE 9, which has none. */
  allowed: MigrationNow | null
  disks: VolumeReadings
  /** Missing disks, and storages that have failed on the target. */
  gone: DeviceProblem[]
  /** Network cards that the target cannot connect. */
  cards: DeviceProblem[]
  /** Directories and devices that the target lacks, as seen over SSH. */
  paths: DeviceProblem[]
  moveBack: MoveBack | 'unknown' | null
}

/** Moves a guest to another node; HA moves the guests that it manages (docs/dev/pve-behaviour.md §4.6). */
export const guestMigrate = defineRunbook<Input, Readings>({
  id: 'guest-migrate',
  input: Input,
  traits: {
    hasReachedGoal({ vmid, target }, guestOf) {
      const guest = guestOf(String(vmid))
      return guest?.state === 'running' && guest.node === target && guest.unknown === null && guest.lock === null
    },
    batchTitle(inputs) {
      const [target, ...others] = new Set(inputs.map((input) => textPropertiesOf(input)['target']))
      return say('many.title-migrate', {
        count: inputs.length,
        ...(target !== undefined && others.length === 0 && { target, context: 'to' }),
      })
    },
  },
  form: { title: 'migrate.form' },
  async read({ vmid, target, storage }, pve) {
    const readings = await readGuest(vmid, pve)
    const nodes = await pve.cluster.nodes()
    const named = (name: string | undefined) => nodes.find((node) => node.name === name) ?? null
    const { guest } = readings
    const goes = guest !== null && named(target)?.isMember === true && guest.node !== target && guest.lock === null
    const allowed = goes ? await pve.guest.migration(guest, target) : null
    const disks = goes
      ? await readMigrationVolumes(guest, target, {
          pve,
          disks: guest.kind === 'qemu' ? (allowed?.localDisks ?? null) : null,
        })
      : noVolumes
    const lines = (goes ? await pve.guest.atNextStart(guest) : null) ?? {}
    const failedStorages = goes
      ? await readFailedTargetStorages(guest, { target, storage, localVolumes: disks.volumes }, pve)
      : []
    return {
      ...readings,
      target: named(target),
      own: named(guest?.node),
      allowed,
      moveBack: goes ? await readMoveBack(guest, target, pve) : null,
      disks,
      gone: goes ? [...(await readMissingDisks(guest, pve)), ...failedStorages] : [],
      cards: goes ? await readNetworkCardProblems(lines, { kind: guest.kind, node: target }, pve) : [],
      // Without SSH access, the warning about shared directories says what was not checked.
      paths: (await readHostPathProblems(target, lines, pve)).filter(({ unchecked }) => !unchecked),
    }
  },
  stored: upgradeWithDefaults(3, { moveBack: null, gone: [], cards: [], paths: [] }),
  title: ({ vmid, target }, { guest }) => say('migrate.title', { ...guestTitleParams(vmid, guest), target }),
  checks: (input, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(input, readings, readings.guest)),
  jointWarnings: memoryWarnings,
  steps: (input, readings) => [migrateStep(input, readings, requireGuest(readings))],
  impact: (_, { guest, disks }) => ({
    downtime: guest?.status !== 'running' ? 'none' : guest.kind === 'lxc' ? 'restart' : 'maybe',
    data: 'none',
    says: disks.volumes.length > 0 ? say('migrate.copies') : null,
  }),
  permissions: [
    { privilege: 'VM.Migrate', on: guestAclPath },

    ({ vmid, storage }) =>
      storage === null
        ? []
        : [
            { path: `/vms/${vmid}`, privilege: 'VM.Config.Disk' },
            { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
          ],
  ],
})

function checksFor(input: Input, readings: Readings, guest: GuestNow): RunCheck[] {
  return listChecks(
    quorateCheck(readings),
    unlockedChecks(readings),
    qemuRespondsChecks(readings),
    haStateChecks(readings),
    haChecks(input, readings, guest),
    targetChecks(input, readings, guest),
    deviceChecks(readings, guest),
    migrationVolumeChecks(guest, input, readings.disks),
    copyCheck(readings, input),
    // Disks are needed in any case. A running guest is started on the target, and a container that cannot start stays
    // off.
    deviceProblemChecks(readings.gone),
    deviceProblemChecks([...readings.cards, ...readings.paths], guest.status === 'running'),
    // A running container is stopped for its migration, which has its own check.
    !(guest.kind === 'lxc' && guest.status === 'running') && notOwnGuestChecks(readings),
  )
}

function memoryWarnings(all: readonly Readings[]): RunCheck[] {
  const arriving = all.flatMap(({ guest, target }) => (guest?.status === 'running' && target ? { guest, target } : []))
  return [...Map.groupBy(arriving, ({ target }) => target.name)].flatMap(([target, here]) => {
    const needed = here.reduce((sum, { guest }) => sum + guest.memory, 0)
    const isShort = here.length > 1 && needed > (here[0]?.target.memoryFree ?? Infinity)
    return isShort ? { ...warn(`memory-${target}`, say('migrate.memory-together', { target })), advisory: true } : []
  })
}

function targetChecks(input: Input, { target, own, allowed, disks }: Readings, guest: GuestNow): RunCheck[] {
  const name = input.target
  if (guest.node === name) return [block('target', say('migrate.same', { target: name }))]
  if (!target) return [block('target', say('migrate.no-target', { target: name }))]
  if (!target.isMember) return [block('target', say('migrate.away', { target: name }))]
  const refused = whyNotThere(input, allowed, disks)
  const room = guest.status === 'running' && target.memoryFree !== null && target.memoryFree < guest.memory
  return listChecks(
    refused.length === 0 ? ok('target', say('migrate.target', { target: name })) : refused,
    target.maintenance && warn('maintenance', say('migrate.maintenance', { target: name })),
    room && warn('memory', say('migrate.memory', { target: name })),
    guest.status === 'running' &&
      target.memoryFree === null && {
        ...warn('memory', say('config.memory-unchecked', { node: name })),
        unchecked: true as const,
      },
    older(target.version, own?.version) && warn('version', say('migrate.older', { target: name })),
    guest.kind === 'lxc' && guest.status === 'running' && warn('restart', say('migrate.lxc-restart')),
  )
}

/** An older QEMU may not accept the state of a VM that was started by a newer one. */
const older = (target: string | null, own: string | null | undefined): boolean =>
  target && own ? !isVersionAtLeast(target, own) : false

/** PVE's reasons against this target; local disks that move to another storage do not need their own one there. */
function whyNotThere(
  { target, storage }: Input,
  allowed: MigrationNow | null,
  { volumes }: VolumeReadings,
): RunCheck[] {
  const why = allowed && getOwnProperty(allowed.refused, target)
  if (!why) return []
  const local = new Set(volumes.map(({ volid }) => volid.split(':')[0]))
  return [
    ...why.storages
      .filter((name) => storage === null || !local.has(name))
      .map((name) => block(`storage-${name}`, say('migrate.no-storage', { storage: name, target }))),
    ...why.devices.map((device) => block(`device-${device}`, say('migrate.no-mapping', { device, target }))),
    ...why.ha.map((sid) => block(`ha-${sid}`, say('migrate.ha-blocks', { sid, target }))),
  ]
}

/**
 * HA only accepts the target node (qemu-server: src/PVE/API2/Qemu.pm, pve-container: src/PVE/API2/LXC.pm, migrate_vm).
 */
function haChecks({ storage, target }: Input, { allowed, moveBack }: Readings, guest: GuestNow): RunCheck[] {
  const along = allowed?.together ?? []
  return listChecks(
    guest.ha.managed && storage !== null && block('ha-storage', say('migrate.ha-storage')),
    moveBack && moveBackCheck(moveBack, guest),
    along.length > 0 && warn('ha-along', say('migrate.ha-along', { names: along.join(', '), target })),
  )
}

const moveBackParams = ({ rule, nodes }: MoveBack, { name }: GuestNow) => ({
  name,
  haRule: rule,
  nodes: nodes.join(', '),
})

function moveBackCheck(moveBack: MoveBack | 'unknown', guest: GuestNow): RunCheck {
  if (moveBack === 'unknown') return { ...warn('ha-rule', say('migrate.ha-unchecked')), unchecked: true }
  const check = warn('ha-rule', say('migrate.ha-moves-back', moveBackParams(moveBack, guest)))
  return { ...check, advisory: true, ...(leaveRuleRequest(moveBack) && offering('ha-rule')) }
}

function deviceChecks({ allowed }: Readings, guest: GuestNow): RunCheck[] {
  const tied = allowed?.localDevices ?? []
  const mapped = guest.status === 'running' ? (allowed?.mappedDevices ?? []) : []
  return [
    ...tied.map((device) => block(`device-${device}`, say('migrate.local-device', { device }))),
    ...mapped.map((device) => block(`device-${device}`, say('migrate.mapped-device', { device }))),
  ]
}

function copyCheck({ disks }: Readings, { storage }: Input): RunCheck[] {
  const count = disks.volumes.filter((volume) => !volume.cdrom).length
  if (count === 0) return []
  const key = storage === null ? 'migrate.local-disks' : 'migrate.local-disks-to'
  return [warn('disks', say(key, { count, storage: storage ?? '' }))]
}

/** The step of one migration, also used by other runs. */
export function migrateStep(
  { target, storage }: Pick<Input, 'target' | 'storage'>,
  { allowed, disks, moveBack }: Pick<Readings, 'allowed'> & Partial<Pick<Readings, 'disks' | 'moveBack'>>,
  guest: GuestNow,
): Step {
  const { node, kind, vmid } = guest
  const runs = guest.status === 'running'
  const local = (allowed?.localDisks.length ?? 0) > 0
  const localVolumes = disks?.volumes ?? allowed?.localDisks ?? []
  const parameters = {
    target,
    ...(runs && (kind === 'qemu' ? { online: true } : { restart: true })),
    ...(kind === 'qemu' && local && { 'with-local-disks': true }),
    ...(storage !== null && { [kind === 'qemu' ? 'targetstorage' : 'target-storage']: storage }),
  }
  const options = Object.entries(parameters).flatMap(([key, value]) =>
    key === 'target' ? [] : [`--${key}`, value === true ? '1' : String(value)],
  )
  const returns = moveBack && moveBack !== 'unknown'
  const lastTaskOnTarget = (pve: PveReader) => pve.guest.lastTask({ node: target, vmid })
  return {
    id: 'migrate',
    title: say('migrate.step', { target }),
    act: pveAct('POST /nodes/{node}/{kind}/{vmid}/migrate', {
      path: { node, kind, vmid },
      parameters,
      shell: [kind === 'qemu' ? 'qm' : 'pct', 'migrate', String(vmid), target, ...options],
      task: { types: ['qmigrate', 'vzmigrate', 'hamigrate'], id: String(vmid) },
    }),
    change: [{ what: 'node', from: node, to: target }],
    effects: [
      ...(runs && kind === 'lxc' ? [{ kind: 'stops-guest', node, guest, after: 'restarts' } as const] : []),
      // Replicated disks are there already.
      ...(disks?.replicatedTo.includes(target) ? [] : spaceForMigration(localVolumes, { target, storage })),
    ],
    isAlreadyDone: async (pve) => (await pve.guest.find(vmid))?.node === target,
    async guard(pve) {
      const moved = await guestMovedReason(pve, guest)
      if (moved) return moved
      // In a node's update, a migration may come long after the plan.
      const [failed] = await readFailedTargetStorages(guest, { target, storage, localVolumes }, pve)
      return failed?.says ?? null
    },
    remark: async () => (returns ? say('migrate.ha-will-move', moveBackParams(moveBack, guest)) : null),
    retry: retryAfterCleanUp(guest),
    ...(returns && { capture: async (pve) => (await lastTaskOnTarget(pve))?.upid ?? '' }),
    async verify(pve, before) {
      // HA may move the guest on before a poll has seen it on the target. That migration proves its arrival.
      const onward = returns ? await lastTaskOnTarget(pve).catch(nullIfUnreadable) : null
      if (onward && onward.upid !== before && /^(q|vz)migrate$/.test(onward.type)) return null
      const now = await pve.guest.find(vmid)
      if (!now) return say('migrate.nowhere')
      if (now.node !== target) return say('migrate.not-moved', { node: now.node })
      if (now.lock !== null) return say('migrate.locked', { lock: now.lock })
      return runs && now.status !== 'running' ? say('migrate.not-running', { target }) : null
    },
    // HA's own task has ended by then, and PVE does not report its failed migration to the user.
    async abortReason(pve) {
      const isOnline = (await pve.cluster.nodes()).some(({ name, isMember }) => name === target && isMember)
      return isOnline || (await pve.node.liveness(target)) === 'online'
        ? null
        : say('engine.node-offline', { node: target })
    },
    async isUnchanged(pve) {
      const now = await pve.guest.find(vmid)
      return now !== null && now.node === node && now.lock === null && now.status === guest.status
    },
    // After a join or a reinstallation, some nodes may lack the keys of others.
    waitSec: guest.ha.managed ? 600 : 60,
    stopTask: (upid) => stopTaskAct(node, upid),
    undo: { notPossible: say('migrate.undo', { node }) },
  }
}
