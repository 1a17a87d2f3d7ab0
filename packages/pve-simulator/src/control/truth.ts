import { guestFaultOf } from '../guests/fault.ts'
import { drivesOf, nameOf } from '../world/guest.ts'
import { isUp } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** What really works and what exists, whatever the API says. */
export const readTruth = (world: World): object => ({
  guests: [...world.guests.values()].map((guest) => ({
    vmid: guest.vmid,
    name: nameOf(guest),
    node: guest.node,
    fault: guestFaultOf(world, guest),
    startedAt: guest.startedAt,
    disks: drivesOf(guest.config).length,
    snapshots: guest.snapshots.map(({ name }) => name),
  })),
  nodes: world.members().map((node) => ({
    name: node.name,
    fault: !isUp(node) ? 'off' : node.quorate ? null : 'no-quorum',
    startedAt: node.bootedAt,
  })),
  storages: [...world.storages.values()].map(({ id, offlineOn, used, total }) => ({
    name: id,
    fault: offlineOn.size > 0 ? 'offline' : [...used.values()].some((bytes) => bytes >= total) ? 'full' : null,
  })),
  backups: [...world.storages.values()].flatMap(({ id, volumes }) =>
    volumes
      .filter(({ content }) => content === 'backup')
      .map(({ name, vmid, damaged = false }) => ({ volid: `${id}:${name}`, vmid, damaged })),
  ),
  undeliveredJobs: [...new Set([...world.undeliveredJobs].map((key) => key.split('/')[0]))],
})
