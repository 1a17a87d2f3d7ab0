import type { RunCheck } from '@steward/contracts'
import { isSnapshotName, parseDisks, suggestSnapshotName } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../../define-runbook.ts'
import { guest as guestField, text, toggle } from '../../form/fields.ts'
import { refinementError } from '../../form/form.ts'
import { guestAclPath } from '../../permissions.ts'
import type { GuestNow, PveReader, SnapshotNow } from '../../pve-reader.ts'
import { timeParameter, say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import { deviceProblemChecks, type DeviceProblem } from '../../shared/guest/network-devices.ts'
import { readMissingDisks } from '../../shared/guest/next-start.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../../shared/guest/checks.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { readSnapshotObstacles, snapshotObstacleMessage, whyNoSnapshot } from './snapshot-storages.ts'
import { devicesBlockingStateSave } from './vmstate.ts'
import { receiptPermission } from '../../channel/receipt.ts'
import { readRollbackDatasets, rollbackCheckStep } from './rollback-check.ts'

/** PVE's names for the current state and for pending changes (PVE/AbstractConfig.pm). */
const reserved: ReadonlySet<string> = new Set(['current', 'pending'])

/** qemu-server: src/PVE/API2/Qemu.pm, snapshot; pve-container: src/PVE/API2/LXC/Snapshot.pm */
const isReservedFor = ({ kind }: GuestNow, name: string): boolean =>
  kind === 'qemu' ? name.toLowerCase() === 'pending' : name === 'vzdump'

export const SnapshotName = text({
  max: 40,
  rule: say('snapshot.name-rule'),
  label: 'snapshot.name',
  initial: (now) => suggestSnapshotName(new Date(now)),
  needsConfig: true,
  remark: (_, about) => whyNoSnapshot(about),
})
  .refine((name) => !reserved.has(name), refinementError(say('snapshot.name-reserved')))
  .refine(isSnapshotName)

export type SnapshotReadings = GuestReadings & {
  snapshots: readonly SnapshotNow[]
  /** Whether PVE can take a snapshot of the guest; null if it was not asked. */
  able: boolean | null
  /** Missing disks. */
  gone: DeviceProblem[]
  /** Disks of which PVE cannot take a snapshot. */
  unable: readonly string[]
  ofNode: readonly string[]
  /** Devices that prevent saving the memory. */
  unsaved: readonly string[]
  /** When the guest was read; only for a snapshot that has to be taken soon afterwards. */
  readAt?: number
}
type Readings = SnapshotReadings

/** The readings that only taking a snapshot needs. Version 1 may lack them. */
export const snapshotReadingDefaults = {
  able: null,
  gone: [],
  unable: [],
  ofNode: [],
  unsaved: [],
} satisfies Partial<Readings>

export async function readSnapshots(vmid: number, pve: PveReader): Promise<Readings> {
  const readings = await readGuest(vmid, pve)
  const snapshots = readings.guest ? await pve.guest.snapshots(readings.guest) : []
  return { ...readings, ...snapshotReadingDefaults, snapshots: snapshots.map((snapshot) => ({ ...snapshot })) }
}

/** Whether a snapshot is complete: its creation or removal is neither running nor was aborted. */
const isWhole = async (pve: PveReader, guest: GuestNow, name: string): Promise<boolean> =>
  (await pve.guest.snapshots(guest)).some((snapshot) => snapshot.name === name && snapshot.state === null)
const isThere = async (pve: PveReader, guest: GuestNow, name: string): Promise<boolean> =>
  (await pve.guest.snapshots(guest)).some((snapshot) => snapshot.name === name)
export const cliToolOf = ({ kind }: GuestNow) => (kind === 'qemu' ? 'qm' : 'pct')
export const expectedTasksOf = (guest: GuestNow, qemu: string, lxc: string) => ({
  types: [qemu, lxc],
  id: String(guest.vmid),
})

const Take = z.object({
  vmid: guestField(),
  name: SnapshotName,
  description: text({ label: 'snapshot.description' }).default(''),
  memory: toggle({
    label: 'snapshot.memory',
    shown: ({ guest }) => guest?.kind === 'qemu' && guest.state === 'running',
  }).default(false),
  /** For a save point: the snapshot is not taken at all if it cannot start within this many seconds. */
  within: z.number().int().min(1).max(3600).optional(),
})
type Take = z.infer<typeof Take>

export async function readForSnapshot({ vmid, memory, within }: Take, pve: PveReader): Promise<Readings> {
  const found = await pve.guest.find(vmid)
  const [readings, gone] = await Promise.all([readSnapshots(vmid, pve), found ? readMissingDisks(found, pve) : []])
  const { guest } = readings
  if (!guest) return readings
  // PVE cannot answer this for a disk on a storage that is gone.
  if (gone.length > 0) return { ...readings, gone }
  const able = await pve.guest.canSnapshot(guest)
  return {
    ...readings,
    able,
    gone,
    ...(!able && (await readSnapshotObstacles(guest, parseDisks((await pve.guest.config(guest)).values), pve))),
    ...(memory &&
      guest.kind === 'qemu' && { unsaved: devicesBlockingStateSave((await pve.guest.config(guest)).values) }),
    ...(within !== undefined && { readAt: pve.now() }),
  }
}

export const takeSnapshotChecks = ({ name, memory }: Pick<Take, 'name' | 'memory'>, readings: Readings): RunCheck[] =>
  listChecks(
    editableGuestChecks(readings),
    qemuRespondsChecks(readings),
    noTemplateSnapshotChecks(readings),
    readings.able === false && notAble(readings),
    deviceProblemChecks(readings.gone),
    readings.snapshots.some((snapshot) => snapshot.name === name) &&
      block('name', say('snapshot.name-taken', { snapshot: name })),
    readings.guest && isReservedFor(readings.guest, name) && block('reserved', say('snapshot.name-reserved')),
    memory && memoryChecks(readings),
  )

export const guestSnapshot = defineRunbook<Take, Readings>({
  id: 'guest-snapshot',
  input: Take,
  traits: { batchTitle: ({ length: count }) => say('many.title-snapshot', { count }) },
  form: { title: 'snapshot.form' },
  read: readForSnapshot,
  stored: upgradeWithDefaults(2, snapshotReadingDefaults),
  title: ({ vmid, name }, { guest }) =>
    say('snapshot.title-take', { ...guestTitleParams(vmid, guest), snapshot: name }),
  checks: takeSnapshotChecks,
  steps: (wanted, readings) => [takeStep(requireGuest(readings), wanted, readings)],
  impact: ({ memory }) => ({
    downtime: memory ? 'maybe' : 'none',
    data: 'none',
    says: memory ? say('snapshot.memory-costs') : null,
  }),
  permissions: [{ privilege: 'VM.Snapshot', on: guestAclPath }],
})

const notAble = ({ guest, unable, ofNode }: Readings): RunCheck =>
  block(
    'able',
    snapshotObstacleMessage(guest?.kind ?? 'qemu', { unable, ofNode }) ?? say('snapshot.not-able'),
    'no-snapshot',
  )

function memoryChecks({ guest, unsaved }: Readings): RunCheck[] {
  if (guest?.kind === 'lxc') return [block('memory', say('snapshot.no-memory-lxc'))]
  if (guest?.status !== 'running') return [warn('memory', say('snapshot.memory-off'))]
  return unsaved.length > 0 ? [block('memory', say('snapshot.memory-devices', { devices: unsaved.join(', ') }))] : []
}

export function takeStep(guest: GuestNow, { name, description, memory, within = 0 }: Take, { readAt }: Readings): Step {
  const withMemory = memory && guest.status === 'running' && guest.kind === 'qemu'
  return {
    id: 'take',
    title: say('snapshot.step-take'),
    act: pveAct('POST /nodes/{node}/{kind}/{vmid}/snapshot', {
      path: guest,
      parameters: {
        snapname: name,
        ...(description !== '' && { description }),
        ...(withMemory && { vmstate: true }),
      },
      shell: [
        cliToolOf(guest),
        'snapshot',
        String(guest.vmid),
        name,
        ...(description === '' ? [] : ['--description', description]),
        ...(withMemory ? ['--vmstate', '1'] : []),
      ],
      task: expectedTasksOf(guest, 'qmsnapshot', 'vzsnapshot'),
    }),
    effects: [{ kind: 'takes-snapshot', guest }],
    isAlreadyDone: (pve) => isWhole(pve, guest, name),
    ...(readAt !== undefined && {
      guard: async (pve: PveReader) => (pve.now() > readAt + within ? say('snapshot.too-late') : null),
    }),
    retry: retryAfterCleanUp(guest),
    verify: async (pve) => ((await isWhole(pve, guest, name)) ? null : say('snapshot.not-there')),
    undo: {
      says: say('snapshot.undo-take'),
      act: () => deleteAct(guest, name, false),
      effects: () => [{ kind: 'deletes-snapshot', guest }],
      verify: async (pve) => ((await isThere(pve, guest, name)) ? say('snapshot.still-there') : null),
      // Another snapshot may have been taken under this name since.
      overwrites: {
        now: async (pve) => ({ [name]: takenAt(await pve.guest.snapshots(guest), name) }),
        wrote: {},
        back: () => ({}),
      },
    },
  }
}

function takenAt(snapshots: readonly SnapshotNow[], name: string): string | null {
  const found = snapshots.find((snapshot) => snapshot.name === name)
  return found ? timeParameter(found.takenAt) : null
}

const deleteAct = (guest: GuestNow, name: string, force: boolean) =>
  pveAct('DELETE /nodes/{node}/{kind}/{vmid}/snapshot/{snapname}', {
    path: { ...guest, snapname: name },
    parameters: force ? { force: true } : {},
    shell: [cliToolOf(guest), 'delsnapshot', String(guest.vmid), name, ...(force ? ['--force', '1'] : [])],
    task: expectedTasksOf(guest, 'qmdelsnapshot', 'vzdelsnapshot'),
  })

const Delete = z.object({
  vmid: Vmid,
  name: SnapshotName,
  force: z.boolean().default(false),
  forRollbackTo: SnapshotName.optional().describe(
    'First has the user check in a terminal that no ZFS snapshot of another tool prevents a rollback to this snapshot. Default: none.',
  ),
})

export const deleteSnapshotChecks = (
  { name, force }: { name: string; force: boolean },
  readings: Readings,
): RunCheck[] =>
  listChecks(
    editableGuestChecks(readings),
    qemuRespondsChecks(readings),
    snapshotExistsCheck(readings, name),
    force && warn('force', say('snapshot.force')),
  )

export const deleteStep = (guest: GuestNow, { name, force }: { name: string; force: boolean }): Step => ({
  id: 'delete',
  title: say('snapshot.step-delete'),
  act: deleteAct(guest, name, force),
  effects: [{ kind: 'deletes-snapshot', guest, ...(!force && { name }) }],
  isAlreadyDone: async (pve) => !(await isThere(pve, guest, name)),
  targetState: {
    says: say('snapshot.other', { snapshot: name }),
    async now(pve) {
      const is = takenAt(await pve.guest.snapshots(guest), name)
      return is === null ? null : { is, by: null }
    },
  },
  retry: retryAfterCleanUp(guest),
  verify: async (pve) => ((await isThere(pve, guest, name)) ? say('snapshot.still-there') : null),
  isUnchanged: (pve) => isWhole(pve, guest, name),
  undo: { notPossible: say('snapshot.undo-delete') },
})

export const guestSnapshotDelete = defineRunbook<z.infer<typeof Delete>, Readings & { datasets?: readonly string[] }>({
  id: 'guest-snapshot-delete',
  changes: ['save-points'],
  input: Delete,
  async read({ vmid, forRollbackTo }, pve) {
    const readings = await readSnapshots(vmid, pve)
    const { guest } = readings
    return guest && forRollbackTo
      ? { ...readings, datasets: await readRollbackDatasets(guest, forRollbackTo, pve) }
      : readings
  },
  stored: upgradeWithDefaults(2, snapshotReadingDefaults),
  title: ({ vmid, name }, { guest }) =>
    say('snapshot.title-delete', { ...guestTitleParams(vmid, guest), snapshot: name }),
  checks: (input, readings) =>
    listChecks(
      deleteSnapshotChecks(input, readings),
      readings.datasets?.length === 0 && block('datasets', say('snapshot.no-datasets')),
    ),
  steps(input, readings) {
    const guest = requireGuest(readings)
    const { forRollbackTo: name } = input
    const { datasets = [], snapshots } = readings
    return [
      ...(name && datasets.length > 0 ? [rollbackCheckStep(guest, { name, datasets, snapshots })] : []),
      deleteStep(guest, input),
    ]
  },
  impact: () => ({ ...noImpact, says: say('snapshot.delete-costs') }),
  permissions: [
    { privilege: 'VM.Snapshot', on: guestAclPath },
    (_, { guest, datasets }) => (guest && datasets?.length ? [receiptPermission(guest.node)] : []),
  ],
})

export const snapshotExistsCheck = ({ snapshots }: Readings, name: string): RunCheck =>
  snapshots.some((snapshot) => snapshot.name === name)
    ? ok('snapshot', say('snapshot.there', { snapshot: name }))
    : block('snapshot', say('snapshot.missing', { snapshot: name }))

export const noTemplateSnapshotChecks = ({ guest }: Readings): RunCheck[] =>
  guest?.template ? [block('template', say('snapshot.template'))] : []
