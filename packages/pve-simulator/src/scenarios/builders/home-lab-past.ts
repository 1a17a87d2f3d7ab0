import { nextRun } from '../../sim/calendar.ts'
import type { DiskDescription, NodeDescription, TaskDescription, WorldDescription } from '../../world/description.ts'
import { backupNights } from './backup-nights.ts'
import { backupVolume, day, describeContainer, gib, hour, minute } from './common.ts'

const nights = 14
const keptDaily = 7
/** How long a night's backups take. */
const backupSec = 10 * minute

/** These tasks match the downtimes in apps/cli/src/demo/history.ts. */
const tasks: readonly TaskDescription[] = [
  { node: 'alder', type: 'qmreboot', id: '101', user: 'lena@pve', age: 23 * day, duration: 40 },
  { node: 'birch', type: 'qmsnapshot', id: '110', user: 'lena@pve', age: 20 * day, duration: 3 },
  { node: 'alder', type: 'qmshutdown', id: '111', user: 'lena@pve', age: 9 * day, duration: 24 },
  { node: 'cedar', type: 'qmreboot', id: '105', user: 'root@pam', age: 3 * day, duration: 38 },
  { node: 'birch', type: 'qmreboot', id: '103', user: 'lena@pve', age: 2 * day, duration: 35 },
  { node: 'cedar', type: 'vzreboot', id: '112', user: 'lena@pve', age: 3 * hour, duration: 9 },
  ...['alder', 'birch', 'cedar'].map((node, index) => ({
    node,
    type: 'aptupdate',
    age: (6 - index / 2) * hour,
    duration: 8,
  })),
]

const removedGuest = describeContainer([114, 'wiki', 'alder'], { memory: 1024, disk: 8 }, {})

/** The template gets an SSH key and a normal-sized disk, so that its clones need no further input. */
const usableTemplate = {
  scsi0: 'nas:900/base-900-disk-0.qcow2,discard=on,size=8G,ssd=1',
  sshkeys: encodeURIComponent(
    'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena@laptop',
  ),
}

const recordingsDisk: DiskDescription = {
  devpath: '/dev/sde',
  size: 2_000_398_934_016,
  model: 'WDC WD23PURZ-85C',
  serial: 'WD-WX22A82N5KLE',
  type: 'hdd',
  health: 'PASSED',
  mount: '/mnt/recordings',
}

const addressed = (address: string) => ({
  active: 1,
  autostart: 1,
  method: 'static',
  address,
  netmask: '24',
  cidr: `${address}/24`,
})

const withTwoLinks = (host: number): Pick<NodeDescription, 'secondIp' | 'network'> => ({
  secondIp: `10.10.10.${host}`,
  network: [
    { iface: 'enp2s0', type: 'eth', exists: 1, priority: 3, active: 1, method: 'manual' },
    { iface: 'enp4s0', type: 'eth', exists: 1, priority: 4, ...addressed(`10.10.10.${host}`) },
    {
      iface: 'vmbr0',
      type: 'bridge',
      bridge_ports: 'enp2s0',
      priority: 5,
      gateway: '192.168.1.1',
      ...addressed(`192.168.1.${host}`),
    },
  ],
})

/** Last night, paperless needed more than its 2 GiB. */
function shortOfMemory(now: number) {
  const duration = 90 * minute
  // It has ended long enough ago not to count for the present.
  const startedAt = nextRun('02:50', now - day - duration - 15 * minute)
  // In the small hours, it would otherwise lie before the beginning of the day's chart.
  const age = Math.min(Math.floor(now - startedAt), day - 60 * minute)
  return { resource: 'memory', demand: 2.6 * gib, age, duration } as const
}

/**
 * Adds the history that the demo shows to the home lab. Its backups depend on the time of day, so tests use the plain
 * lab.
 */
export function withDemoHistory(lab: WorldDescription, now: number): WorldDescription {
  const [job] = lab.jobs ?? []
  const excluded = new Set(job?.exclude?.split(','))
  const guests = lab.guests ?? []
  const newestAge = Math.floor(now - nextRun(job?.schedule ?? '', now - day - backupSec))
  const backups = backupNights({
    guests: guests.filter(({ vmid }) => !excluded.has(String(vmid))),
    storage: 'nas',
    nights,
    newestAge,
    failure: ({ vmid }, back) => (vmid === 110 && back === 9 ? 'VM is locked (snapshot)' : null),
  })
  const archives = [
    ...backups.volumesOf((back) => back < keptDaily || back === nights - 1),
    ...[41, 34, 33].map((back) => ({
      ...backupVolume(removedGuest, 'nas', newestAge + back * day),
      archived: { ...removedGuest.config, hostname: 'wiki' },
    })),
  ]
  const uptimeOf = ({ vmid, node }: { vmid: number; node: string }) => {
    const reboot = tasks.findLast(({ id, type }) => id === String(vmid) && type.endsWith('reboot'))
    if (reboot) return reboot.age - (reboot.duration ?? 0)
    return (lab.nodes.find(({ name }) => name === node)?.uptime ?? day) - minute
  }
  return {
    ...lab,
    // HA with a single corosync link would be a problem.
    nodes: lab.nodes.map((node, at) => ({
      ...node,
      ...withTwoLinks(11 + at),
      ...(node.name === 'cedar' && { disks: [...(node.disks ?? []), recordingsDisk] }),
    })),
    ha: {
      resources: [{ sid: 'vm:105' }, { sid: 'vm:108' }],
      rules: [{ rule: 'family-on-cedar', type: 'node-affinity', resources: 'vm:105,vm:108', nodes: 'cedar' }],
    },
    // Wake-on-LAN lets a visitor restart a node that they have unplugged.
    guests: guests.map((guest) => ({
      ...guest,
      uptime: uptimeOf(guest),
      ...(guest.vmid === 104 && { faults: { episodes: [shortOfMemory(now)] } }),
      ...(guest.vmid === 112 && {
        config: { ...guest.config, mp0: '/mnt/recordings,mp=/media/frigate', dev0: '/dev/dri/renderD128,gid=44' },
      }),
      ...(guest.vmid === 900 && { config: { ...guest.config, ...usableTemplate } }),
    })),
    storages: (lab.storages ?? []).map((storage) =>
      storage.id === 'nas'
        ? {
            ...storage,
            volumes: [...archives, ...(storage.volumes ?? []).filter(({ content }) => content !== 'backup')],
          }
        : storage,
    ),
    tasks: [...backups.tasks, ...tasks].toSorted((a, b) => b.age - a.age),
    life: (lab.life ?? []).filter(({ kind }) => kind !== 'backup'),
  }
}
