import type { GuestDescription } from '../../world/description.ts'
import { describeContainer, day, hour, describeVm } from './common.ts'

/** Settings for a guest that is stopped on purpose. */
const atRest = { run: 'stopped', config: { onboot: 0 } } as const

/** VMs with outdated CPU, disk and boot order settings. */
const machines: readonly GuestDescription[] = [
  describeVm(
    [101, 'accounting', 'dusty'],
    {},
    {
      config: { cpu: 'kvm64', boot: 'order=ide0', ide0: 'local-lvm:vm-101-disk-0,discard=on,size=20G' },
      without: ['scsi0'],
    },
  ),
  describeVm(
    [102, 'old-shop', 'dusty'],
    {},
    {
      config: {
        scsi0: 'local-lvm:vm-102-disk-0,cache=unsafe,discard=on,iothread=1,size=32G,ssd=1',
        scsi1: 'local-lvm:vm-102-disk-1,backup=0,discard=on,iothread=1,size=64G,ssd=1',
        unused0: 'local-lvm:vm-102-disk-2',
      },
    },
  ),
  describeVm([103, 'edited-by-hand', 'dusty'], {}, { config: { balloon: 4096, boot: 'order=scsi0;net3' } }),
  describeVm([104, 'giant', 'dusty'], { memory: 98_304 }, atRest),
  describeVm([105, 'all-of-the-processor', 'dusty'], {}, { config: { cpu: 'host' } }),
  describeVm([106, 'waits-for-restart', 'dusty'], {}, { pending: { memory: '4096', cores: 4 } }),
  describeVm([107, 'black-screen', 'dusty'], {}, { config: { vga: 'serial0' } }),
  describeVm([108, 'started-by-hand', 'dusty'], {}, { uptime: 60 * day, without: ['onboot'] }),
  describeVm([109, 'crashes', 'dusty'], {}, { uptime: 1 * hour }),
]

/** Guests with missing networks and duplicate addresses. */
const networks: readonly GuestDescription[] = [
  describeVm(
    [111, 'came-from-elsewhere', 'dusty'],
    {},
    {
      ...atRest,
      config: {
        onboot: 0,
        net0: 'virtio=BC:24:11:0A:0A:11,bridge=vmbr9',
        ide2: 'old-nas:iso/debian-12.5.0-amd64-netinst.iso,media=cdrom',
      },
    },
  ),
  describeVm(
    [112, 'in-a-vlan', 'dusty'],
    {},
    { ...atRest, config: { onboot: 0, net0: 'virtio=BC:24:11:0A:0A:12,bridge=vmbr1,tag=20' } },
  ),
  describeVm([113, 'original', 'dusty'], {}, { config: { net0: 'virtio=BC:24:11:0A:0A:13,bridge=vmbr0' } }),
  describeVm([114, 'restored-copy', 'dusty'], {}, { config: { net0: 'virtio=BC:24:11:0A:0A:13,bridge=vmbr0' } }),
  describeVm([115, 'island', 'dusty'], {}, { config: { boot: 'order=scsi0' }, without: ['net0'] }),
]

const weekly = [35, 28, 21, 14, 7].map((days) => ({ name: `week-${days}`, age: days * day }))

/** Guests that are bound to their node, and leftovers. */
const leftovers: readonly GuestDescription[] = [
  describeVm(
    [121, 'never-installed', 'dusty'],
    {},
    { config: { ide2: 'local:iso/debian-12.5.0-amd64-netinst.iso,media=cdrom,size=629M' } },
  ),
  describeVm(
    [122, 'linked', 'dusty'],
    {},
    { config: { scsi0: 'tank:base-900-disk-0/vm-122-disk-0,discard=on,iothread=1,size=32G,ssd=1' } },
  ),
  describeVm(
    [123, 'on-the-old-disk', 'dusty'],
    {},
    {
      ...atRest,
      config: { onboot: 0, scsi0: 'old-usb:123/vm-123-disk-0.qcow2,discard=on,iothread=1,size=32G' },
    },
  ),
  describeVm(
    [124, 'many-snapshots', 'dusty'],
    {},
    {
      snapshots: [
        ...weekly.map((backup, index) => ({
          ...backup,
          ...(index > 0 ? { parent: weekly[index - 1]?.name ?? '' } : {}),
        })),
        { name: 'with-memory', age: day, vmstate: true, parent: 'week-7' },
      ],
    },
  ),
  describeVm([125, 'under-ha', 'dusty']),
  describeVm([126, 'full-inside', 'dusty'], {}, { diskUsed: 0.9 }),
  describeVm(
    [900, 'template', 'dusty'],
    {},
    { run: 'stopped', config: { template: 1, onboot: 0, scsi0: 'tank:base-900-disk-0,discard=on,size=32G,ssd=1' } },
  ),
]

const containers: readonly GuestDescription[] = [
  describeContainer([131, 'privileged', 'rusty'], {}, { without: ['unprivileged'] }),
  describeContainer([132, 'full', 'rusty'], {}, { diskUsed: 0.99 }),
  describeContainer([133, 'squeezed', 'rusty'], {}, { memoryUse: 1.2 }),
]

/** Guests that have not been maintained for years. */
export const neglectedGuests: readonly GuestDescription[] = [...machines, ...networks, ...leftovers, ...containers]
