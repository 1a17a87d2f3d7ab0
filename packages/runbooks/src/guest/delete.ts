import { hasCause } from '@steward/causes'
import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { baseTemplateVmid, isEmptyVmConfig, isSettingEnabled, ownerOfVolume, parseDisks } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, inform, listChecks, ok, warn } from '../define-runbook.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow, GuestLocation, LiveTask, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable, PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { findStrayDisks, noStrayDisks, type StrayDisks } from './backup/stray-disks.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { removeFileStep } from '../storage/delete-file.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { unlockGuestStep, readLock, lockReadingDefaults, type LockReadings } from './power/clear-lock.ts'
import { powerStep } from './power/step.ts'
import { guestExistsCheck, lockFileChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { guestFingerprint, matchesFingerprint, type GuestFingerprint } from '../shared/guest/identity.ts'
import { displayName, nameWithVmid, requireGuest, Vmid } from '../shared/guest/read-guest.ts'
import { isOnStandby } from '../shared/guest/standby.ts'
import { guestTargetState } from '../shared/guest/target-state.ts'
import { storagesOfData } from './backup/full-storage.ts'
import { readUnprovenRestore } from '../shared/guest/unproven-restore.ts'
import { creationLocks } from '../ways-out/creation-locks.ts'

const Input = z.object({
  vmid: Vmid,
  /** Only deletes the guest if it is incomplete, because a complete guest may have that VMID by now. */
  halfMade: z.literal(true).optional(),
  /** Stops a running guest first. */
  stop: z.literal(true).optional(),
  /** Only deletes the guest while it is the standby of this one. */
  replacedBy: Vmid.optional(),
})
type Use = { id: string; says: TranslatableMessage }
type Readings = LockReadings &
  StrayDisks & {
    protectedNow: boolean
    tasks: readonly LiveTask[]
    doomed: GuestFingerprint | null
    /** Linked clones that depend on this template's disks. */
    neededBy: readonly string[]
    /** What else loses the guest. Missing in the runs of earlier releases. */
    uses?: readonly Use[]
    /** Set if a restore has left the guest incomplete, but without a lock. */
    remains?: { unusedVolumes: readonly string[] }
    isReplaced?: boolean
  }

/** Removes a guest with its disks. An incomplete guest is unlocked first, if its lock is proven to be left over. */
export const guestDelete = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-delete',
  input: Input,
  traits: { batchTitle: ({ length: count }) => say('many.title-delete', { count }) },
  async read({ vmid, halfMade, replacedBy }, pve) {
    const readings = await readLock(vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, doomed: null, protectedNow: false, tasks: [], neededBy: [], ...noStrayDisks }
    const config = await pve.guest.config(guest)
    const { values } = config
    const tasks = (await pve.node.activeTasks(guest.node)).filter((task) => task.id === String(vmid))
    const isRemains =
      halfMade &&
      (isEmptyVmConfig(values) || (await readUnprovenRestore(guest, await pve.cluster.leftovers(), pve)) !== null)
    const unusedVolumes = parseDisks(values).flatMap(({ role, volume }) => (role === 'unused' ? volume : []))
    return {
      ...readings,
      ...(isRemains && { remains: { unusedVolumes } }),
      ...(replacedBy && { isReplaced: isOnStandby(values) && (await pve.guest.find(replacedBy)) !== null }),
      doomed: guestFingerprint(config),
      protectedNow: isSettingEnabled(values, 'protection'),
      tasks: [...tasks],
      uses: await readUses(vmid, pve),
      ...(await findStrayDisks(guest, values, pve)),
      neededBy: guest.template ? await findLinkedClones(guest, storagesOfData(values), pve) : [],
    }
  },
  stored: upgradeWithDefaults(4, { ...lockReadingDefaults, doomed: null, ...noStrayDisks }),
  title: ({ vmid }, { guest }) => say('delete.title', { name: nameWithVmid(vmid, guest), vmid }),
  checks: (input, readings) =>
    listChecks(
      guestExistsCheck(readings),
      input.halfMade &&
        readings.guest &&
        !readings.remains &&
        !creationLocks.has(readings.guest.lock ?? '') &&
        block('whole', say('delete.whole', { name: readings.guest.name })),
      readings.isReplaced === false &&
        block('replaced', say('delete.not-replaced', { vmid: input.vmid, other: input.replacedBy ?? '' })),
      readings.guest && checksFor(readings, readings.guest, input.stop),
      readings.uses?.map(({ id, says }) => inform(id, says)),
    ),
  steps: ({ stop }, readings) => {
    const guest = requireGuest(readings)
    return [
      ...(guest.lock ? [unlockGuestStep(readings, guest)] : []),
      ...(stop && guest.status !== 'stopped' ? [stopStep(guest, readings.doomed)] : []),
      destroyStep(guest, readings.doomed),
      ...readings.strayDisks.map((volid, index) => ({
        ...removeFileStep({ node: guest.node, volid }),
        id: `remove-${index}`,
      })),
    ]
  },
  impact: () => ({ downtime: 'for-good', data: 'lost', says: say('delete.costs') }),
  confirm: ({ vmid }, { guest }) => displayName(vmid, guest),
  permissions: [{ privilege: 'VM.Allocate', on: guestAclPath }],
})

