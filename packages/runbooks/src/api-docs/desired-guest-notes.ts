const notes = {
  digest:
    'From an exported document: identifies the state that it was made from, so that later changes are not overwritten',
  node: 'The node of the guest',
  name: 'The name of a VM, or the host name of a container',
  description: 'The notes',
  tags: 'The tags, as a list or separated by spaces',
  cores: 'The number of CPU cores',
  sockets: 'The number of CPU sockets of a VM',
  memory: { text: 'The memory, in MiB or with a unit, such as `4G`', unit: 'MiB' },
  swap: { text: 'The swap of a container, in MiB or with a unit', unit: 'MiB' },
  onboot: 'Whether it starts when its node boots',
  protection: 'Whether it and its disks are protected from removal',
  agent: 'Whether the guest agent of a VM is enabled',
  boot: 'The boot order, such as `["scsi0", "net0"]`',
  networks:
    'The network cards by key, such as `net0`. If given, a card that it leaves out is removed, and so is any option but `mac`, `model` and `name`',
  'networks.model': 'For a VM: the model, such as `virtio`',
  'networks.mac': 'The MAC address',
  'networks.name': 'For a container: the name of the interface inside, such as `eth0`',
  'networks.bridge': 'The bridge, such as `vmbr0`',
  'networks.tag': 'The VLAN tag, from 1 to 4094',
  'networks.firewall': 'Whether PVE’s firewall applies',
  'networks.link_down': 'Whether the card is disconnected',
  'networks.rate': { text: 'The rate limit, in MB/s', unit: 'MB/s' },
  'networks.mtu': 'The MTU, in bytes',
  'networks.queues': 'For a VM: the number of packet queues',
  'networks.trunks': 'The VLANs that pass through, separated by semicolons',
  'networks.ip': 'For a container: the IPv4 address with its prefix length, `dhcp` or `manual`',
  'networks.gw': 'For a container: the IPv4 gateway',
  'networks.ip6': 'For a container: the IPv6 address with its prefix length, `auto`, `dhcp` or `manual`',
  'networks.gw6': 'For a container: the IPv6 gateway',
  disks:
    'The disks and mount points by key, such as `scsi0`, `rootfs` or `mp0`. If given, a disk that it leaves out is detached',
  'disks.volume': 'The ID of an existing volume. A new disk has none',
  'disks.size': 'The size with its unit, such as `32G`. A disk can only grow',
  'disks.path': 'For a mount point: the path in the container',
  'disks.discard': '`on` passes freed blocks to the storage; `ignore` does not',
  'disks.ssd': 'Whether the VM sees an SSD',
  'disks.iothread': 'Whether the disk has its own IO thread',
  'disks.cache': '`none`, `writethrough`, `writeback`, `directsync` or `unsafe`',
  'disks.backup': 'Whether backups include it',
  'disks.replicate': 'Whether replication includes it',
  cdroms:
    'By drive, such as `ide2`: the volume ID of an ISO image, or `none`. If given, a drive that it leaves out is removed',
  options: 'Other settings by key, in PVE’s format. An empty value restores PVE’s default',
}

/** The notes on the fields of a guest's document, below the path `prefix`. */
export const desiredGuestNotes = (prefix: string): Record<string, (typeof notes)[keyof typeof notes]> =>
  Object.fromEntries(Object.entries(notes).map(([path, note]) => [prefix + path, note]))
