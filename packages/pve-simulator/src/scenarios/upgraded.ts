import type { GuestDescription, NodeDescription } from '../world/description.ts'
import {
  nightlyBackupsOf,
  describeContainer,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  nasStorage,
} from './builders/common.ts'
import { handWrittenNetwork } from './networks.ts'
import type { Scenario } from './scenario.ts'

/** A VM as PVE 6 wrote it. */
const oldMachine = (place: Parameters<typeof describeVm>[0], more: Partial<GuestDescription> = {}): GuestDescription =>
  describeVm(
    place,
    {},
    {
      without: ['meta', 'cpu'],
      ...more,
      config: {
        agent: 'enabled=1',
        boot: 'cdn',
        bootdisk: 'scsi0',
        scsihw: 'virtio-scsi-pci',
        scsi0: `local-lvm:vm-${place[0]}-disk-0,size=32G`,
        ide2: 'none,media=cdrom',
        ...more.config,
      },
    },
  )

const oldNode = (name: string, at: number): NodeDescription =>
  homeNode(name, {
    bootMode: 'legacy-bios',
    network: handWrittenNetwork(`192.168.1.${11 + at}`),
    repositories: { noSubscription: true, debianSuite: 'trixie', pveSuite: 'trixie' },
    updates: [
      { Package: 'pve-manager', OldVersion: '8.4.21', Version: '9.2.11' },
      { Package: 'proxmox-ve', OldVersion: '8.4.0', Version: '9.2.0' },
      { Package: 'libc6', OldVersion: '2.36-9+deb12u13', Version: '2.41-12', Origin: 'Debian' },
    ],
  })

/** Installed with PVE 6 and upgraded since. It runs 8.4, and its repositories are already those of 9. */
export const upgradedFromPve6Scenario: Scenario = () => {
  const guests = [
    oldMachine([100, 'mail', 'px1']),
    oldMachine([101, 'files', 'px2'], {
      config: { boot: 'c', bootdisk: 'virtio0', virtio0: 'local-lvm:vm-101-disk-1,size=16G' },
    }),
    oldMachine([102, 'intranet', 'px3'], {
      without: ['meta', 'cpu', 'boot'],
      config: { agent: 'enabled=1,fstrim_cloned_disks=1', net1: 'e1000=BC:24:11:00:02:02,bridge=vmbr1' },
    }),
    describeContainer([103, 'ldap', 'px1'], {}, { without: ['unprivileged', 'features'] }),
  ]
  const { tasks, volumes } = nightlyBackupsOf(guests, 'nas', 3)
  return {
    cluster: { name: 'cellar', version: 11, ringnumbers: true },
    nodes: ['px1', 'px2', 'px3'].map(oldNode),
    storages: [localStorageDescription({ content: 'iso,vztmpl' }), localLvmStorage(), nasStorage({ volumes })],
    guests,
    jobs: [
      {
        id: '6c3f1e0b9d7a4c25e8f1a0b3d5c7e9f2a4b6c8d0:1',
        schedule: 'mon,tue,wed,thu,fri 01:00',
        storage: 'nas',
        all: true,
      },
    ],
    tasks,
  }
}
