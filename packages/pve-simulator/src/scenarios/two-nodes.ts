import { nightlyBackupsOf, gib, localStorageDescription, describeVm, nasStorage } from './builders/common.ts'
import { localZfsStorage, zfsContainer, zfsNode } from './builders/zfs.ts'
import { installerNetwork } from './networks.ts'
import type { Scenario } from './scenario.ts'

/** Two nodes and a QDevice. HA guests are on local ZFS, and are replicated to the other node. */
export const twoNodes: Scenario = () => {
  const managed = [
    describeVm([100, 'router', 'pve1'], { storage: 'local-zfs' }),
    zfsContainer([101, 'dns', 'pve1']),
    describeVm([102, 'home-assistant', 'pve2'], { memory: 4096, storage: 'local-zfs' }),
  ]
  const guests = [...managed, zfsContainer([103, 'wiki', 'pve2'])]
  const { tasks, volumes } = nightlyBackupsOf(guests, 'nas', 3)
  return {
    cluster: { name: 'pair', qdevice: { host: '192.168.1.5:5403' } },
    nodes: ['pve1', 'pve2'].map((name, at) =>
      zfsNode(name, { arc: 3 * gib, network: installerNetwork(`192.168.1.${11 + at}`) }),
    ),
    storages: [
      localStorageDescription({ content: 'iso,vztmpl,import' }),
      localZfsStorage(),
      nasStorage({ content: 'backup', volumes }),
    ],
    guests,
    ha: { resources: managed.map(({ type, vmid }) => ({ sid: `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}` })) },
    replications: managed.map(({ vmid, node }) => ({
      id: `${vmid}-0`,
      guest: vmid,
      source: node,
      target: node === 'pve1' ? 'pve2' : 'pve1',
      lastSyncAge: 240,
    })),
    jobs: [{ id: 'backup-daily', schedule: '01:00', storage: 'nas', all: true }],
    tasks,
  }
}
