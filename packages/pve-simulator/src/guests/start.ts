import { findBindFault } from '../attachments/container-view.ts'
import { existsOn } from '../attachments/node-files.ts'
import type { TaskWorker } from '../tasks/task.ts'
import { registerOnWrite } from '../world/guest-uid.ts'
import {
  isCloudInitVolume,
  drivesOf,
  isRunning,
  isTemplate,
  lockOf,
  maxCpu,
  maxMemory,
  type Guest,
  staticAddressOf,
} from '../world/guest.ts'
import { hasKvm, type Node } from '../world/node.ts'
import { volumesOn } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { findMissingStorage, lockedErrorMessage, findMissingVolume, requireWritableConfig, takeFlock } from './files.ts'
import { findMissingHostPath, hostPathsOf, isExecutable } from './host-paths.ts'
import { findNetworkCardFault, networkCardsOf } from './network-cards.ts'
import { applyPendingChanges, handleGuestStart } from './power.ts'

/** Guests whose names have this prefix fail at every start, so that start failures can be tested. */
const neverStarts = 'fails-to-start'

/** QEMU's bridge script connects a VM's network cards, so some faults only appear in the task log. */
function connectCards(node: Node, guest: Guest, worker: TaskWorker): void {
  for (const [, value] of networkCardsOf(guest.config)) {
    const isOff = guest.type === 'lxc' && /(?:^|,)link_down=1/.test(String(value))
    const fault = isOff ? undefined : findNetworkCardFault(node, value)
    if (!fault) continue
    if (guest.type === 'lxc' || !fault.isLate) throw new Error(fault.text)
    worker.log(fault.text)
    worker.log('kvm: network script /usr/libexec/qemu-server/pve-bridge failed with status 6400')
    throw new Error('start failed: QEMU exited with code 1')
  }
}

/** Disks and ISO images are activated first, so a hanging storage blocks the start without a timeout. */
async function activateStorages(world: World, guest: Guest, worker: TaskWorker): Promise<void> {
  const gone = findMissingStorage(world, guest)
  if (gone !== undefined) throw new Error(`storage '${gone}' does not exist`)
  const ids = drivesOf(guest.config).flatMap((drive) => (drive.storage === undefined ? [] : [drive.storage]))
  const disabled = ids.find((id) => world.storages.get(id)?.disabled)
  if (disabled !== undefined) throw new Error(`storage '${disabled}' is disabled`)
  while (ids.some((id) => world.hangs(guest.node, id))) await worker.sleep(1)
  const offline = ids.find((id) => world.storages.get(id)?.offlineOn.has(guest.node))
  if (offline !== undefined) throw new Error(`storage '${offline}' is not online`)
}

/**
 * Throws unless a VM has everything that its process needs. This also applies to the process that PVE starts to back up
 * a stopped VM.
 */
export async function requireVmResources(world: World, guest: Guest, worker: TaskWorker): Promise<void> {
  refuseScript(world, guest)
  await activateStorages(world, guest, worker)
  refuseHardware(world, world.node(guest.node), guest, worker)
}

/** The work of a `qmstart` task. `byHa` is set if HA's local agent starts the guest. */
export async function startVm(world: World, guest: Guest, worker: TaskWorker, byHa = false): Promise<void> {
  if (byHa) worker.log('task started by HA resource agent')
  await takeFlock(worker, guest)
  if (isTemplate(guest)) throw new Error("you can't start a vm if it's a template")
  const lock = lockOf(guest)
  const resuming = lock === 'suspended'
  if (lock !== undefined && !resuming) throw new Error(lockedErrorMessage(guest))
  if (isRunning(guest)) throw new Error(`VM ${guest.vmid} already running`)
  await requireVmResources(world, guest, worker)
  if (drivesOf(guest.config).some((drive) => isCloudInitVolume(drive.volid))) {
    refuseSnippets(world, guest)
    installAgent(world, guest)
    worker.log('generating cloud-init ISO')
  }
  if (resuming) {
    worker.log('Resuming suspended VM')
    if (guest.config.vmstate !== undefined) {
      if (Object.keys(guest.config).some((key) => /^net\d+$/.test(key)))
        worker.log("netdev net0: using 'host_mtu=1500' for migration compat")
      worker.log(`activating and using '${String(guest.config.vmstate ?? '')}' as vmstate`)
    }
  } else applyPendingChanges(world, guest)
  takeAddress(guest)
  warnings(guest, worker)
  await worker.sleep(1.2)
  handleGuestStart(world, guest)
  if (!resuming) return
  worker.log('Resumed VM, removing state')
  for (const key of ['lock', 'vmstate', 'runningmachine', 'runningcpu', 'running-nets-host-mtu'])
    delete guest.config[key]
  world.touch()
}

