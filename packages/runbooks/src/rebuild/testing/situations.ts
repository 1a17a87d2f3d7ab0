import type { RebuildSummary } from '@steward/contracts'
import { guestConfigPath, savedReplyKey, type SavedGuest, type SavedSettings } from '@steward/pve-format'
import { assert } from 'vitest'
import { accessFrom, firewallOf, protectedCluster } from '../../firewall/testing/situation.ts'
import { ReadRefused } from '../../reader/errors.ts'
import { backup, nic, now, password, printMounts, stopped, vmConfig } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { planIn } from '../../testing/tables.ts'
import { describeRebuild } from '../summary.ts'

export const node = 'alder'
export const ipAddress = 'ip -details -statistics address'
const links = 'ls -l /dev/disk/by-*/'
const local = { storage: 'local', type: 'dir', path: '/var/lib/vz', content: 'iso' }
const fast = { storage: 'fast', type: 'lvmthin', vgname: 'pve', thinpool: 'data', content: 'images,rootdir' }
const data = { storage: 'data', type: 'dir', path: '/mnt/data', content: 'images,rootdir' }
export const nas = { storage: 'nas', type: 'nfs', server: '192.0.2.40', export: '/pve', content: 'backup', shared: 1 }
export const localStorages = [local, fast, data]
export const survivor = 'data:101/vm-101-disk-0.qcow2'
export const uplink = { iface: 'vmbr0', type: 'bridge', bridge_ports: 'eno1', cidr: '192.0.2.1/24', autostart: 1 }

export const printCards = (cards: Record<string, number>): string =>
  Object.entries(cards)
    .map(([name, id]) => `${id}: ${name}: <UP>\n    link/ether 02:00:00:00:00:0${id} brd ff:ff:ff:ff:ff:ff`)
    .join('\n')
const printConfig = (values: object): string =>
  Object.entries(values)
    .map(([key, value]) => `${key}: ${value}\n`)
    .join('')

const outputs = {
  [ipAddress]: printCards({ eno1: 1 }),
  [links]: '/dev/disk/by-uuid/:\nl 1 d4ta -> ../../sdb1\n\n/dev/disk/by-label/:\nl 1 tank -> ../../sdc1',
  'findmnt --ascii': printMounts(),
}
export const mounted = { 'findmnt --ascii': printMounts('/mnt/data /dev/sdb1 ext4') }
export const unplugged = { [links]: '' }

const emptyPve: Situation = {
  ...firewallOf('datacenter', { enable: '0' }),
  ...firewallOf('nodes'),
  'GET /nodes/{node}/firewall/options': {},
  'GET /nodes/{node}/config': {},
  'GET /nodes/{node}/time': { timezone: 'UTC' },
  'GET /access/users': [{ userid: 'root@pam' }],
  'GET /access/groups': [],
  'GET /access/roles': [{ roleid: 'Administrator', privs: 'VM.Audit,VM.Console' }],
  'GET /access/acl': [],
  'GET /pools': [],
}

type Former = Partial<Pick<SavedSettings, 'files' | 'outputs' | 'ownVmid' | 'replies'>> & {
  config?: Record<string, string>
  /** Follows the settings in the guest's file. */
  sections?: string
  guest?: Partial<SavedGuest>
  answers?: Situation
}

/** alder had VM 101 on `fast`, on its boot disk, with a backup on `nas`. `data` is on a second disk. */
export function formerly({ config, sections = '', answers, ...changes }: Former = {}): Situation {
  const guest: SavedGuest = {
    vmid: 101,
    kind: 'qemu',
    name: 'web',
    wasRunning: true,
    backups: [backup(18)],
    ...changes.guest,
  }
  const all = {
    ...emptyPve,
    'GET /storage': [...localStorages, nas],
    'GET /nodes/{node}/network': [{ iface: 'eno1', type: 'eth' }, uplink],
    ...answers,
  }
  const replies = Object.entries(all).map(([call, reply]) => {
    const args = {
      ...(call.includes('{node}') && { node }),
      ...(call.includes('{vmid}') && { vmid: 101 }),
      ...(call.endsWith('/users') && { full: true }),
    }
    return [savedReplyKey(call.slice(4), args), reply]
  })
  const usual = guest.kind === 'qemu' ? vmConfig : { hostname: 'web' }
  return {
    'node.savedSettings': {
      node,
      installation: 'first',
      savedAt: now - 3600,
      version: '9.2.1',
      clusterName: null,
      unread: [],
      guests: [guest],
      ownVmid: changes.ownVmid ?? null,
      files: {
        '/etc/hosts': '192.0.2.1 alder\n',
        [guestConfigPath(guest)]: printConfig({ ...usual, ...config }) + sections,
        ...changes.files,
      },
      outputs: { ...outputs, ...mounted, ...changes.outputs },
      replies: { ...Object.fromEntries(replies), ...changes.replies },
    },
  }
}

