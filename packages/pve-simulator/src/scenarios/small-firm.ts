import { demoPassword } from '../world/accounts.ts'
import type { NodeDescription } from '../world/description.ts'
import {
  nightlyBackupsOf,
  describeContainer,
  gib,
  homeNode,
  hour,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  tib,
  verifiedBackup,
} from './builders/common.ts'
import { bondedNetwork } from './networks.ts'
import type { Scenario } from './scenario.ts'

function server(name: string, at: number): NodeDescription {
  const [ip, secondIp] = [`192.168.1.${11 + at}`, `10.10.10.${11 + at}`]
  return homeNode(name, {
    ip,
    secondIp,
    cpus: 32,
    memory: 256 * gib,
    model: 'AMD EPYC 7313P 16-Core Processor',
    network: bondedNetwork(ip, secondIp),
    acmeDomain: `${name}.example.org`,
    certificateDays: 40 + at,
    repositories: { enterprise: true },
    subscription: { status: 'active', level: 'b', nextduedate: '2030-01-01', key: 'pve1b-0000000000', message: '' },
  })
}

const card = (vmid: number, network: string) => ({ net0: `virtio=BC:24:11:00:0${vmid % 10}:01,bridge=${network}` })
const onCeph = { storage: 'ceph-vm', memory: 8192 }
const anna = 'anna.berg@example.org@office'

/** Ceph on three of four nodes, of which the first has none; users from Active Directory; VNets; certificates by ACME. */
export const smallFirm: Scenario = () => {
  const machines = [
    describeVm([100, 'dc01', 'node2'], onCeph, {
      config: {
        ...card(100, 'staff'),
        ostype: 'win11',
        bios: 'ovmf',
        efidisk0: 'ceph-vm:vm-100-disk-1,efitype=4m,size=1M',
        tpmstate0: 'ceph-vm:vm-100-disk-2,size=4M,version=v2.0',
      },
    }),
    describeVm([101, 'erp', 'node3'], onCeph, { config: card(101, 'staff') }),
    describeVm([102, 'shop', 'node4'], onCeph, { config: card(102, 'dmz') }),
    describeVm([103, 'build', 'node1'], { memory: 16_384 }, { config: card(103, 'vmbr0,tag=30') }),
  ]
  const proxy = describeContainer(
    [104, 'proxy', 'node2'],
    { storage: 'ceph-vm' },
    { config: { net0: 'name=eth0,bridge=dmz,hwaddr=BC:24:11:00:04:01,ip=10.20.0.4/24,gw=10.20.0.1,type=veth' } },
  )
  const guests = [...machines, proxy]
  return {
    cluster: { name: 'office' },
    proxy: 'gateway',
    nodes: ['node1', 'node2', 'node3', 'node4'].map(server),
    ceph: {
      health: 'HEALTH_OK',
      hosts: ['node2', 'node3', 'node4'].map((node) => ({ node, osds: 3, monitor: true })),
      muted: ['BLUESTORE_SLOW_OP_ALERT'],
    },
    vnets: [
      { vnet: 'staff', zone: 'vlans', tag: 10, alias: 'Office network' },
      { vnet: 'dmz', zone: 'vlans', tag: 20 },
    ],
    storages: [
      localStorageDescription({ content: 'iso,vztmpl,import' }),
      localLvmStorage(),
      { id: 'ceph-vm', type: 'rbd', content: 'images,rootdir', total: 5 * tib, config: { pool: 'ceph-vm', krbd: 0 } },
      {
        id: 'pbs',
        type: 'pbs',
        content: 'backup',
        total: 14 * tib,
        config: { server: 'pbs.example.org', datastore: 'office' },
        volumes: machines.map(({ vmid }) => verifiedBackup(vmid, { age: 9 * hour, state: 'ok' })),
      },
    ],
    guests,
    ha: { resources: [{ sid: 'vm:100' }, { sid: 'vm:101' }, { sid: 'vm:102' }] },
    access: {
      directories: [{ realm: 'office', type: 'ad', comment: 'Active Directory' }],
      users: [{ userid: anna, password: demoPassword }],
      acl: [
        { path: '/', ugid: anna, roleid: 'PVEAuditor' },
        ...['PVEVMAdmin', 'PVEAuditor'].map((roleid) => ({ path: '/vms', ugid: anna, roleid })),
        { path: '/sdn/zones/vlans', ugid: anna, roleid: 'PVESDNUser' },
      ],
    },
    jobs: [{ id: 'backup-nightly', schedule: '22:30', storage: 'pbs', all: true }],
    tasks: nightlyBackupsOf(guests, 'pbs', 3).tasks,
  }
}
