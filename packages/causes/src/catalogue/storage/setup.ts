import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage, showDisks } from '../../repairs/index.ts'

/** Creating storages, and the servers and plugins behind them. */
export const storageSetup: readonly CauseDefinition[] = [
  {
    id: 'storage-cannot-allocate',
    match:
      /can't (?:allocate|free) space in \w+ storage|creating images is not supported|volume import is not possible on/,
    en: [
      'this type of storage cannot create or remove disks',
      'Plain iSCSI only offers existing LUNs.',
      'Choose another storage, such as LVM on an empty LUN.',
    ],
    zh: ['此类存储无法创建或删除磁盘', '普通 iSCSI 只提供现有的 LUN。', '请选择其他存储，例如建在空 LUN 上的 LVM。'],
    manual: 'request',
    examples: [
      "can't allocate space in iscsi storage",
      'creating images is not supported for PVE::Storage::LVMPlugin',
      'volume import is not possible on iscsi storage',
    ],
  },
  {
    id: 'storage-has-no-files',
    match: /storage definin?tion has no path/,
    en: [
      'the storage cannot hold files',
      'LVM, ZFS and RBD storages only hold disks.',
      'Use a directory or share for ISO images, templates, snippets and backups.',
    ],
    zh: ['该存储无法存放文件', 'LVM、ZFS 和 RBD 存储只能存放磁盘。', 'ISO 镜像、模板、片段和备份请使用目录或共享。'],
    manual: 'request',
    examples: ['storage definition has no path'],
  },
  {
    id: 'storage-plugin-incompatible',
    match:
      /API version too old, please update|implements an API version newer|unknown iscsi provider|doesn't implement qemu_blockdev_options|did not return a blockdev driver/,
    rank: 'symptom',
    en: [
      'a storage plugin does not fit this version of PVE',
      'An update has outdated or overwritten it.',
      'Install the plugin’s matching version on every node, and restart PVE’s services.',
    ],
    zh: [
      '存储插件与此 PVE 版本不匹配',
      '更新使其过时或将其覆盖。',
      '请在每个节点安装匹配的插件版本，并重启 PVE 服务。',
    ],
    manual: 'shell',
    examples: [
      'API version too old, please update the plugin (3 < 9)',
      'implements an API version newer than current (12 > 11)',
      'freenas: unknown iscsi provider. Available [comstar, istgt, iet, LIO]',
      "storage plugin doesn't implement qemu_blockdev_options() method",
      "storage plugin for 'nas' did not return a blockdev driver",
    ],
  },
  {
    id: 'iscsi-lun-missing',
    match: [
      /Could not find lu_name for|could not find lun_number for|LOGICAL_UNIT_NOT_SUPPORTED/,
      /Failed to parse URL ?: iscsi:\/\/\S+\/(?: |$)/,
    ],
    rank: 'symptom',
    en: [
      'the iSCSI target has no LUN for the disk',
      'The volume is not exported, or under another path.',
      'Check the volume’s LUN mapping on the server, and the storage’s pool and target.',
    ],
    zh: ['iSCSI 目标没有该磁盘的 LUN', '卷未导出，或路径不同。', '请检查服务器上的 LUN 映射，以及存储的池和目标。'],
    manual: 'remote',
    examples: [
      'Could not find lu_name for zvol vm-210-disk-0',
      'could not find lun_number for guid 0',
      'iSCSI: SENSE KEY:ILLEGAL_REQUEST(5) ASCQ:LOGICAL_UNIT_NOT_SUPPORTED(0x2500)',
      'Failed to parse URL : iscsi://192.0.2.9/iqn.2026-01.org.example:a/',
    ],
  },
  {
    id: 'iscsi-target-missing',
    match:
      /: Target not found|target portal group (?:tpg\d+ not found|not set|has invalid)|No configuration found\. Install|Unable to find the target id/,
    rank: 'symptom',
    en: [
      'the iSCSI server does not show the target',
      'The storage’s settings do not match the server’s.',
      'Check the provider, the target’s name, its portal group and its allowed initiators.',
    ],
    zh: ['iSCSI 服务器未显示该目标', '存储设置与服务器不符。', '请检查提供程序、目标名称、门户组和允许的发起方。'],
    repairs: [editStorage],
    examples: [
      'target portal group tpg1 not found!',
      'iqn.2026-01.org.example:a: Target not found',
      'No configuration found. Install targetcli on 192.0.2.2',
      'Unable to find the target id for iqn.2026-01.org.example:a',
    ],
  },
  {
    id: 'pool-name-taken',
    match:
      /(?:pool|volume group with name) '\S+' already exists on node|systemd mount unit already exists|the path for '\S+' is already mounted|A volume group called \S+ already exists/,
    en: [
      'the node already has a pool or mount of this name',
      'Removing a storage leaves its pool or mount in place.',
      'Add the existing one as a storage, or choose another name.',
    ],
    zh: ['节点上已有同名的池或挂载', '移除存储不会删除其池或挂载。', '请将现有的添加为存储，或改用其他名称。'],
    repairs: [showDisks],
    examples: [
      "pool 'tank' already exists on node 'elm'",
      'a systemd mount unit already exists: /etc/systemd/system/mnt-pve-usb.mount',
      "the path for 'usb' is already mounted: /mnt/pve/usb (/dev/sdb1)",
      'A volume group called slow already exists.',
    ],
  },
  {
    id: 'disk-count-wrong',
    match:
      /needs an even number of disks|needs at least \d+ disks|only one disk for single|disks needed for current dRAID/,
    en: [
      'the number of disks does not fit the RAID level',
      'The line says how many are needed.',
      'Select other disks or another level.',
    ],
    zh: ['磁盘数量与 RAID 级别不符', '该行给出了所需数量。', '请选择其他磁盘或级别。'],
    manual: 'request',
    examples: [
      'raid10 needs an even number of disks',
      'raidz needs at least 3 disks',
      'please give only one disk for single disk mode',
      'At least 3 disks needed for current dRAID config',
    ],
  },
  {
    id: 'disk-has-old-data',
    match:
      /device is partitioned|excluded by a filter|device is rejected by filter|is part of (?:active|exported|potentially active) pool|contains a filesystem of type|signature detected on .*\[n\]/,
    inWarnings: true,
    en: [
      'the disk is refused, usually for the data on it',
      'Partitions or signatures protect it from being overwritten.',
      'Check what it holds with lsblk -f, and LVM’s filter. Wiping it destroys that data.',
    ],
    zh: [
      '磁盘被拒绝，通常是因为其上有数据',
      '分区或签名阻止了覆盖。',
      '请用 lsblk -f 查看内容，并检查 LVM 过滤器。擦除会销毁这些数据。',
    ],
    repairs: [showDisks],
    examples: [
      'Cannot use /dev/sdb: device is partitioned',
      'Device /dev/sdb excluded by a filter.',
      "/dev/sdb1 is part of exported pool 'tank'",
      "/dev/sdb1 contains a filesystem of type 'ext4'",
      'WARNING: ext4 signature detected on /dev/sdb at offset 1080. Wipe it? [y/n]: [n]',
      'Cannot use /dev/sdb: device is rejected by filter config',
    ],
  },
  {
    id: 'ceph-not-set-up',
    match: /pveceph configuration not (?:initialized|enabled)|please run 'pveceph install'|ceph not fully configured/,
    en: [
      'Ceph is not set up on the node',
      'The packages or the configuration are missing.',
      'Install and initialize Ceph, and create a monitor.',
    ],
    zh: ['节点上未配置 Ceph', '缺少软件包或配置。', '请安装并初始化 Ceph，然后创建监视器。'],
    manual: 'shell',
    examples: [
      'pveceph configuration not initialized',
      "Ceph Nautilus required - please run 'pveceph install'",
      "ceph not fully configured - missing '/etc/pve/priv/ceph.client.admin.keyring'",
    ],
  },
  {
    id: 'ceph-pool-missing',
    match: /error opening pool .*No such file/,
    en: [
      'the Ceph pool does not exist',
      'The storage names a pool that Ceph lacks.',
      'Create the pool, or correct the storage.',
    ],
    zh: ['Ceph 池不存在', 'Ceph 中没有存储指定的池。', '请创建该池，或更正存储。'],
    repairs: [editStorage],
    examples: ["rbd: error opening pool 'vms': (2) No such file or directory"],
  },
  {
    id: 'file-locks-unsupported',
    match: /No locks available|Failed to lock byte|ENOLCK:/,
    en: [
      'the file cannot be locked',
      'The share has no working locks, or another host holds one.',
      'Check that no other host uses the file. For NFS, start the lock service or use version 4.',
    ],
    zh: [
      '无法锁定文件',
      '共享的锁不可用，或锁被其他主机持有。',
      '请确认没有其他主机使用该文件。NFS 请启动锁服务或使用版本 4。',
    ],
    manual: 'remote',
    examples: [
      'qemu-img: /mnt/pve/nas/a.raw: Failed to lock byte 100: No locks available',
      'Error: ENOLCK: No record locks available',
    ],
  },
]