/** The new installation's report, and its VMs by VMID. */
export function installed(changed: Record<string, string> = {}, vms: Record<number, object> = {}): Situation {
  const files = Object.entries(vms).map(([vmid, values]) => [
    `/etc/pve/qemu-server/${vmid}.conf`,
    printConfig({ ...vmConfig, ...values }),
  ])
  return {
    'node.report': {
      files: { '/etc/hosts': '192.0.2.1 alder\n', ...Object.fromEntries(files) },
      outputs: { ...outputs, ...changed },
      failed: [],
    },
    'GET /cluster/resources': Object.keys(vms).map((vmid) => ({
      vmid: Number(vmid),
      type: 'qemu',
      node,
      status: 'stopped',
    })),
  }
}

export const withVolumes = (...volids: string[]): Situation => ({
  'GET /nodes/{node}/storage/{storage}/content': (args) =>
    volids.flatMap((volid) => (volid.startsWith(`${Object(args).storage}:`) ? { volid } : [])),
})
export const withAllStorages: Situation = { 'GET /storage': [...localStorages, nas] }
export const failingStorages: Situation = {
  'GET /nodes/{node}/storage/{storage}/content': () => {
    throw new ReadRefused('not active')
  },
}

export const withNetwork = (cards: string[], bridge: object = {}, changes: string | null = null): Situation => {
  const own = nic('vmbr0', 'bridge', { ...uplink, bridge_ports: cards[0], ...bridge })
  const address = own.settings['cidr']?.split('/')[0] ?? null
  return {
    'node.network': { interfaces: [...cards.map((name) => nic(name, 'eth')), own], changes, address, guests: {} },
  }
}

export const singleNode: Situation = combine(
  protectedCluster,
  emptyPve,
  formerly(),
  installed(),
  withVolumes(),
  withNetwork(['eno1']),
  {
    ...accessFrom('192.0.2.20', '192.0.2.30'),
    user: 'root@pam',
    input: { node },
    guest: null,
    beech: null,
    cedar: null,
    'cluster.membership': null,
    'storage.whyInactive': null,
    'GET /nodes/{node}/vzdump/extractconfig': () => {
      throw new ReadRefused('connection reset')
    },
    'GET /storage': [local, fast],
    'GET /access/domains': [{ realm: 'pam' }, { realm: 'pve' }],
    'node.clockOffset': 0,
    'node.reaches': true,
    'node.service': 'stopped',
    'node.configuredElsewhere': [],
    'node.leftoverGuests': [],
  },
)

/** Changes the new installation of a member, instead of its cluster. */
export const onNewNode = (...changes: Situation[]): Situation => ({
  at: async () => readerFor(combine(singleNode, ...changes)),
})

const { 'cluster.membership': _, beech: __, cedar: ___, ...inCluster } = singleNode
export const member: Situation = combine(inCluster, onNewNode(), withAllStorages, {
  input: { join: { address: '192.0.2.1', fingerprint: `AB${':AB'.repeat(31)}`, password, clusterPassword: password } },
  alder: { online: false },
  guest: {},
  'GET /cluster/resources': [{ vmid: 101, type: 'qemu', node, status: 'unknown' }],
})

export const isBack: Situation = { guest: stopped }

export async function summaryIn(...situations: Situation[]): Promise<RebuildSummary> {
  const situation = combine(...situations)
  const { readings: facts } = (await planIn('node-rebuild', situation)).plan
  const { rebuild } = await describeRebuild({ runbook: 'node-rebuild', facts, steps: [] }, () =>
    readerFor(situation).node.savedSettings(node),
  )
  assert(rebuild)
  return rebuild
}
