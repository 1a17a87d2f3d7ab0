import type { GuestKind, RunCheck } from '@steward/contracts'
import {
  formatDisplaySize,
  isDataDisk,
  isHostPath,
  isPveFalse,
  isPveTrue,
  parseDisks,
  printProperty,
  type ConfigValues,
  type Disk,
} from '@steward/pve-format'
import { warn } from '../../define-runbook.ts'
import { diskContentType } from '../../shared/guest/disk-content.ts'
import { exactGib } from '../../guest/backup/backup-contents.ts'
import { say } from '../../say.ts'
import { isExcludedFromBackup } from '../../shared/guest/drive-line.ts'
import type { StoragePlan } from '../storages/read.ts'
import type { Volumes } from './volumes.ts'

export type Placement = {
  places: Record<string, string>
  storages: string[]
  allocations: { storage: string; bytes: number }[]
  /** The lines to set afterwards. A restore must never be given a surviving volume: it would unpack into it. */
  attach: Record<string, string>
  /** PVE changes no mount of a protected container, so its protection returns last. */
  protectsAfter: boolean
}
type Restored = { kind: GuestKind; values: ConfigValues; volumes: Volumes }

const bytesOf = (disks: readonly Disk[]): number => disks.reduce((sum, { size }) => sum + (size ?? 0), 0)

function chooseFallback(
  storages: readonly StoragePlan[],
  preferred: string | undefined,
  bytes: number,
): string | undefined {
  const rankOf = ({ id, state, type, freeBytes }: StoragePlan) =>
    id === preferred ? 0 : ((freeBytes ?? Infinity) < bytes ? 4 : 1) + (state === 'boot' ? Number(type === 'dir') : 2)
  return storages.toSorted((a, b) => rankOf(a) - rankOf(b))[0]?.id
}

function allocate(
  disks: readonly Disk[],
  storageOf: (disk: Disk) => string,
): Pick<Placement, 'storages' | 'allocations'> {
  const allocations = [...Map.groupBy(disks, storageOf)].map(([storage, own]) => ({ storage, bytes: bytesOf(own) }))
  return { allocations, storages: allocations.map(({ storage }) => storage) }
}

/** PVE restores every disk of a VM's backup, either to the storages that the backup names or all to one. */
function placeVm(disks: readonly Disk[], values: ConfigValues, fitting: readonly StoragePlan[], preferred?: string) {
  const saved = disks.filter(({ options }) => !isPveFalse(options['backup']))
  const drives = parseDisks(values).filter(({ role }) => role === 'cloudinit')
  // A cloud-init drive has a fixed name, so PVE cannot create it beside one that has survived.
  const free = fitting.filter(
    ({ id, state }) => state === 'boot' || state === 'lost' || !drives.some(({ storage }) => storage === id),
  )
  const own = allocate(saved, ({ storage }) => storage ?? '')
  const [first, second] = own.storages
  const fits = (some: readonly Disk[]) => some.every(({ storage }) => free.some(({ id }) => id === storage))
  if (second !== undefined && fits([...saved, ...drives])) return { ...own, places: {} }
  const storage = second === undefined && fits(saved) ? first : chooseFallback(free, preferred, bytesOf(saved))
  return storage === undefined ? null : { ...allocate(saved, () => storage), places: { storage } }
}

/** Where a restore creates its volumes; null if no storage can hold them. */
export function placeRestore(
  { kind, values, volumes: { kept, lost } }: Restored,
  storages: readonly StoragePlan[],
  preferred: string | undefined,
): Placement | null {
  const fitting = storages.filter(({ isUsable, content }) => isUsable && content.includes(diskContentType(kind)))
  const ofNode = parseDisks(values).filter((disk) => isDataDisk(disk) && isHostPath(disk))
  const attach = Object.fromEntries([...kept, ...ofNode].map(({ key }) => [key, values[key] ?? '']))
  if (kind === 'qemu') {
    const placed = placeVm([...lost, ...kept, ...ofNode], values, fitting, preferred)
    return placed && { ...placed, attach, protectsAfter: false }
  }
  const created = [...lost, ...kept.filter((disk) => !isExcludedFromBackup(kind)(disk))]
  const ownOf = ({ storage }: Disk) => fitting.find(({ id }) => id === storage)?.id
  const fallback = chooseFallback(fitting, preferred, bytesOf(created.filter((disk) => !ownOf(disk))))
  if (fallback === undefined) return null
  const placed = allocate(created, (disk) => ownOf(disk) ?? fallback)
  if (kept.length === 0 && placed.storages.length === 1)
    return { ...placed, places: { storage: placed.storages.join() }, attach: {}, protectsAfter: false }
  const lines = created.map((disk) => {
    const { size: _size, volume: _volume, ...options } = disk.options
    return [disk.key, printProperty({ first: `${ownOf(disk) ?? fallback}:${exactGib(disk.size ?? 0)}`, options })]
  })
  const places = { ...Object.fromEntries(lines), protection: '0' }
  return { ...placed, places, attach, protectsAfter: isPveTrue(values['protection']) }
}

/** Only a warning, because a thin disk takes less than its size. */
export const spaceChecks = (placements: readonly Placement[], storages: readonly StoragePlan[]): RunCheck[] =>
  storages.flatMap(({ id, freeBytes }) => {
    const all = placements.flatMap(({ allocations }) => allocations)
    const needed = all.reduce((sum, { storage, bytes }) => (storage === id ? sum + bytes : sum), 0)
    if (freeBytes === null || needed <= freeBytes) return []
    return warn(
      `space-${id}`,
      say('rebuild.space', { storage: id, size: formatDisplaySize(needed), free: formatDisplaySize(freeBytes) }),
    )
  })
