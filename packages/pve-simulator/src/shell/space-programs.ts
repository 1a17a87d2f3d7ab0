import { logUnitStart } from '../journal/events.ts'
import { allocatedDrives, isRunning } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import {
  allocatedShareOf,
  findThinPool,
  setPoolFault,
  shrinkDirectory,
  storagesInPool,
  trimGuest,
} from '../world/space.ts'
import { totalBytesOn } from '../world/storage.ts'
import type { World } from '../world/world.ts'

type Program = (world: World, node: Node, args: readonly string[]) => ReturnType<typeof printed>

const mib = 1024 ** 2
const printed = (lines: readonly string[], status = 0) => ({
  status,
  output: lines.map((line) => `${line}\n`).join(''),
})
const noVolume = (name = '') => printed([`  Failed to find logical volume "${name}"`], 5)

const disksOn = (world: World, node: Node, type: string) =>
  world.guestsOn(node.name).flatMap((guest) =>
    allocatedDrives(guest).flatMap(({ storage: id = '', volid, size }) => {
      const storage = world.storages.get(id)
      return storage?.type === type ? [{ guest, config: storage.config, name: volid.slice(id.length + 1), size }] : []
    }),
  )

export const lvs: Program = (world, node, args) => {
  if (args.includes('segtype'))
    return findThinPool(node, args.at(-1)) ? printed(['  thin-pool']) : noVolume(args.at(-1))
  return printed(
    disksOn(world, node, 'lvmthin').map(
      // LVM only knows the usage of active volumes.
      ({ guest, config, name, size }) =>
        `  ${config.vgname}/${name} ${size} ${isRunning(guest) ? (allocatedShareOf(guest) * 100).toFixed(2) : ''}`,
    ),
  )
}

export const lvextend: Program = (world, node, [option, size = '', name]) => {
  const pool = findThinPool(node, name)
  if (!pool) return noVolume(name)
  const part = option === '--poolmetadatasize' ? 'metadataSize' : 'size'
  const free = node.space.groupFree.get(pool.vg) ?? 0
  const unit = size.endsWith('%FREE') ? free / 100 : /g$/i.test(size) ? 1024 * mib : mib
  const given = Math.floor(Number.parseFloat(size) * unit)
  const added = size.startsWith('+') ? given : given - pool[part]
  if (!(added > 0)) return printed(['  New size is not larger than the existing size.'], 5)
  // The spare copy of the metadata grows too.
  const left = free - added * (part === 'size' ? 1 : 2)
  if (left < 0) return printed(['  Insufficient free space'], 5)
  node.space.groupFree.set(pool.vg, left)
  pool[part] += added
  if (part === 'size')
    for (const storage of storagesInPool(world, node, pool))
      storage.totalOn.set(node.name, totalBytesOn(storage, node.name) + added)
  return printed([`  Logical volume ${name} successfully resized.`])
}

export const lvconvert: Program = (world, node, args) => {
  const pool = findThinPool(node, args.at(-1))
  if (!pool) return noVolume(args.at(-1))
  if (pool.fault === 'failed') return printed(['  Active pools cannot be repaired.'], 5)
  setPoolFault(world, node, pool, null)
  return printed([`  WARNING: LV ${args.at(-1)}_meta0 holds a backup of the unrepaired metadata.`])
}

export const lvchange: Program = (world, node, args) => {
  const pool = findThinPool(node, args.at(-1))
  if (args.includes('-an') && pool?.fault === 'failed') setPoolFault(world, node, pool, 'damaged')
  return args.includes('-ay') && pool?.fault === 'damaged'
    ? printed([`  Check of pool ${args.at(-1)} failed (status:64). Manual repair required!`], 5)
    : printed([])
}

/** Stands for the two scripts that look below the mounts: one measures, the other deletes. */
export const unshare: Program = (_, node, args) => {
  const emptied = /cd -P \/mnt\/(\S+)/.exec(args.at(-1) ?? '')?.[1]
  const listed = [...node.space.directories].filter(([path]) => emptied === undefined || path === emptied)
  if (emptied !== undefined) shrinkDirectory(node, emptied)
  return printed(listed.map(([path, bytes]) => `${bytes}\t${path}`))
}

/** `pct fstrim` and `pct fsck`. */
export const maintainContainer: Program = (world, node, [what, vmid]) => {
  const guest = world.guests.get(Number(vmid))
  if (guest?.node !== node.name || guest.type !== 'lxc')
    return printed([`Configuration file 'nodes/${node.name}/lxc/${vmid}.conf' does not exist`], 2)
  if (what === 'fstrim')
    return printed([`/var/lib/lxc/${vmid}/rootfs/: ${trimGuest(world, node, guest)} bytes trimmed`])
  return isRunning(guest)
    ? printed(['cannot run fsck when container is running'], 255)
    : printed([`vm-${vmid}-disk-0: clean`])
}

/** `apt-get clean`, and `apt-get purge` for kernels. */
export const removePackages: Program = (_, node, [what, ...names]) => {
  if (what === 'clean') shrinkDirectory(node, 'var/cache/apt/archives')
  for (const name of names) {
    node.space.removedPackages.add(name)
    shrinkDirectory(node, `usr/lib/modules/${name.replace('proxmox-kernel-', '')}`)
  }
  return printed(names.map((name) => `Removing ${name} ...`))
}

/** `systemd-run -qu UNIT true`. */
export const runEmptyUnit: Program = (world, node, [, unit = '']) => {
  logUnitStart(world, node, unit)
  return printed([])
}
