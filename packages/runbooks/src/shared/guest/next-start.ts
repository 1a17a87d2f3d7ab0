import type { TranslatableMessage } from '@steward/contracts'
import { parseDisks, parseProperty, type ConfigValues, type Disk } from '@steward/pve-format'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { readNetworkCardProblems, uncheckedDevice, type DeviceProblem } from './network-devices.ts'
import { readPassthroughProblems } from './devices.ts'
import { readHostPathProblems } from './host-paths.ts'

type Place = Pick<GuestNow, 'kind' | 'node' | 'vmid'>

/** Finds what is missing for the next start of an existing guest. */
export async function readNextStartProblems(guest: Place, pve: PveReader): Promise<DeviceProblem[]> {
  const lines = await pve.guest.atNextStart(guest)
  return lines === null ? [] : readStartProblems(lines, guest, pve)
}

/**
 * Disks, images, scripts, bridges, devices and paths in a configuration that PVE would not find at a start
 * (qemu-server: src/PVE/QemuServer.pm, vm_start_nolock). Items that cannot be checked are marked as such.
 */
export async function readStartProblems(lines: ConfigValues, guest: Place, pve: PveReader): Promise<DeviceProblem[]> {
  const found = await Promise.all([
    readDisks(guest, lines, pve),
    readFiles(guest, lines, pve),
    readNetworkCardProblems(lines, guest, pve),
    readPassthroughProblems(guest, lines, pve),
    readHostPathProblems(guest.node, lines, pve),
  ])
  return found.flat()
}

/**
 * Disks that certainly do not exist: PVE reads the size of each for a backup, a snapshot and a migration, and fails
 * there.
 */
export async function readMissingDisks(guest: Place, pve: PveReader): Promise<DeviceProblem[]> {
  const lines = await pve.guest.atNextStart(guest)
  const found = lines === null ? [] : await readDisks(guest, lines, pve)
  return found.filter(({ isSure, says }) => isSure && says.key !== 'power.no-media')
}

/** PVE creates a missing cloud-init drive again. */
const isOpened = ({ role, storage }: Disk) => storage !== null && role !== 'unused' && role !== 'cloudinit'

async function readDisks({ node }: Place, lines: ConfigValues, pve: PveReader): Promise<DeviceProblem[]> {
  const disks = parseDisks(lines).filter(isOpened)
  const storages = disks.length === 0 ? [] : await pve.storage.on(node)
  const away = new Set(storages.flatMap(({ active, storage }) => (active ? [] : [storage])))
  const found = disks.map(async ({ key, role, volume: volid, storage }): Promise<DeviceProblem | null> => {
    if (storage === null) return null
    if (away.has(storage)) return { part: key, isSure: false, says: say('power.storage-away', { key, storage, node }) }
    const state = await pve.storage.findVolume({ node, storage, volid })
    if (state === 'no-storage') return { part: key, isSure: true, says: say('power.no-storage', { storage }) }
    if (state === 'disabled')
      return { part: key, isSure: true, says: say('power.storage-disabled', { key, storage, node }) }
    // Images are deleted far more often than disks, and by other users.
    if (state === 'hidden' && role === 'cdrom')
      return { part: key, isSure: false, says: say('power.media-unseen', { volid }) }
    if (state === null || state === 'hidden') return uncheckedDevice(key, volid, node)
    if (state !== 'missing') return null
    return {
      part: key,
      isSure: true,
      says: say(role === 'cdrom' ? 'power.no-media' : 'power.no-volume', { volid, node }),
    }
  })
  const problems = (await Promise.all(found)).filter((problem) => problem !== null)
  // Several disks on a storage that is gone are one problem.
  return problems.filter(({ says }, at) => problems.findIndex((problem) => isSameSaid(problem.says, says)) === at)
}

const isSameSaid = (a: TranslatableMessage, b: TranslatableMessage): boolean => JSON.stringify(a) === JSON.stringify(b)

/** A script that PVE runs before each start, and the files for the cloud-init drive. */
async function readFiles({ node }: Place, lines: ConfigValues, pve: PveReader): Promise<DeviceProblem[]> {
  const hasDrive = parseDisks(lines).some(({ role }) => role === 'cloudinit')
  const custom = hasDrive ? Object.values(parseProperty(lines['cicustom'] ?? '').options) : []
  const files = [
    ...custom.map((volid) => ({ part: 'cicustom', volid })),
    ...(lines['hookscript'] === undefined ? [] : [{ part: 'hookscript', volid: lines['hookscript'] }]),
  ]
  const found = files.map(async ({ part, volid }) => {
    const state = await pve.storage.findVolume({ node, storage: volid.split(':')[0] ?? '', volid })
    if (state === null || state === 'hidden') return [uncheckedDevice(part, volid, node)]
    return state !== 'there' ? [{ part, isSure: true, says: say('power.no-file', { part, volid, node }) }] : []
  })
  return (await Promise.all(found)).flat()
}
