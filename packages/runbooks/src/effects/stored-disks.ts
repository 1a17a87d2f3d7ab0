import type { RunCheck } from '@steward/contracts'
import {
  isDataDisk,
  isVersionAtLeast,
  isZfsStorage,
  parseDisks,
  type ConfigValues,
  type Disk,
} from '@steward/pve-format'
import { block, warn } from '../define-runbook.ts'
import type { SnapshotProperties } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { TakesSpace } from '../effect.ts'
import type { SafetyContext } from './result.ts'

export type StoredDisk = Disk & { storage: string; traits: SnapshotProperties | undefined }

/** The data disks of a configuration that are on a storage, with the properties of that storage. */
export async function storedDisks(
  values: ConfigValues,
  context: SafetyContext,
  isWanted: (disk: Disk) => boolean = isDataDisk,
): Promise<StoredDisk[]> {
  const traits = await context.once('traits', '', () => context.pve.safety.storageTraits())
  return parseDisks(values).flatMap((disk) =>
    isWanted(disk) && disk.storage !== null
      ? [{ ...disk, storage: disk.storage, traits: traits.get(disk.storage) }]
      : [],
  )
}

/** Whether a snapshot includes this disk. Besides data disks, it includes the small volumes for EFI and TPM. */
export const isInSnapshot = (disk: Disk): boolean => isDataDisk(disk) || /^(?:efidisk|tpmstate)\d/.test(disk.key)

export const isZfs = ({ traits }: StoredDisk): boolean => isZfsStorage(traits?.kind)
export const usesVolumeChain = ({ traits, volume }: StoredDisk): boolean =>
  traits?.chained === true && volume.endsWith('.qcow2')
export const formatDiskKeys = (disks: readonly Disk[]): string => disks.map(({ key }) => key).join(', ')
export const storagesOfDisks = (disks: readonly StoredDisk[]): string[] => [
  ...new Set(disks.map(({ storage }) => storage)),
]

/**
 * PVE neither starts nor snapshots an older machine with a volume chain, and Windows VMs keep the version of their
 * creation (qemu-server: src/PVE/QemuServer.pm, print_drive_commandline_full and qemu_volume_snapshot).
 */
export async function machineVersionChecks(values: ConfigValues, context: SafetyContext): Promise<RunCheck[]> {
  const version = versionWithoutChains(values)
  if (version === null) return []
  const hasChain = (await storedDisks(values, context)).some(usesVolumeChain)
  return hasChain ? [block('machine', say('safety.machine-too-old', { version }))] : []
}

/** With volume chains, LVM creates disks as qcow2; a file storage does so if that is its default format. */
export async function newDiskChecks({ storage, diskOf }: TakesSpace, context: SafetyContext): Promise<RunCheck[]> {
  if (diskOf?.kind !== 'qemu') return []
  const traits = (await context.once('traits', '', () => context.pve.safety.storageTraits())).get(storage)
  const version = traits?.chained ? versionWithoutChains((await context.pve.safety.config(diskOf)) ?? {}) : null
  if (version === null) return []
  return [(traits?.kind === 'lvm' ? block : warn)('machine', say('safety.machine-too-old', { version }))]
}

function versionWithoutChains(values: ConfigValues): string | null {
  const version = /\bpc-(?:i440fx-|q35-)?(\d+\.\d+)/.exec(values['machine'] ?? '')?.[1]
  return version === undefined || isVersionAtLeast(version, '10.0') ? null : version
}