/** PVE runs the hook script before each start (pve-guest-common: src/PVE/GuestHelpers.pm, exec_hookscript). */
function refuseScript(world: World, { vmid, node, config }: Guest): void {
  const volid = config.hookscript
  const storage = world.storages.get(String(volid).split(':')[0] ?? '')
  const isThere = storage && volumesOn(storage, node).some(({ name }) => `${storage.id}:${name}` === volid)
  if (volid !== undefined && !isThere)
    throw new Error(`hookscript error for ${vmid} on pre-start: script '${volid}' does not exist`)
  if (volid !== undefined && !isExecutable(world.node(node), String(volid)))
    throw new Error(`hookscript error for ${vmid} on pre-start: script '${volid}' is not executable`)
}

/** PVE reads the files of `cicustom` at each start, on the guest's node. */
function refuseSnippets(world: World, guest: Guest): void {
  const files = String(guest.config.cicustom ?? '').match(/(?<==)[^,]+/g) ?? []
  const missing = files.find((volid) => {
    const storage = world.storages.get(volid.split(':')[0] ?? '')
    return !storage || volumesOn(storage, guest.node).every(({ name }) => `${storage.id}:${name}` !== volid)
  })
  if (missing !== undefined) throw new Error(`can't find file '${missing}'`)
}

/** Cloud-init installs the packages that a snippet lists. */
function installAgent(world: World, guest: Guest): void {
  for (const [, id = '', file] of String(guest.config.cicustom ?? '').matchAll(/=([^:]+):([^,]+)/g)) {
    const storage = world.storages.get(id)
    const text = storage && volumesOn(storage, guest.node).find(({ name }) => name === file)?.text
    if (guest.agent === 'dead' && /^packages:.*qemu-guest-agent/ms.test(text ?? '')) guest.agent = 'alive'
  }
}

function takeAddress(guest: Guest): void {
  const address = staticAddressOf(guest.config)
  if (address !== undefined) guest.addresses = [address]
}

function refuseHardware(world: World, node: Node, guest: Guest, worker: TaskWorker): void {
  const missing = findMissingVolume(world, guest)
  if (missing !== undefined) throw new Error(`volume '${missing}' does not exist`)
  connectCards(node, guest, worker)
  refuseDevices(world, guest)
  refusePaths(node, guest)
  const kvm = String(guest.config.kvm ?? '1') !== '0'
  if (kvm && !hasKvm(node))
    throw new Error(
      'KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.',
    )
  if (!kvm && /^(?:cputype=)?host\b/.test(String(guest.config.cpu ?? ''))) {
    worker.log("kvm: CPU model 'host' requires KVM or HVF")
    throw new Error('start failed: QEMU exited with code 1')
  }
  if (maxCpu(guest) > node.cpus) throw new Error(`MAX ${node.cpus} vcpus allowed per VM on this node`)
  if (maxMemory(guest) > node.memory)
    worker.log("qemu-system-x86_64: cannot set up guest memory 'pc.ram': Cannot allocate memory")
  if (maxMemory(guest) > node.memory || String(guest.config.name ?? '').startsWith(neverStarts))
    throw new Error('start failed: QEMU exited with code 1')
}

function refusePaths(node: Node, guest: Guest): void {
  const lacking = findMissingHostPath(node, guest)
  if (!lacking) return
  const port = /^(serial|parallel)/.exec(lacking.key)?.[1]
  if (port !== undefined) throw new Error(`no such ${port} device`)
  throw new Error(`stat for '${lacking.path}' failed - No such file or directory`)
}

/**
 * Throws if a PCI device is already in use by another VM (qemu-server: src/PVE/QemuServer/PCI.pm, reserve_pci_usage).
 */
function refuseDevices(world: World, guest: Guest): void {
  const own = new Set(devicesOf(guest))
  needDevices(world, guest)
  for (const other of world.guests.values()) {
    if (other === guest || other.node !== guest.node || !isRunning(other)) continue
    const taken = devicesOf(other).find((device) => own.has(device))
    if (taken !== undefined) throw new Error(`PCI device '${taken}' already in use by VMID '${other.vmid}'`)
  }
}

/**
 * Throws if a PCI device is missing. A node whose description lists no PCI devices is assumed to have all that its
 * guests name.
 */
