/**
 * The keywords that PVE itself writes into configurations, from its API schema for VMs and containers: option names and
 * their possible values. Any other word may be private.
 */
const keywords = new Set(
  `0 1 1024 2 2011 2023 2023k 2023w 2m 4m AC97 aarch64 acl aio all alpine always amd64 any archlinux arm64 armhf auto aw-bits
  backup bind bps bps_max_length bps_rd bps_rd_length bps_rd_max_length bps_wr bps_wr_length bps_wr_max_length bridge cache
  cdrom centos cifs cirrus clipboard clone cloop configdrive2 console cpus create creation-qemu ctime current debian
  deny-write destroyed detect_zeroes device devuan dhcp direct-io directsync dirid discard disk down driver e1000
  e1000-82540em e1000-82544gc e1000-82545em e1000e efitype enable-s3 enable-s4 enabled enospc es expose-acl expose-xattr
  fedora file filter firewall flags foldersharing force_rw_sys format freeze-fs freeze-fs-on-backup fstrim
  fstrim_cloned_disks fuse gentoo gid guest-fsfreeze hidden host host-managed host-tunnel hostnodes i386 i82551 i82557b
  i82559er ich9-intel-hda idmap ignore intel intel-hda interleave io_uring iops iops_max iops_max_length iops_rd
  iops_rd_length iops_rd_max_length iops_wr iops_wr_length iops_wr_max_length iothread isa keepattrs keyctl l24 l26
  legacy link_down lsi lsi53c810 manual mbps mbps_max mbps_rd mbps_rd_max mbps_wr mbps_wr_max mdev media megasas memory
  metadata migrate mknod mode model mount mounted mountoptions ms-cert mtu native ne2k_isa ne2k_pci nesting network never
  nfs nixos no nocloud noexec none nodev nosuid noatime off on opennebula opensuse order other ovmf pci pcie pcnet policy
  pre-enrolled-keys preferred product pvscsi qcow qcow2 qed queues quota qxl qxl2 qxl3 qxl4 rate raw replicate report
  rerror riscv32 riscv64 ro rollback rombar rtl8139 scsiblock seabios shared shell size slaac snapshot snapshot-delete
  socket solaris spice ssd std stop suspended suspending tablet tag threads trunks tty type ubuntu uid unmanaged unsafe up
  usb usb3 v1.2 v2.0 vendor version veth videostreaming viommu virtio virtio-gl virtio-scsi-pci virtio-scsi-single vmdk
  vmware vmxnet3 vnc volume w2k w2k3 w2k8 werror win10 win11 win7 win8 writeback writethrough wvista wxp x-vga x86_64 yes
  kvm32 kvm64 max qemu32 qemu64 x86-64-v2 x86-64-v2-AES x86-64-v3 x86-64-v4 cputype phys-bits secure insecure`.split(
    /\s+/,
  ),
)
const device = /^(scsi|virtio|sata|ide|efidisk|tpmstate|unused|mp|net|hostpci|usb|serial|parallel)\d{1,3}$|^rootfs$/
/** Numbers, sizes, versions, ranges, bus positions and device types, but no addresses. */
const numbers = [
  /^\d{1,10}(\.\d{1,6})?[KMGT]?$/,
  /^\d{1,4}-\d{1,4}(\.\d{1,4})*$/,
  /^\d{1,3}\.\d{1,3}\.\d{1,3}$/,
  /^(0x)?[\da-f]{4}(:[\da-f]{4})?$/i,
  /^([\da-f]{4}:)?[\da-f]{2}:[\da-f]{2}(\.\d)?$/i,
  /^(q35|pc|pc-(i440fx|q35))(-\d{1,2}\.\d{1,2}(\+pve\d)?)?$/,
]

/** Whether a text reveals nothing about the cluster's owner. */
export const isPveKeyword = (text: string): boolean =>
  text
    .split(/[;\s]+/)
    .every(
      (token) =>
        token === '' || keywords.has(token) || device.test(token) || numbers.some((number) => number.test(token)),
    )
