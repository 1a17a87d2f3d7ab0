import type { GuestDescription } from '../world/description.ts'
import {
  nightlyBackupsOf,
  describeContainer,
  day,
  gib,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  tib,
} from './builders/common.ts'
import { installerNetwork } from './networks.ts'
import type { Scenario } from './scenario.ts'

const apps = `adguard nginxproxymanager vaultwarden jellyfin sonarr radarr prowlarr qbittorrent paperless-ngx immich
  mqtt zigbee2mqtt node-red uptimekuma homepage grafana influxdb tailscale docker frigate`.split(/\s+/)

const media = { mp0: '/mnt/media,mp=/media' }
const tunnel = [
  'lxc.cgroup2.devices.allow: c 10:200 rwm',
  'lxc.mount.entry: /dev/net/tun dev/net/tun none bind,create=file',
]

/** Settings that users and scripts add to some of the containers. */
const extras = new Map<string, Partial<GuestDescription>>([
  ['jellyfin', { config: { ...media, dev0: '/dev/dri/renderD128,gid=104' } }],
  ['frigate', { config: { mp0: '/mnt/cameras,mp=/media/frigate', dev0: '/dev/dri/renderD128,gid=104' } }],
  ['sonarr', { config: media }],
  ['radarr', { config: media }],
  ['qbittorrent', { config: media, lxc: tunnel }],
  ['immich', { config: { mp0: '/mnt/photos,mp=/photos,ro=1' } }],
  ['tailscale', { lxc: tunnel }],
  ['zigbee2mqtt', { config: { dev0: '/dev/serial/by-id/usb-ITead_Sonoff_Zigbee_3.0-if00-port0,mode=0666' } }],
  ['docker', { lxc: ['lxc.apparmor.profile: unconfined', 'lxc.cap.drop:'] }],
])

const notes = (app: string): string =>
  `<div align='center'>\n  <a href='https://scripts.example.org' target='_blank'>\n    <img src='https://scripts.example.org/logo.png' alt='Logo' style='width:81px;'/>\n  </a>\n  <h2 style='font-size: 24px;'>${app} LXC</h2>\n</div>\n`

function scripted(app: string, at: number): GuestDescription {
  const { config, ...more } = extras.get(app) ?? {}
  const usual = { features: 'keyctl=1,nesting=1', tags: 'community-script', description: notes(app) }
  return describeContainer(
    [100 + at, app, 'pve'],
    { disk: 4 },
    { load: 0.01, ...more, config: { ...usual, ...config } },
  )
}

const efiDisk = (vmid: number): string => `local-lvm:vm-${vmid}-disk-1,efitype=4m,size=4M`
const diskIds = ['WDC_WD80EFPX_WD-RD1A2B3C', 'WDC_WD80EFPX_WD-RD4D5E6F']

const machines = [
  describeVm(
    [120, 'haos', 'pve'],
    { memory: 4096 },
    { config: { bios: 'ovmf', efidisk0: efiDisk(120), usb0: 'host=10c4:ea60' } },
  ),
  describeVm(
    [121, 'win11', 'pve'],
    { memory: 8192, cores: 4, disk: 64 },
    {
      run: 'stopped',
      config: {
        onboot: 0,
        ostype: 'win11',
        bios: 'ovmf',
        machine: 'pc-q35-10.0',
        efidisk0: `${efiDisk(121)},ms-cert=2023k,pre-enrolled-keys=1`,
        tpmstate0: 'local-lvm:vm-121-disk-2,size=4M,version=v2.0',
        ide2: 'none,media=cdrom',
      },
    },
  ),
  describeVm(
    [122, 'nas', 'pve'],
    { memory: 8192 },
    {
      config: Object.fromEntries(
        diskIds.map((id, at) => [`scsi${at + 1}`, `/dev/disk/by-id/ata-${id},backup=0,size=7452G`]),
      ),
    },
  ),
]

/**
 * One node with the installer's defaults, twenty containers from helper scripts, and VMs with passed-through devices.
 */
export const firstInstallation: Scenario = () => {
  const guests = [
    ...apps.map(scripted),
    ...machines,
    describeContainer([123, 'steward', 'pve'], { disk: 4 }, { load: 0.01 }),
  ]
  const { tasks, volumes } = nightlyBackupsOf(guests, 'local', 1)
  const files = [
    { name: 'iso/debian-13.1.0-amd64-netinst.iso', content: 'iso', format: 'iso', size: 0.75 * gib },
    { name: 'vztmpl/debian-13-standard_13.1-2_amd64.tar.zst', content: 'vztmpl', format: 'tzst', size: gib / 8 },
  ]
  const node = homeNode('pve', {
    cpus: 12,
    memory: 64 * gib,
    uptime: 9 * day,
    network: installerNetwork('192.168.1.11'),
    // The installer enables only the repository that needs a subscription.
    repositories: { enterprise: true },
    usb: [
      {
        busnum: 1,
        devnum: 2,
        level: 1,
        port: 0,
        class: 0,
        speed: '12',
        vendid: '10c4',
        prodid: 'ea60',
        product: 'CP210x UART Bridge',
      },
    ],
  })
  const passed = diskIds.map(
    (id, at) =>
      ({
        devpath: `/dev/sd${at === 0 ? 'a' : 'b'}`,
        size: 7 * tib,
        serial: id,
        type: 'hdd',
        health: 'PASSED',
      }) as const,
  )
  return {
    nodes: [{ ...node, disks: [...(node.disks ?? []).slice(0, 1), ...passed] }],
    storages: [
      localStorageDescription({ content: 'iso,vztmpl,backup,import', volumes: [...files, ...volumes] }),
      localLvmStorage(),
    ],
    guests,
    jobs: [
      {
        id: 'backup-5f1c2a9e-77d3',
        schedule: '21:00',
        storage: 'local',
        all: true,
        more: { 'prune-backups': 'keep-last=1' },
      },
    ],
    tasks,
  }
}
