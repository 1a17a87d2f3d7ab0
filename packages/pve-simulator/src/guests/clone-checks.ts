import { requireBridgeAccess, requireDeviceAccess } from '../access/guest-permissions.ts'
import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { isCloudInitVolume, drivesOf, isRunning, type Drive, type Guest } from '../world/guest.ts'
import { isOnNode, type Storage, allowsContent } from '../world/storage.ts'
import { volumeSupportsFeature } from './volume-features.ts'

export interface CloneOptions {
  readonly full: boolean
  readonly target: string
  readonly storage: Storage | undefined
}

const isCloudInit = ({ volid }: Drive): boolean => isCloudInitVolume(volid)
/** The drives that a clone copies. CDs are only referenced, and the cloud-init drive is recreated. */
export const drivesToClone = (guest: Guest): Drive[] =>
  drivesOf(guest.config).filter((drive) => (!drive.cdrom || isCloudInit(drive)) && !drive.key.startsWith('unused'))

/** Checks the clone's storages on this node and on the target. */
export function checkCloneTarget(call: ApiCall, guest: Guest, { target, storage }: CloneOptions): void {
  if (!storage) return
  for (const node of new Set([call.node.name, target])) {
    if (storage.disabled) throw serverError(`storage '${storage.id}' is disabled`)
    if (!isOnNode(storage, node)) throw serverError(`storage '${storage.id}' is not available on node '${node}'`)
  }
  if (guest.type === 'qemu' && !allowsContent(storage, 'images'))
    throw badParamsError({ storage: `storage '${storage.id}' does not support vm images` })
  if (target !== guest.node && !storage.shared) throw serverError(`can't clone to non-shared storage '${storage.id}'`)
}

/** Validates a request to clone a VM (qemu-server: src/PVE/API2/Qemu.pm, clone_vm with check_storage_access_clone). */
export function checkVmClone(call: ApiCall, guest: Guest, { full, target, storage }: CloneOptions): void {
  const drives = drivesOf(guest.config).filter(({ key, volid }) => !key.startsWith('unused') && volid !== 'none')
  const ofNode = drives.find(({ volid }) => volid.startsWith('/'))
  if (ofNode) throw serverError(`unable to parse volume ID '${ofNode.volid}'`)
  for (const drive of drives.filter(({ cdrom }) => !cdrom))
    call.need(`/storage/${storage?.id ?? drive.storage ?? ''}`, 'Datastore.AllocateSpace')
  for (const [key, value] of Object.entries(guest.config)) {
    if (/^(?:usb|hostpci)\d+$/.test(key)) requireDeviceAccess(call, key, String(value))
    if (/^net\d+$/.test(key)) requireBridgeAccess(call, String(value))
  }
  // This applies to CDs as well as disks.
  const usesLocal = drives.some((drive) => call.world.storages.get(drive.storage ?? '')?.shared === false)
  if (target !== guest.node && usesLocal)
    throw serverError(`can't clone VM to node '${target}' (VM uses local storage)`)
  if (full && isRunning(guest) && guest.config.tpmstate0 !== undefined && call.text('snapname') === undefined)
    throw serverError('cannot clone TPM state while VM is running')
  for (const drive of drivesToClone(guest)) {
    const from = call.world.storages.get(drive.storage ?? '')
    const copies = full || isCloudInit(drive) || drive.key === 'tpmstate0'
    if (from && !isCloudInit(drive) && !volumeSupportsFeature(from, copies ? 'copy' : 'clone', drive, 'qemu'))
      throw serverError(
        `${copies ? 'Full' : 'Linked'} clone feature is not supported for '${drive.volid}' (${drive.key})`,
      )
  }
}

/** Validates a request to clone a container (pve-container: src/PVE/API2/LXC.pm, clone_vm). */
export function checkContainerClone(call: ApiCall, guest: Guest, { full, target, storage }: CloneOptions): void {
  for (const drive of drivesToClone(guest)) {
    if (drive.storage === undefined) throw serverError(`unable to clone mountpoint '${drive.key}' (type bind)`)
    const from = call.world.storages.get(drive.storage)
    call.need(`/storage/${storage?.id ?? drive.storage}`, 'Datastore.AllocateSpace')
    if (full && isRunning(guest) && call.text('snapname') === undefined)
      throw serverError('Full clone of a running container is only possible from a snapshot')
    if (!full && from && !volumeSupportsFeature(from, 'clone', drive, 'lxc'))
      throw serverError(`Linked clone feature for '${drive.volid}' is not available`)
  }
  for (const [key, value] of Object.entries(guest.config))
    if (/^net\d+$/.test(key)) requireBridgeAccess(call, String(value))
  const places = drivesToClone(guest).map((drive) => storage ?? call.world.storages.get(drive.storage ?? ''))
  if (target !== guest.node && places.some((place) => place?.shared === false))
    throw serverError(`can't clone CT to node '${target}' (CT uses local storage)`)
}
