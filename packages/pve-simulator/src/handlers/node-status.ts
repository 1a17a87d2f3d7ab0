import { networkCardsOf } from '../guests/network-cards.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { activityFactor } from '../sim/activity.ts'
import { advanceIoCounters, nodeMetricsOf } from '../stats/publish.ts'
import { nodeWaitingOf } from '../symptoms/episodes.ts'
import { isRunning } from '../world/guest.ts'
import { cpuFlagsOf, hasKvm, type Node } from '../world/node.ts'
import { versionOf } from './cluster.ts'

type Row = Record<string, unknown>

function nodeStatus(call: ApiCall): Row {
  const { world, node } = call
  const now = world.now()
  const figures = nodeMetricsOf(world, node, now)
  const kernel = { sysname: 'Linux', release: node.kernel, version: '#1 SMP PREEMPT_DYNAMIC', machine: 'x86_64' }
  const { swap = 8 * 1024 ** 3, swapUsed = 0 } = node.description
  const version = versionOf(world)
  return {
    uptime: figures.uptime,
    idle: 0,
    cpu: figures.cpu,
    wait: figures.cpu * 0.02 + nodeWaitingOf(world, world.guestsOn(node.name), now / 1000).ioWait / 200,
    loadavg: [1, 5, 15].map((minutes) =>
      (figures.cpu * node.cpus * (0.8 + 0.2 * activityFactor(node.seed, now / 1000 / minutes))).toFixed(2),
    ),
    kversion: `Linux ${kernel.release} ${kernel.version}`,
    'current-kernel': kernel,
    'boot-info': node.description.bootMode === 'legacy-bios' ? { mode: 'legacy-bios' } : { mode: 'efi', secureboot: 0 },
    cpuinfo: { ...cpuInfo(node), ...(call.world.pve !== '8.4' && cpuKind(node)) },
    memory: {
      total: node.memory,
      used: figures.mem,
      free: Math.floor((node.memory - figures.mem) * 0.6),
      ...available(call, node, figures.mem),
    },
    swap: { total: swap, used: swapUsed, free: swap - swapUsed },
    ksm: { shared: 0 },
    rootfs: {
      total: node.root,
      used: node.rootUsed,
      free: node.root - node.rootUsed,
      avail: Math.floor((node.root - node.rootUsed) * 0.95),
    },
    pveversion: node.description.manager ?? `pve-manager/${String(version.version)}/${String(version.repoid)}`,
  }
}

const available = (call: ApiCall, node: Node, used: number): Row =>
  call.world.pve === '8.4' ? {} : { available: node.memory - used }

const cpuInfo = (node: Node): Row => ({
  cpus: node.cpus,
  cores: Math.max(1, node.cpus / 2),
  sockets: 1,
  user_hz: 100,
  mhz: '2100.000',
  hvm: hasKvm(node) ? '1' : '',
  model: node.description.model ?? 'Example CPU @ 2.50GHz',
  flags: cpuFlagsOf(node),
})

const cpuKind = (node: Node): Row => ({
  family: '6',
  vendor: /\bAMD\b/.test(node.description.model ?? '') ? 'AuthenticAMD' : 'GenuineIntel',
})

const names = [
  'aplinfo',
  'apt',
  'capabilities',
  'ceph',
  'certificates',
  'config',
  'disks',
  'dns',
  'firewall',
  'hardware',
  'hosts',
  'journal',
  'lxc',
  'migrateall',
  'netstat',
  'network',
  'qemu',
  'query-oci-repo-tags',
  'query-url-metadata',
  'replication',
  'report',
  'rrd',
  'rrddata',
  'scan',
  'sdn',
  'services',
  'spiceshell',
  'startall',
  'status',
  'stopall',
  'storage',
  'subscription',
  'suspendall',
  'syslog',
  'tasks',
  'termproxy',
  'time',
  'version',
  'vncshell',
  'vzdump',
  'wakeonlan',
]

/** The bytes of each guest's cards, as the guest sees them. */
const netstat = ({ world, node }: ApiCall): Row[] =>
  world
    .guestsOn(node.name)
    .filter(isRunning)
    .flatMap((guest) => {
      const { netin, netout } = advanceIoCounters(world, guest, world.now())
      return networkCardsOf(guest.config).map(([dev]) => ({
        vmid: String(guest.vmid),
        dev,
        in: String(netin),
        out: String(netout),
      }))
    })

export const nodeStatusHandlers: Handlers = {
  'GET /nodes/{node}': () => names.map((name) => ({ name })),
  'GET /nodes/{node}/status': nodeStatus,
  'GET /nodes/{node}/netstat': netstat,
  'GET /nodes/{node}/version': ({ world }) => versionOf(world),
}