/** PVE removes the guest's permissions with it. Those of Steward's tokens show as their schedule or board. */
async function readUses(vmid: number, pve: PveReader): Promise<Use[]> {
  const [acl, dependents] = await Promise.all([
    pve.get('/access/acl').catch(nullIfUnreadable),
    pve.access.dependents(vmid),
  ])
  const holders = new Set(
    acl?.flatMap(({ path, type, ugid }) => (path === `/vms/${vmid}` && type !== 'token' ? ugid : [])),
  )
  return [
    ...(holders.size > 0
      ? [{ id: 'shared', says: say('delete.shared', { names: [...holders].toSorted().join(', ') }) }]
      : []),
    ...dependents.map(({ kind, id, params }) => ({
      id: `${kind}-${id}`,
      says: say(kind === 'board' ? 'delete.on-board' : 'delete.in-schedule', params),
    })),
  ]
}

function checksFor(readings: Readings, guest: GuestNow, stop = false): RunCheck[] {
  const { protectedNow, tasks, neededBy, strayDisks, uncertainDisks } = readings
  return listChecks(
    guest.status === 'stopped' && ok('off', say('delete.off')),
    guest.status !== 'stopped' && (stop ? warn('off', say('delete.stops')) : block('off', say('delete.runs'))),
    // A restored VM lists every volume with its VMID as unused, also one that has survived from the original.
    readings.remains?.unusedVolumes.map((volid) => block(`unused-${volid}`, say('delete.older-volume', { volid }))),
    protectedNow && block('protection', say('delete.protected')),
    tasks.map((task) => block('task', say('delete.task', { type: task.type, user: task.user }))),
    lockChecks(readings, guest),
    strayDisks.length > 0 && warn('stray-disks', say('restore-test.stray-disks', { names: strayDisks.join(', ') })),
    uncertainDisks.length > 0 &&
      warn('uncertain-disks', say('restore-test.uncertain-disks', { names: uncertainDisks.join(', ') })),
    guest.ha.managed && warn('ha', say('delete.ha')),
    neededBy.length > 0
      ? block('clones', say('delete.needed', { count: neededBy.length, names: neededBy.join(', ') }))
      : guest.template && warn('template', say('delete.template')),
  )
}

/**
 * The linked clones of a template. They are checked first, because PVE would destroy all other disks before it fails at
 * one that a clone needs.
 */
export async function findLinkedClones(
  { node, kind, vmid }: GuestLocation,
  storages: readonly string[],
  pve: PveReader,
): Promise<string[]> {
  const content = kind === 'qemu' ? 'images' : 'rootdir'
  const volumes = await Promise.all(
    [...new Set(storages)].map((storage) => pve.storage.files({ node, storage, content }).catch(whenUnseen)),
  )
  const clones = volumes
    .flat()
    .flatMap(({ volid }) => (baseTemplateVmid(volid) === vmid ? (ownerOfVolume(volid)?.toString() ?? []) : []))
  return Promise.all([...new Set(clones)].toSorted().map(async (id) => (await pve.guest.find(Number(id)))?.name ?? id))
}

