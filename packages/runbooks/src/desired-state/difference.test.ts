import { expect, test } from 'vitest'
import type { ConfigValues } from '@steward/pve-format'
import { diffDesiredState, keysNeedingRestart } from './difference.ts'
import { documentErrors, DesiredGuestsInput, type DesiredGuest } from './schema.ts'
import { guestDocumentOf } from './state.ts'

const vm: ConfigValues = {
  agent: '1,fstrim_cloned_disks=1',
  boot: 'order=scsi0;ide2;net0',
  cipassword: '**********',
  cores: '4',
  cpu: 'host',
  description: 'Web shop\n\n- owner: "Mia" #1, yes: no\n',
  digest: 'a'.repeat(40),
  efidisk0: 'local-lvm:vm-101-disk-1,efitype=4m,size=4M',
  ide2: 'nas:iso/debian.iso,media=cdrom,size=764M',
  ide0: 'local-lvm:vm-101-cloudinit,media=cdrom',
  memory: '4096',
  name: 'web',
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1,host-managed=1',
  onboot: '1',
  ostype: 'l26',
  scsi0: 'local-lvm:vm-101-disk-0,aio=native,discard=on,iothread=1,size=32G',
  scsihw: 'virtio-scsi-single',
  sshkeys: 'ssh-ed25519%20AAAA',
  tags: 'prod;web',
  unused0: 'local-lvm:vm-101-disk-7',
}
const container: ConfigValues = {
  hostname: 'dns',
  memory: '512',
  net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:02,ip=dhcp,type=veth',
  ostype: 'debian',
  rootfs: 'local-lvm:vm-102-disk-0,size=8G',
  mp0: 'local-lvm:vm-102-disk-1,mp=/srv,backup=1,size=2252M',
  swap: '512',
}
const place = { kind: 'qemu', node: 'alder' } as const
const ofContainer = { kind: 'lxc', node: 'alder' } as const

/** Converts every value to text, as an editor returns it. */
const texts = (value: unknown): unknown =>
  Array.isArray(value)
    ? value.map(texts)
    : typeof value === 'object' && value !== null
      ? Object.fromEntries(
          Object.entries(value).flatMap(([key, item]) => (item === undefined ? [] : [[key, texts(item)]])),
        )
      : String(value)
const given = (wanted: unknown): DesiredGuest =>
  DesiredGuestsInput.parse({ guests: { '101': texts(wanted) } }).guests['101'] ?? {}
const edited = (change: object) =>
  diffDesiredState(place, vm, given({ ...guestDocumentOf('qemu', vm, 'alder'), ...change }))
const nothing = { change: { set: {}, remove: [], drives: [], eject: [] }, grow: [], add: [], order: null, refused: [] }

test('an exported document without edits makes no difference, and contains no secrets', () => {
  const state = guestDocumentOf('qemu', vm, 'alder')
  const again = diffDesiredState(place, vm, given(state))
  expect(again).toEqual({
    ...nothing,
    change: { ...nothing.change, set: { description: vm['description'] } },
  })
  expect(JSON.stringify(state)).not.toMatch(/cipassword|\*\*|ssh-ed25519/)
  const inside = guestDocumentOf('lxc', container, 'alder')
  expect(diffDesiredState(ofContainer, container, given(inside))).toMatchObject({
    ...nothing,
    change: { remove: [], drives: [] },
  })
})

test('every setting that PVE can have may be returned', () => {
  const odd: ConfigValues = {
    ide2: 'cdrom,media=cdrom',
    net3: 'e1000=BC:24:11:00:00:03',
    scsi0: '/dev/disk/by-id/ata-1,size=0T',
    description: 'ä'.repeat(8192),
    boot: 'order=hostpci0;net3',
    hostpci0: 'mapping=gpu',
    memory: 'current=2048',
    cpu: 'x86-64-v3,flags=+aes;-pcid',
  }
  expect(diffDesiredState(place, odd, given(guestDocumentOf('qemu', odd, 'alder')))).toMatchObject({
    grow: [],
    order: null,
    refused: [],
  })
  const inside = {
    hostname: 'a',
    rootfs: 'local:subvol-1,size=0T',
    mp1: '/srv/media,mp=/media',
    net0: 'name=eth0,ip6=auto',
  }
  expect(diffDesiredState(ofContainer, inside, given(guestDocumentOf('lxc', inside, 'alder')))).toMatchObject({
    grow: [],
    refused: [],
  })
})

