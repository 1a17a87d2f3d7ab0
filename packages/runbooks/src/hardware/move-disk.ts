import type { RunCheck } from '@steward/contracts'
import { isHostPath, isZfsStorage, parseDisk } from '@steward/pve-format'
import * as z from 'zod'
import { pveAct, type PveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { takesSpace } from '../effect.ts'
import type { FormContext } from '../form/field-types.ts'
import { disk as diskField, guest as guestField, storage as storageField, toggle } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { needsQcow2 } from '../guest/config/slots.ts'
import { editableGuestChecks, qemuRespondsChecks } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, type GuestReadings } from '../shared/guest/read-guest.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow, PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'
import { snapshotsContainingVolume } from './remove-disk.ts'

function isOnZfs(about: FormContext): boolean {
  const disk = fieldValueOf(about, 'disk')
  const { storage } = parseDisk(disk, about.config?.[disk] ?? '')
  return about.storages.some((row) => row.storage === storage && isZfsStorage(row.kind))
}

const Input = z.object({
  vmid: guestField(),
  disk: diskField(),
  storage: storageField({
    label: 'hardware.move-to',
    why: (_, { guest }) => (guest?.kind === 'qemu' ? say('hardware.move-to-help') : null),
    fits(row, about) {
      const { guest, config } = about
      if (row.node !== guest?.node || !row.content.includes(guest.kind === 'lxc' ? 'rootdir' : 'images')) return false
      const disk = fieldValueOf(about, 'disk')
      const { storage, volume } = parseDisk(disk, config?.[disk] ?? '')
      return row.storage !== storage || (guest.kind === 'qemu' && becomesQcow2(disk, formatOf(volume), row.kind))
    },
  }),
  keepSource: toggle({
    label: 'hardware.keep-source',
    why: (_, about) => (isOnZfs(about) ? say('hardware.keep-source-why') : null),
    suggest: isOnZfs,
    ifOmitted: 'planned',
  }).optional(),
})
type Input = z.infer<typeof Input>
type Readings = GuestReadings & {
  digest: string
  /** The disk's current storage; null if the disk does not exist. */
  from: string | null
  /** The path of a physical disk or a bind mount. */
  hostPath?: string
  /** Set if the disk is on ZFS, where deleting it also deletes the snapshots of other tools. */
  isOnZfs?: true
  /** Set if other nodes can use the disk where it is now. */
  isShared?: true
  /** Set if a container's disk leaves a storage with snapshots for one on which it becomes a raw file. */
  losesSnapshots?: true
  /** The format of the disk's file; null if it is not a file. */
  format: string | null
  size: number | null
  snapshots: readonly string[]
  to: StorageNow | null
}