/** The storage is hidden, or cannot be reached now: PVE checks it itself, which the plan mentions. */
function whenUnseen(error: unknown): [] {
  if (error instanceof ReadRefused || error instanceof PveUnreachable) return []
  throw error
}

/** No task owns the lock; `half-made` is the state of an incomplete guest. */
const ownerless = new Set(['left-over-lock', 'half-made'])

function lockChecks(readings: Readings, guest: GuestNow): RunCheck[] {
  if (guest.lock === null) return lockFileChecks(readings)
  const leftOver =
    creationLocks.has(guest.lock) && ownerless.has(readings.stuck?.verdict ?? '') && readings.elsewhere === null
  return leftOver && readings.unasked.length === 0
    ? [warn('lock', say('delete.half-made', { lock: guest.lock })), ...lockFileChecks(readings)]
    : unlockedChecks(readings)
}

/**
 * A user whose permissions come from its pool can no longer see a removed guest; in that case PVE's task is the proof.
 */
async function isGone(pve: PveReader, guest: GuestNow): Promise<boolean> {
  try {
    return (await pve.guest.find(guest.vmid)) === null
  } catch (error) {
    if (!(error instanceof ReadRefused)) throw error
    const last = await pve.guest.lastTask(guest)
    const end = last && /^(qm|vz)destroy$/.test(last.type) ? await pve.task.end(last.upid) : null
    if (end?.outcome === 'ok' || end?.outcome === 'warnings') return true
    throw error
  }
}

/**
 * The step that destroys a guest. `doomed` is the guest as it was when its removal was decided; another guest, or one
 * with other disks, is not touched.
 */
export function destroyStep(guest: GuestNow, doomed: GuestFingerprint | null = null): Step {
  const { node, kind, vmid } = guest
  return {
    id: 'destroy',
    title: say('delete.step'),
    act: pveAct('DELETE /nodes/{node}/{kind}/{vmid}', {
      path: { node, kind, vmid },
      parameters: { purge: true },
      shell: [kind === 'qemu' ? 'qm' : 'pct', 'destroy', String(vmid), '--purge', '1'],
      task: { types: ['qmdestroy', 'vzdestroy'], id: String(vmid) },
    }),
    effects: [{ kind: 'deletes-disks', guest, by: 'removal' }],
    ...(doomed && { deletes: [doomed.digest] }),
    isAlreadyDone: async (pve) => (await pve.guest.find(vmid)) === null,
    targetState: guestTargetState(guest),
    async guard(pve) {
      const now = await pve.guest.find(vmid)
      if (now && (now.status !== 'stopped' || !(await isConfirmedGuest(now, { guest, doomed }, pve))))
        return say('delete.changed')
      return lostQuorumReason(pve, node)
    },
    verify: async (pve) => ((await isGone(pve, guest)) ? null : say('delete.still-there')),
    // A node notices a lost link only after some seconds, so the guard cannot rule this out.
    explainFailure: ({ words }) => (hasCause(words, 'no-quorum') ? say('delete.lost-quorum', { node }) : null),
    undo: { notPossible: say('delete.undo') },
  }
}

function stopStep(guest: GuestNow, doomed: GuestFingerprint | null): Step {
  return {
    ...powerStep('stop', guest),
    async guard(pve) {
      const now = await pve.guest.find(guest.vmid)
      return now && (await isConfirmedGuest(now, { guest, doomed }, pve)) ? null : say('delete.changed')
    },
  }
}

/** The VMID may belong to another guest since the run began to wait. */
const isConfirmedGuest = async (
  now: GuestNow,
  { guest, doomed }: { guest: GuestNow; doomed: GuestFingerprint | null },
  pve: PveReader,
): Promise<boolean> =>
  now.node === guest.node &&
  now.name === guest.name &&
  (!doomed || matchesFingerprint(doomed, (await pve.guest.config(now)).values))

/** Without quorum, PVE destroys the disks and then fails at the configuration. */
export const lostQuorumReason = async (pve: PveReader, node: string): Promise<TranslatableMessage | null> =>
  (await pve.cluster.quorate(node, { fresh: true })) === true ? null : say('delete.no-quorum')
