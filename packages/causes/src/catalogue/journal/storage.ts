import type { CauseDefinition } from '../../define-cause.ts'
import { showDisks } from '../../repairs/index.ts'

/** The kernel's messages about shares, pools and file systems. */
export const journalStorage: readonly CauseDefinition[] = [
  {
    id: 'nfs-not-responding',
    programs: ['kernel'],
    match: /^nfs: server (?<server>\S+) not responding/,
    en: [
      'an NFS server does not respond',
      'Everything that uses a share of {{server}} has to wait.',
      'Check the server, its load and the network path, including the MTU.',
    ],
    zh: [
      'NFS 服务器无响应',
      '所有使用 {{server}} 共享的操作都在等待。',
      '请检查服务器、其负载以及网络路径（包括 MTU）。',
    ],
    manual: 'remote',
    examples: ['nfs: server 192.0.2.9 not responding, still trying'],
  },
  {
    id: 'smb-not-responding',
    programs: ['kernel'],
    match: /^CIFS:? VFS: (?:\\\\|Server )(?<server>\S+) has not responded in/,
    en: [
      'an SMB server does not respond',
      'The node has lost its connection to {{server}}.',
      'Check the server, its load and the network path.',
    ],
    zh: ['SMB 服务器无响应', '节点与 {{server}} 的连接已中断。', '请检查服务器、其负载以及网络路径。'],
    manual: 'remote',
    examples: ['CIFS: VFS: \\\\nas has not responded in 180 seconds. Reconnecting...'],
  },
  {
    id: 'zfs-pool-suspended',
    programs: ['kernel'],
    match: /^WARNING: Pool '(?<pool>[^']+)' has encountered an uncorrectable I\/O failure/,
    en: [
      'a ZFS pool is suspended',
      '{{pool}} has lost too many disks and accepts no reads or writes.',
      'Check cables, power and disks, then clear the pool’s errors. A reboot may be needed.',
    ],
    zh: [
      'ZFS 池已挂起',
      '{{pool}} 丢失的磁盘过多，无法读写。',
      '请检查线缆、电源和磁盘，然后清除池的错误。可能需要重启。',
    ],
    commands: ['zpool status -v {{pool}}', 'zpool clear {{pool}}'],
    repairs: [showDisks],
    examples: [
      "WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.\ncannot open 'tank': pool I/O is currently suspended",
      "WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.",
    ],
  },
  {
    id: 'thin-pool-out-of-space',
    programs: ['kernel'],
    match: /^device-mapper: thin: (?<device>[\d:]+): switching pool to out-of-data-space/,
    en: [
      'a thin pool has run out of space',
      'Writes to the pool {{device}} are held or fail.',
      'Grow the pool, or remove snapshots and disks whose data you no longer need. Then check the guests’ file systems.',
    ],
    zh: [
      '精简池空间已耗尽',
      '对池 {{device}} 的写入被挂起或失败。',
      '请扩大该池，或删除不再需要其数据的快照和磁盘。然后检查客户机的文件系统。',
    ],
    repairs: [showDisks],
    examples: ['device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'],
  },
  {
    id: 'filesystem-error',
    programs: ['kernel'],
    match: [
      /^EXT4-fs error \(device (?<device>[\w-]+)\)/,
      /^EXT4-fs \((?<device>[\w-]+)\): Remounting filesystem read-only/,
      /^XFS \((?<device>[\w-]+)\): (?:Corruption|Metadata (?:corruption|CRC error))/,
      /^BTRFS (?:error|critical) \(device (?<device>[\w-]+)/,
      /^Aborting journal on device (?<device>[\w-]+)-\d+\./,
    ],
    rank: 'symptom',
    en: [
      'a file system has errors',
      'The file system on {{device}} is damaged and may have become read-only.',
      'Rule out a failing disk and a full thin pool, then check the file system while it is unmounted.',
    ],
    zh: [
      '文件系统存在错误',
      '{{device}} 上的文件系统已损坏，可能已变为只读。',
      '请先排除磁盘故障和精简池已满，然后在卸载状态下检查文件系统。',
    ],
    repairs: [showDisks],
    examples: [
      'EXT4-fs error (device dm-7): ext4_lookup:1855: inode #12: comm ls: deleted inode referenced',
      'EXT4-fs (dm-7): Remounting filesystem read-only',
      'XFS (sdb1): Corruption detected. Unmount and run xfs_repair',
      'BTRFS error (device sdb1): bdev /dev/sdb1 errs: wr 0, rd 0, flush 0, corrupt 1, gen 0',
      'Aborting journal on device dm-7-8.',
    ],
  },
  {
    id: 'volume-write-lost',
    programs: ['kernel'],
    match: /^Buffer I\/O error on dev(?:ice)? (?<device>(?:dm-|sd|nvme|loop|zd)\w+)/,
    rank: 'inconclusive',
    en: [
      'a volume reports I/O errors',
      'The storage behind {{device}} is full, gone or failing.',
      'Check the thin pool’s usage, and look for errors of a disk before this line.',
    ],
    zh: [
      '某个卷报告了 I/O 错误',
      '{{device}} 背后的存储已满、丢失或出现故障。',
      '请检查精简池的使用率，并查找此行之前的磁盘错误。',
    ],
    repairs: [showDisks],
    examples: ['Buffer I/O error on dev dm-7, logical block 1, lost async page write'],
  },
  {
    id: 'swap-io-error',
    match: /^(?:Write|Read)-error on swap-device/,
    programs: ['kernel'],
    commands: ['swapon --show'],
    manual: 'shell',
    en: [
      'the swap device fails',
      'The device is full, as compressed or thin swap can be, or its disk is faulty.',
      'Check the swap device, and give the guests less memory.',
    ],
    zh: [
      '交换设备出错',
      '该设备已满（压缩或精简置备的交换空间可能如此），或其磁盘有故障。',
      '请检查交换设备，并减少客户机的内存。',
    ],
    examples: ['Write-error on swap-device (251:0:8)'],
  },
]