/** Moves a disk to another storage, or converts it to qcow2 where it is; a VM may be running. */
export const guestDiskMove = defineRunbook<Input, Readings>({
  id: 'guest-disk-move',
  changes: ['disk-pools'],
  input: Input,
  form: { title: 'hardware.move-disk' },
  locks: (_, { from, to }) =>
    [...new Set([from, to?.storage ?? null])].flatMap((id) =>
      id === null ? [] : [{ kind: 'storage' as const, id, shared: true }],
    ),
  async read({ vmid, disk, storage }, pve) {
    const readings = await readGuest(vmid, pve)
    const { guest } = readings
    if (!guest) return { ...readings, digest: '', from: null, format: null, size: null, snapshots: [], to: null }
    const [{ values, digest }, storages] = await Promise.all([pve.guest.config(guest), pve.storage.on(guest.node)])
    const { volume, storage: from, size } = parseDisk(disk, values[disk] ?? '')
    const to = storages.find((candidate) => candidate.storage === storage)
    const isShared =
      storages.some((row) => row.storage === from && row.shared) && (await pve.cluster.nodes()).length > 1
    return {
      ...readings,
      ...(isShared && { isShared }),
      ...(storages.some((row) => row.storage === from && isZfsStorage(row.kind)) && { isOnZfs: true }),
      ...(guest.kind === 'lxc' &&
        to &&
        hasContainerSnapshots(storages.find((row) => row.storage === from)) &&
        needsQcow2(to.kind) &&
        !hasContainerSnapshots(to) && { losesSnapshots: true }),
      digest,
      from,
      ...(isHostPath({ volume }) && { hostPath: volume }),
      format: formatOf(volume),
      size,
      snapshots: volume === '' ? [] : await snapshotsContainingVolume(guest, volume, pve),
      to: to ? { ...to, content: [...to.content] } : null,
    }
  },
  title: ({ vmid, disk, storage }, readings) =>
    say(isConversion(disk, readings) ? 'hardware.convert-title' : 'hardware.move-title', {
      ...guestTitleParams(vmid, readings.guest),
      disk,
      storage,
    }),
  checks: (input, readings) =>
    listChecks(
      editableGuestChecks(readings),
      qemuRespondsChecks(readings),
      readings.guest && moveChecks(input, readings, readings.guest),
    ),
  steps: (input, readings) => [moveStep(input, readings)],
  impact: (_, { guest }) => ({ ...noImpact, says: guest?.status === 'running' ? say('hardware.move-costs') : null }),
  permissions: [
    { privilege: 'VM.Config.Disk', on: guestAclPath },
    ({ storage }) => [{ path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' }],
  ],
})

export const hasContainerSnapshots = (storage?: Pick<StorageNow, 'kind'>): boolean =>
  ['zfspool', 'lvmthin', 'rbd', 'btrfs'].includes(storage?.kind ?? '')

const keepsSource = ({ keepSource }: Input, readings: Readings): boolean => keepSource ?? readings.isOnZfs ?? false

function moveChecks(input: Input, readings: Readings, guest: GuestNow): RunCheck[] {
  const { disk, storage } = input
  const keepSource = keepsSource(input, readings)
  const { from, hostPath, snapshots, to } = readings
  if (hostPath !== undefined) return [block('disk', say('hardware.host-path', { disk, path: hostPath }))]
  if (from === null) return [block('disk', say('disk.missing', { disk }))]
  if (!to) return [block('storage', say('template.no-storage', { storage }))]
  if (!to.active) return [block('storage', say('template.storage-away', { storage }))]
  return listChecks(
    // PVE only reports this after it has begun (pve-container: src/PVE/API2/LXC.pm, move_volume).
    guest.kind === 'lxc' && guest.status === 'running' && block('runs', say('hardware.move-runs')),
    disk.startsWith('tpmstate') && guest.status === 'running' && block('tpm', say('hardware.move-tpm')),
    readings.isShared && !to.shared && warn('shared', say('hardware.leaves-shared', { storage, node: guest.node })),
    from === storage && !isConversion(disk, readings) && block('same', say('hardware.move-same', { storage })),
    readings.losesSnapshots &&
      inform('snapshots-after', say('hardware.no-snapshots-after', { name: guest.name, storage })),
    keepSource && inform('source', say('hardware.source-stays', { storage: from })),
    !keepSource &&
      snapshots.length > 0 &&
      block('snapshots', say('hardware.in-snapshots', { names: snapshots.join(', '), context: 'move' })),
  )
}

function moveStep(input: Input, readings: Readings): Step {
  const { disk, storage } = input
  const guest = requireGuest(readings)
  const converts = isConversion(disk, readings)
  // The step is proven by what it changes: the format, or else the storage.
  const [from, to] = converts ? [readings.format, 'qcow2'] : [readings.from, storage]
  async function current(pve: PveReader): Promise<string | null> {
    const now = parseDisk(disk, (await pve.guest.config(guest)).values[disk] ?? '')
    return converts && now.storage === storage ? formatOf(now.volume) : now.storage
  }
  // An undo has no plan that could name the snapshots which another tool has taken by then.
  const undoKeepsSource = isZfsStorage(readings.to?.kind)
  const unproven = say(converts ? 'hardware.not-converted' : 'hardware.not-moved', { disk })
  return {
    id: 'move',
    title: say(converts ? 'hardware.convert-step' : 'hardware.move-step', { disk, storage }),
    act: moveAct(guest, {
      disk,
      storage,
      format: formatFor(disk, readings.to?.kind ?? null),
      digest: readings.digest,
      keepSource: keepsSource(input, readings),
    }),
    effects: [{ ...takesSpace({ node: guest.node, storage }, 'disk', readings.size), diskOf: guest }],
    change: [{ what: disk, from, to }],
    isAlreadyDone: async (pve) => (await current(pve)) === to,
    guard: async (pve) => ((await pve.guest.config(guest)).digest === readings.digest ? null : say('config.changed')),
    capture: current,
    stopTask: (upid) => stopTaskAct(guest.node, upid),
    isUnchanged: async (pve) => (await current(pve)) === from,
    verify: async (pve) => ((await current(pve)) === to ? null : unproven),
    undo: {
      says: converts
        ? say('hardware.convert-back', { format: from ?? '' })
        : say(undoKeepsSource ? 'hardware.copy-back' : 'hardware.move-back', { storage: readings.from ?? '' }),
      effects: () => [takesSpace({ node: guest.node, storage: readings.from ?? '' }, 'disk', readings.size)],
      act: (before, digest = null) =>
        typeof before === 'string'
          ? moveAct(guest, {
              disk,
              storage: converts ? storage : before,
              format: readings.format,
              keepSource: undoKeepsSource,
              ...(digest !== null && { digest }),
            })
          : null,
      overwrites: {
        now: async (pve) => ({ [disk]: await current(pve) }),
        wrote: { [disk]: to },
        back: (before) => ({ [disk]: typeof before === 'string' ? before : null }),
        digest: async (pve) => (await pve.guest.config(guest)).digest,
      },
      verify: async (pve, before) => ((await current(pve)) === before ? null : unproven),
    },
  }
}

/** By default PVE keeps the format of the source, which is raw on most storages. A TPM state is always raw. */
export const formatFor = (disk: string, kind: string | null): string | null =>
  needsQcow2(kind) && !disk.startsWith('tpmstate') ? 'qcow2' : null

const formatOf = (volume: string): string | null => /\.(raw|qcow2|vmdk)$/.exec(volume)?.[1] ?? null

const becomesQcow2 = (disk: string, format: string | null, kind: string | null): boolean =>
  format !== null && format !== 'qcow2' && formatFor(disk, kind) === 'qcow2'

const isConversion = (disk: string, { guest, from, format, to }: Readings): boolean =>
  guest?.kind === 'qemu' && to?.storage === from && becomesQcow2(disk, format, to.kind)

type Move = { disk: string; storage: string; format: string | null; digest?: string; keepSource: boolean }

export function moveAct({ node, kind, vmid }: GuestNow, { disk, storage, format, digest, keepSource }: Move): PveAct {
  const isVm = kind === 'qemu'
  const call = isVm ? 'POST /nodes/{node}/qemu/{vmid}/move_disk' : 'POST /nodes/{node}/lxc/{vmid}/move_volume'
  return pveAct(call, {
    path: { node, vmid },
    node,
    parameters: {
      [isVm ? 'disk' : 'volume']: disk,
      storage,
      ...(isVm && format !== null && { format }),
      ...(!keepSource && { delete: true }),
      ...(digest !== undefined && { digest }),
    },
    shell: [
      ...(isVm ? ['qm', 'disk', 'move'] : ['pct', 'move-volume']),
      String(vmid),
      disk,
      storage,
      ...(keepSource ? [] : ['--delete', '1']),
      ...(isVm && format !== null ? ['--format', format] : []),
    ],
    task: { types: [isVm ? 'qmmove' : 'move_volume'], id: String(vmid) },
  })
}