test('each edited value becomes its line in PVE’s configuration, and the rest of the line is kept', () => {
  const { change } = edited({
    cores: 8,
    tags: ['web', 'new'],
    agent: false,
    networks: {
      net0: { model: 'virtio', mac: 'BC:24:11:00:00:01', bridge: 'vmbr1', tag: 20 },
      net1: { bridge: 'vmbr0' },
    },
    cdroms: { ide2: 'none' },
    options: { cpu: '' },
  })
  expect(change.set).toMatchObject({
    cores: '8',
    tags: 'web;new',
    agent: '0,fstrim_cloned_disks=1',
    net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr1,firewall=1,host-managed=1,tag=20',
    net1: 'virtio,bridge=vmbr0,firewall=1',
    ide2: 'none,media=cdrom',
  })
  expect(change.remove).toEqual(['cpu'])
})

test('disks can grow, be added and be detached; an impossible change is reported with its place in the document', () => {
  const scsi0 = { volume: 'local-lvm:vm-101-disk-0', size: '32G', discard: 'on', iothread: true }
  expect(edited({ disks: { scsi0: { ...scsi0, size: '64 GiB', ssd: 'yes' } } })).toMatchObject({
    grow: [{ disk: 'scsi0', gib: 64 }],
    change: { drives: [{ drive: 'scsi0', option: 'ssd', value: '1' }] },
  })
  expect(edited({ disks: { scsi0, scsi1: { storage: 'nas', size: '8G', backup: false } } }).add).toEqual([
    { slot: 'scsi1', storage: 'nas', gib: 8, line: 'nas:8,backup=0' },
  ])
  expect(edited({ disks: {}, boot: ['net0'] })).toMatchObject({ change: { remove: ['scsi0'] }, order: 'order=net0' })
  const refused = (change: object) => edited(change).refused.map(({ at, says }) => `${at} ${says.key}`)
  expect(refused({ disks: { scsi0: { ...scsi0, size: '16G' } } })).toEqual(['disks.scsi0.size wanted.shrink'])
  expect(refused({ disks: { scsi0: { ...scsi0, volume: 'nas:other' } } })).toEqual(['disks.scsi0.volume wanted.volume'])
  expect(refused({ disks: { scsi0, virtio0: scsi0 } })).toEqual(['disks.virtio0.volume wanted.other-slot'])
  expect(refused({ disks: { scsi0, ide0: { storage: 'nas', size: '1G' } } })).toEqual(['disks.ide0 wanted.slot'])
  expect(refused({ node: 'birch', boot: ['scsi9'] })).toEqual(['node wanted.node', 'boot.0 wanted.no-device'])
  const root = diffDesiredState(ofContainer, container, given({ disks: {} }))
  expect(root).toMatchObject({ refused: [{ at: 'disks' }], change: { remove: ['mp0'] } })
})

test('settings that are left out do not change', () => {
  expect(diffDesiredState(place, vm, given({ memory: '4096' }))).toEqual(nothing)
})

test('a wrong value is reported with its place, also if YAML would read it as another type', () => {
  const wrong = (guest: object) => {
    const { error } = DesiredGuestsInput.safeParse({ guests: { '101': guest } })
    return error ? documentErrors(error).map(({ path, says }) => `${path.slice(2).join('.')} ${says.key}`) : []
  }
  expect(wrong({ name: 'no', onboot: 'no', tags: 'a b' })).toEqual([])
  expect(wrong({ cores: '0x10', memory: '1e3' })).toEqual(['cores rule.number', 'memory rule.number'])
  expect(wrong({ core: '2', onboot: 'maybe', name: { a: '1' } })).toEqual([
    'name rule.name',
    'onboot rule.wrong',
    'core wanted.unknown',
  ])
  expect(wrong({ networks: { net0: { bridge: 'vmbr0,tag=5' }, eth0: {} } })).toEqual([
    'networks.net0.bridge rule.wrong',
    'networks.eth0 wanted.unknown',
  ])
  expect(wrong({ options: { hookscript: 'local:snippets/x', args: '-x', cipassword: 'y' } })).toEqual([
    'options.hookscript wanted.unknown',
    'options.args wanted.unknown',
    'options.cipassword wanted.unknown',
  ])
})

