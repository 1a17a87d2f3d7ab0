import { lockedErrorMessage } from '../../guests/files.ts'
import { runMigrationTask } from '../../guests/migrate.ts'
import { localDevices, localVolumes } from '../../guests/migrate-scan.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { badParamsError, serverError } from '../../protocol/errors.ts'
import { shuffled } from '../../sim/random.ts'
import { isCloudInitVolume, drivesOf, isRunning, lockOf, type Guest } from '../../world/guest.ts'
import { isOnNode, allowsContent } from '../../world/storage.ts'
import { requestHaMigration } from '../ha-requests.ts'
import { startGuestTask, rejectRootOnlyParams } from './power-qemu.ts'

type Row = Record<string, unknown>

function preconditions(call: ApiCall): Row {
  const { world } = call
  const guest = call.qemu()
  const others = shuffled(
    world.knownTo(call.node).filter((node) => node.name !== guest.node && call.node.members.has(node.name)),
  )
  const unavailable = (name: string): string[] =>
    [...world.storages.values()]
      .filter(
        (storage) =>
          storage.nodes &&
          !isOnNode(storage, name) &&
          Object.values(guest.config).some((value) => String(value).startsWith(`${storage.id}:`)),
      )
      .map((storage) => storage.id)
  const devices = localDevices(guest)
  const mapped = devices.filter((device) => device.mapping !== undefined)
  return {
    running: isRunning(guest) ? 1 : 0,
    'has-dbus-vmstate': 1,
    allowed_nodes: others.filter((node) => unavailable(node.name).length === 0).map((node) => node.name),
    not_allowed_nodes: Object.fromEntries(
      others.map((node) => [
        node.name,
        unavailable(node.name).length > 0 ? { unavailable_storages: unavailable(node.name) } : {},
      ]),
    ),
    local_disks: localVolumes(world, guest).map((drive) => ({
      volid: drive.volid,
      drivename: drive.key,
      size: drive.size,
      shared: 0,
      replicate: 1,
      cdrom: drive.cdrom ? 1 : 0,
      is_attached: drive.attached ? 1 : 0,
      ...(drive.snapshots.length > 0 && {
        referenced_in_snapshot: Object.fromEntries(drive.snapshots.map((name) => [name, 1])),
      }),
      is_unused: drive.key.startsWith('unused') ? 1 : 0,
      is_cloudinit: isCloudInitVolume(drive.volid) ? 1 : 0,
      is_vmstate: 0,
      is_tpmstate: drive.key.startsWith('tpmstate') ? 1 : 0,
    })),
    // Mapped PCI devices are listed only while the guest runs, mapped USB devices always.
    local_resources: devices
      .filter((device) => device.mapping === undefined || isRunning(guest) || device.key.startsWith('usb'))
      .map((device) => device.key),
    'mapped-resources': mapped.map((device) => device.key),
    'mapped-resource-info': Object.fromEntries(mapped.map((device) => [device.key, { name: device.mapping }])),
  }
}

interface Places {
  readonly target: string
  /** One storage such as `thick`, or a map such as `local-lvm:thick,nas:nas`. */
  readonly given: string | undefined
}

/**
 * Checks the target storages, and whether the target node has everything that a VM needs (qemu-server:
 * src/PVE/API2/Qemu.pm, migrate_vm; pve-container: src/PVE/API2/LXC.pm, migrate_vm).
 */
function checkStorages(call: ApiCall, guest: Guest, { target, given }: Places): void {
  const { world } = call
  const needEnabled = (id: string, node: string) => {
    const storage = world.storage(id)
    if (storage.disabled) throw serverError(`storage '${id}' is disabled`)
    if (!isOnNode(storage, node)) throw serverError(`storage '${id}' is not available on node '${node}'`)
    return storage
  }
  if (given !== undefined) {
    if (given !== '1') call.need(`/vms/${guest.vmid}`, 'VM.Config.Disk')
    for (const part of given.split(',').filter((other) => other !== '1')) {
      const storage = needEnabled(part.split(':').at(-1) ?? '', target)
      call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
      const [content, name] = guest.type === 'lxc' ? ['rootdir', 'container directories'] : ['images', 'vm images']
      if (!allowsContent(storage, content)) throw serverError(`storage '${storage.id}' does not support ${name}`)
    }
  } else if (guest.type === 'qemu')
    for (const { key, storage } of drivesOf(guest.config))
      if (storage !== undefined && !key.startsWith('unused')) needEnabled(storage, target)
}

function migrate(call: ApiCall, guest: Guest): string {
  rejectRootOnlyParams(call, ['force', 'migration_type', 'migration_network'])
  const { world } = call
  const target = call.needed('target')
  if (target === guest.node) throw badParamsError({ target: 'target is local node.' })
  const node = world.nodes.get(target)
  if (!node?.member) throw serverError(`no such cluster node '${target}'`)
  call.needQuorum()
  const storage = call.text('targetstorage') ?? call.text('target-storage')
  const lxc = guest.type === 'lxc'
  const online = lxc ? call.flag('restart') || call.flag('online') : call.flag('online')
  if (isRunning(guest) && !online && !world.haManaged(guest))
    throw serverError(
      lxc
        ? "can't migrate running container without --online or --restart"
        : "can't migrate running VM without --online",
    )
  if (lockOf(guest) !== undefined) throw serverError(lockedErrorMessage(guest))
  checkStorages(call, guest, { target, given: storage })
  const ha = requestHaMigration(call, guest, target)
  if (ha !== undefined) return ha
  const options = {
    target,
    online,
    withLocalDisks: call.flag('with-local-disks'),
    storage: storage?.split(',').map((part) => part.split(':').at(-1))[0],
    bwlimit: call.number('bwlimit'),
  }
  return startGuestTask(call, lxc ? 'vzmigrate' : 'qmigrate', (worker, other) =>
    runMigrationTask(world, other, worker, options),
  )
}

export const migrateHandlers: Handlers = {
  'GET /nodes/{node}/qemu/{vmid}/migrate': preconditions,
  'POST /nodes/{node}/qemu/{vmid}/migrate': (call) => migrate(call, call.qemu()),
  'GET /nodes/{node}/lxc/{vmid}/migrate': (call) => ({
    running: isRunning(call.lxc()) ? 1 : 0,
    'allowed-nodes': call.world
      .knownTo(call.node)
      .map(({ name }) => name)
      .filter((name) => name !== call.node.name),
    'not-allowed-nodes': {},
  }),
  'POST /nodes/{node}/lxc/{vmid}/migrate': (call) => migrate(call, call.lxc()),
}