function needDevices(world: World, guest: Guest): void {
  const listed = world.node(guest.node).description.pci?.map(({ id }) => id)
  const missing = devicesOf(guest).find((device) => listed !== undefined && !listed.includes(device))
  if (missing !== undefined) throw new Error(`no PCI device found for '${missing}'`)
  for (const [key, value] of Object.entries(guest.config)) {
    const bus = /^hostpci\d+$/.test(key) ? 'pci' : /^usb\d+$/.test(key) ? 'usb' : undefined
    const name = /(?:^|,)mapping=([^,]+)/.exec(String(value))?.[1]
    if (bus === undefined || name === undefined) continue
    const entries = world.mappings[bus].find(({ id }) => id === name)?.map ?? []
    if (!entries.some((entry) => entry.split(',').includes(`node=${guest.node}`)))
      throw new Error(`${bus.toUpperCase()} device mapping not found for '${name}'`)
  }
}

/** The PCI addresses that a guest uses. Simulated nodes only have single-function devices. */
const devicesOf = ({ config }: Guest): string[] =>
  Object.entries(config).flatMap(([key, value]) => {
    const address = /^(?:host=)?(?:0000:)?([\da-f]{2}:[\da-f]{2})/.exec(String(value))?.[1]
    return /^hostpci\d+$/.test(key) && address !== undefined && !/mdev=/.test(String(value))
      ? [`0000:${address}.0`]
      : []
  })

function warnings(guest: Guest, worker: TaskWorker): void {
  const { bios, efidisk0, scsihw } = guest.config
  if (bios === 'ovmf' && efidisk0 === undefined) worker.warn('no efidisk configured! Using temporary efivars disk.')
  const threaded = drivesOf(guest.config).some(
    (drive) => drive.key.startsWith('scsi') && drive.options.includes('iothread=1'),
  )
  if (threaded && scsihw !== 'virtio-scsi-single')
    worker.warn('iothread is only valid with virtio disk or virtio-scsi-single controller, ignoring')
}

export async function startContainer(
  world: World,
  guest: Guest,
  worker: TaskWorker,
  { byHa = false, debug = false } = {},
): Promise<void> {
  if (byHa) worker.log('task started by HA resource agent')
  await takeFlock(worker, guest)
  if (lockOf(guest) !== undefined) throw new Error(lockedErrorMessage(guest))
  refuseScript(world, guest)
  await activateStorages(world, guest, worker)
  const missing = findMissingVolume(world, guest)
  if (missing !== undefined) throw new Error(`volume '${missing}' does not exist`)
  connectCards(world.node(guest.node), guest, worker)
  applyPendingChanges(world, guest)
  const lacking = hostPathsOf(guest).find(
    ({ path, isOptional }) => !isOptional && !existsOn(world, world.node(guest.node), path),
  )
  const fault = Object.entries(guest.config).flatMap(
    ([key, line]) => findBindFault(world, guest, key, String(line)) ?? [],
  )[0]
  if (lacking?.key.startsWith('dev')) throw new Error(`Device ${lacking.path} does not exist`)
  if (String(guest.config.hostname ?? '').startsWith(neverStarts) || lacking || fault) {
    worker.log(`run_buffer: 571 Script exited with status ${lacking ? 2 : 255}`)
    worker.log(`lxc_init: 845 Failed to run lxc.hook.pre-start for container "${guest.vmid}"`)
    worker.log(`__lxc_start: 2039 Failed to initialize container "${guest.vmid}"`)
    if (debug && (lacking || fault))
      worker.log(
        'DEBUG    utils - ../src/lxc/utils.c:run_buffer:560 - Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook ' +
          `${guest.vmid} lxc pre-start produced output: ${fault ?? `directory '${lacking?.path}' does not exist`}`,
      )
    throw new Error(`startup for container '${guest.vmid}' failed`)
  }
  await worker.sleep(1.5)
  handleGuestStart(world, guest)
}

export const startGuest = (world: World, guest: Guest, worker: TaskWorker, byHa = false): Promise<void> =>
  guest.type === 'lxc' ? startContainer(world, guest, worker, { byHa }) : startVm(world, guest, worker, byHa)

export function setLock(world: World, guest: Guest, lock: string): void {
  requireWritableConfig(world, guest)
  guest.config.lock = lock
  world.touch()
}

export function clearLock(world: World, guest: Guest): void {
  delete guest.config.lock
  registerOnWrite(world, guest)
  world.touch()
}
