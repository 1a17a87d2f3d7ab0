import { parseBootOrder } from './guest/boot-order.ts'
import type { ConfigValues } from './guest/config.ts'
import { isDiskKey, isHostPath, parseDisk, parseDisks } from './guest/disks.ts'
import { withOption } from './property.ts'
import { maskedValue, isRawLxcKey, redactSetting, type StoredSettings } from './stored-settings.ts'

/** Settings by their keys; null: not set. */
type Lines = Readonly<Record<string, string | null>>

/** Why a guest setting cannot be reverted. */
export type RevertObstacle = 'hidden' | 'raw' | 'fixed' | 'volume' | 'size' | 'boot'

const anyOf = (keys: string) => new RegExp(`^(${keys.trim().split(/\s+/).join('|').replaceAll('#', '\\d+')})$`)

/**
 * The keys that PVE's API can set on an existing guest, except secrets and keys that PVE manages itself. `#` stands for
 * a number.
 */
const ofVm = anyOf(`
  acpi affinity agent allow-ksm amd-sev arch args audio0 autostart balloon bios boot bootdisk cicustom citype ciupgrade
  ciuser cores cpu cpulimit cpuunits description efidisk0 freeze hookscript hostpci# hotplug hugepages ide# intel-tdx
  ipconfig# ivshmem keephugepages keyboard kvm localtime machine memory migrate_downtime migrate_speed name nameserver
  net# numa numa# onboot ostype parallel# protection reboot rng0 sata# scsi# scsihw searchdomain serial# shares smbios1
  smp sockets spice_enhancements startdate startup tablet tags tdf tpmstate0 usb# vcpus vga virtio# virtiofs#
  vmstatestorage watchdog`)
const ofContainer = anyOf(`
  arch cmode console cores cpulimit cpuunits debug description dev# entrypoint features hookscript hostname memory mp#
  nameserver net# onboot ostype protection rootfs searchdomain startup swap tags timezone tty`)
/** pve-container: src/PVE/LXC/Config.pm, update_pct_config */
const requiredInContainer = /^(memory|ostype|rootfs)$/

/**
 * Divides a guest's former settings into those that can be reverted and those that cannot. `now` is its configuration
 * including pending changes. `unusedN` is in neither group: PVE writes these lines when disks are attached and
 * detached, and removing one would destroy its volume.
 */
export function checkGuestRevert(
  lines: Lines,
  now: ConfigValues,
): { possible: Lines; left: Map<string, RevertObstacle> } {
  const left = new Map<string, RevertObstacle>()
  const possible: Record<string, string | null> = {}
  for (const [key, line] of Object.entries(lines)) {
    if (key.startsWith('unused')) continue
    const obstacle = line === (now[key] ?? null) ? null : obstacleTo(key, line, { lines, now })
    if (obstacle !== null) left.set(key, obstacle)
    else if (line !== (now[key] ?? null)) possible[key] = line
  }
  const after: Lines = { ...now, ...possible }
  if (parseBootOrder(possible['boot'] ?? undefined)?.some((device) => !after[device])) {
    left.set('boot', 'boot')
    delete possible['boot']
  }
  return { possible, left }
}

const isHidden = (key: string, line: string | null | undefined): boolean =>
  typeof line === 'string' && (line === maskedValue || redactSetting(key, line) !== line)

type Change = { lines: Lines; now: ConfigValues }

function obstacleTo(key: string, line: string | null, change: Change): RevertObstacle | null {
  const { now } = change
  const isContainer = 'rootfs' in now
  if (isRawLxcKey(key)) return 'raw'
  // An undo could not restore a hidden value once it is overwritten.
  if (isHidden(key, line) || isHidden(key, now[key])) return 'hidden'
  if (!(isContainer ? ofContainer : ofVm).test(key)) return 'fixed'
  if (line === null) return isContainer && requiredInContainer.test(key) ? 'fixed' : null
  return isDiskKey(key) ? diskObstacle(key, line, change) : null
}

function diskObstacle(key: string, line: string, { lines, now }: Change): RevertObstacle | null {
  const former = parseDisk(key, line)
  const present = now[key]
  if (present !== undefined && parseDisk(key, present).volume === former.volume)
    return withOption(line, 'size', null) === withOption(present, 'size', null) ? 'size' : null
  if (former.role === 'cdrom' || former.role === 'cloudinit' || isHostPath(former)) return null
  // The volume must still be this guest's: detached, or on a slot that is removed in the same change.
  const holder = parseDisks(now).find(({ volume }) => volume === former.volume)
  return holder && (holder.role === 'unused' || lines[holder.key] === null) ? null : 'volume'
}

const keysIn = (keys: string): ReadonlySet<string> => new Set(keys.trim().split(/\s+/))

/** The settings of storages, HA resources and backup jobs that PVE's API changes, without passwords and keys. */
export const revertibleKeys = {
  storage: keysIn(`
    blocksize bwlimit comstar_hg comstar_tg content content-dirs create-base-path create-subdirs data-pool disable domain
    fingerprint format fs-name fuse is_mountpoint krbd lio_tpg max-protected-backups mkdir monhost mountpoint namespace
    nocow nodes nowritecache options pool port preallocation prune-backups saferemove saferemove-stepsize
    saferemove_throughput server shared skip-cert-verification smbversion snapshot-as-volume-chain sparse subdir
    tagged_only username zfs-base-path`),
  ha: keysIn('auto-rebalance comment failback group max_relocate max_restart state'),
  job: keysIn(`
    all bwlimit comment compress dumpdir enabled exclude exclude-path fleecing ionice lockwait mailnotification mailto mode
    node notes-template notification-mode pbs-change-detection-mode performance pigz pool protected prune-backups quiet
    remove repeat-missed schedule script stdexcludes stop stopwait storage tmpdir vmid zstd`),
}

/**
 * Settings that can only be set when a storage is created, by storage type (pve-storage: `fixed` in the options of each
 * plugin).
 */
const fixedByType = new Map([
  ['cifs', keysIn('server snapshot-as-volume-chain')],
  ['dir', keysIn('snapshot-as-volume-chain')],
  ['nfs', keysIn('server snapshot-as-volume-chain')],
  ['pbs', keysIn('server')],
  ['zfs', keysIn('blocksize pool')],
  ['zfspool', keysIn('pool')],
])

/** Parses a backup job's excluded paths. They are stored as a JSON list; any other string is a single path. */
export const parseExcludedPaths = (line: string): string[] =>
  !line.startsWith('[')
    ? [line]
    : [...line.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, path = '']) => path.replaceAll(/\\(.)/g, '$1'))

type Setting = { key: string; line: string | null }

/**
 * Whether this setting of an entry of a list can be reverted with one call, and that undone with
 * another.
 */
export function canRevert(keys: readonly string[], { key, line }: Setting, now: StoredSettings): boolean {
  const lines = [line, now[key]].filter((other) => typeof other === 'string')
  if (!keys.includes(key) || lines.includes(maskedValue)) return false
  return !fixedByType.get(now['type'] ?? '')?.has(key)
}
