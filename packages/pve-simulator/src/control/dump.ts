import { allDevices } from '../disks/model.ts'
import { votesOf } from '../cluster/membership.ts'
import { drivesOf, lockOf, nameOf } from '../world/guest.ts'
import { interfacesShownByApi } from '../world/interfaces.ts'
import type { World } from '../world/world.ts'

/** Dumps the true state of the world, which tests compare with the API's responses. */
export function dumpWorld(world: World): object {
  return {
    scenario: world.scenario,
    pve: world.pve,
    now: world.now() / 1000,
    cluster: world.cluster,
    webhooks: [...world.webhooks.values()],
    nodes: [...world.nodes.values()].map((node) => ({
      name: node.name,
      id: node.id,
      ip: node.ip,
      member: node.member,
      power: node.power,
      hung: node.hung,
      apiOpen: node.apiOpen,
      members: [...node.members],
      quorate: node.quorate,
      shownQuorate: node.shownQuorate,
      expected: node.expected,
      votes: votesOf(
        world,
        node,
        world.members().filter((other) => world.hears(node, other)),
      ),
      busyWorkers: node.busyWorkers,
      blockedWorkers: node.blockedWorkers.size,
      hangingStorages: [...node.hanging],
      maintenance: node.maintenance,
      services: Object.fromEntries(node.services),
      network: interfacesShownByApi(node),
      disks: allDevices(node.hardware).map(({ path, device }) => `${path} ${device.used ?? ''}`),
    })),
    // Reading a firewall creates its empty file.
    firewalls: [...world.firewalls].filter(([, file]) =>
      Object.values(file).some((section) => Object.keys(section).length > 0),
    ),
    guests: [...world.guests.values()].map((guest) => ({
      vmid: guest.vmid,
      type: guest.type,
      node: guest.node,
      name: nameOf(guest),
      state: guest.state,
      lock: lockOf(guest),
      disksOn: guest.disksOn,
      behaviour: guest.behaviour,
      agent: guest.agent,
      addresses: guest.addresses,
      pid: guest.pid,
      flockHeld: guest.flock.owner !== undefined,
      config: guest.config,
      pending: guest.pending,
      pendingDelete: [...guest.pendingDelete],
      snapshots: guest.snapshots.map((snapshot) => snapshot.name),
      disks: drivesOf(guest.config).map((drive) => drive.volid),
      files: Object.fromEntries(guest.files),
    })),
    storages: [...world.storages.values()].map((storage) => ({
      ...storage,
      used: Object.fromEntries(storage.used),
      offlineOn: [...storage.offlineOn],
    })),
    tasks: [...world.tasks.byUpid.values()]
      .slice(-2000)
      .map(({ upid, node, type, id, authid, starttime, endtime, status, log }) => ({
        upid,
        node,
        type,
        id,
        authid,
        starttime,
        endtime,
        status,
        log,
      })),
    ha: [...world.services.values()],
    users: [...world.access.users.keys()],
    acl: world.access.acl,
  }
}