test('only settings that PVE cannot change in a running guest wait for its next start', () => {
  const waits = (kind: 'qemu' | 'lxc', wanted: Record<string, string | null>, config: ConfigValues = {}) =>
    keysNeedingRestart(kind, { before: { scsi0: 'nas:1,ssd=1', ide2: 'nas:iso/a.iso,media=cdrom' }, wanted }, config)
  expect(waits('qemu', { name: 'a', cores: '2', net0: 'virtio', memory: '64' })).toEqual(['cores', 'memory'])
  expect(waits('qemu', { memory: '64' }, { hotplug: 'disk,memory' })).toEqual([])
  expect(waits('qemu', { scsi0: 'nas:1,ssd=1,backup=0', ide2: 'none,media=cdrom' })).toEqual([])
  expect(waits('qemu', { scsi0: 'nas:1', ide0: 'none,media=cdrom', ide2: null })).toEqual(['scsi0', 'ide0', 'ide2'])
  expect(waits('lxc', { cores: '2', memory: '64', mp0: null })).toEqual(['mp0'])
})

test('a different spelling by PVE or a user does not count as a difference', () => {
  const odd: ConfigValues = {
    ...vm,
    net0: 'virtio=00:15:5d:00:09:03,bridge=vmbr0',
    scsi0: 'local-lvm:vm-101-disk-0,cache=unsafe,size=32G',
    ide2: 'nas:iso/Win 10.iso,media=cdrom',
    ide1: '/dev/sr0,media=cdrom',
  }
  const again = diffDesiredState(place, odd, given(guestDocumentOf('qemu', odd, 'alder')))
  expect(again).toMatchObject({ change: { remove: [], drives: [] }, add: [], refused: [] })
  expect(Object.keys(again.change.set)).toEqual(['description'])
})

test.each([
  ['qemu', { net0: 'ne2k_pci=BC:24:11:00:00:01,bridge=10gbr' }],
  ['qemu', { ide2: '/dev/disk/by-id/ata-HL-DT-ST_DVD_K1,media=cdrom' }],
  ['qemu', { sockets: '16', name: 'a'.repeat(70) }],
  ['qemu', { ide2: '/var/lib/images/tools.iso,media=cdrom' }],
  ['qemu', { boot: 'order=scsi0;net7' }],
  ['lxc', { mp0: 'local-lvm:vm-102-disk-1,mp=data,size=2G', net0: 'name=1lan,bridge=vmbr0' }],
] as const)('rare values that PVE accepts pass unedited: %s %j', (kind, rare) => {
  const config = { ...(kind === 'qemu' ? vm : container), ...rare }
  const { description: _, ...state } = guestDocumentOf(kind, config, 'alder')
  expect(diffDesiredState({ kind, node: 'alder' }, config, given(state))).toEqual(nothing)
})

test('a file of the node is not put into a CD drive', () => {
  expect(edited({ cdroms: { ide2: '/etc/shadow' } }).refused.map(({ at }) => at)).toEqual(['cdroms.ide2'])
})

const tagged = { ...container, net0: 'name=eth0,bridge=vmbr0,firewall=1,gw=10.0.0.1,ip=10.0.0.2/24,tag=30,type=veth' }
const inContainer = (wanted: object) => diffDesiredState(ofContainer, tagged, given(wanted))

test('the options that a listed disk or card omits stay as they are', () => {
  expect(inContainer({ networks: { net0: { bridge: 'vmbr0' } }, disks: { rootfs: {}, mp0: {} } })).toMatchObject(
    nothing,
  )
})

test.each(['null', '~', ''])('%j removes an option', (none) => {
  const { change } = inContainer({
    networks: { net0: { tag: none, mtu: none } },
    disks: { rootfs: {}, mp0: { backup: none } },
  })
  expect(change.set).toEqual({ net0: tagged.net0.replace(',tag=30', '') })
  expect(change.drives).toEqual([{ drive: 'mp0', option: 'backup', value: null }])
  expect(inContainer({ networks: { net0: { mtu: none } }, disks: { rootfs: { ssd: none }, mp0: {} } })).toMatchObject(
    nothing,
  )
})

test('a card that changes to DHCP loses the gateway of its static address', () => {
  expect(inContainer({ networks: { net0: { ip: 'dhcp' } } }).change.set['net0']).not.toContain('gw=')
})

test('a new mount point and a new card get the defaults of their forms', () => {
  const disk = { storage: 'local-lvm', size: '4G', path: '/data' }
  const { add, change } = inContainer({
    networks: { net0: {}, net1: { bridge: 'vmbr1' } },
    disks: { rootfs: {}, mp0: {}, mp1: disk, mp2: { ...disk, backup: false } },
  })
  expect(add.map(({ line }) => line)).toEqual(['local-lvm:4,mp=/data,backup=1', 'local-lvm:4,mp=/data,backup=0'])
  expect(change.set['net1']?.split(',')).toEqual(expect.arrayContaining(['firewall=1', 'ip=dhcp']))
})
