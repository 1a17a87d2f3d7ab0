import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage, freeStorageSpace, repairNamedThinPool, showDisks } from '../../repairs/index.ts'
import { isStorageAvailable, withStorage } from '../../storages.ts'

/** LVM and LVM-thin. */
export const lvm: readonly CauseDefinition[] = [
  {
    id: 'thin-pool-damaged',
    match: [/Check of pool (?<pool>\S+) failed/, /Thin pool (?<pool>\S+) .{0,20}transaction_id is \d+, while expected/],
    refine: withStorage,
    isGone: isStorageAvailable,
    en: [
      'the thin pool’s metadata is damaged',
      '{{pool}} cannot be activated. This follows a power loss, full metadata or a failing disk.',
      'Check the disk and copy it if you have no backups. Then repair the pool, which needs free space in its volume group. A repair does not correct a differing transaction_id: compare it with /etc/lvm/archive.',
    ],
    zh: [
      '精简池的元数据已损坏',
      '无法激活 {{pool}}。常见于断电、元数据已满或磁盘故障之后。',
      '请检查磁盘，如无备份请先复制整盘。然后修复该池，这需要卷组中有空闲空间。修复不会纠正不一致的 transaction_id：请与 /etc/lvm/archive 比对。',
    ],
    commands: ['lvconvert --repair {{pool}}'],
    repairs: [repairNamedThinPool, showDisks],
    examples: [
      "activating LV 'fast/fast' failed: Check of pool fast/fast failed (status:64). Manual repair required!",
      'Thin pool pve-data-tpool (252:4) transaction_id is 8, while expected 9.',
    ],
  },
  {
    id: 'thin-pool-half-active',
    match: /Activation of logical volume (?<pool>\S+) is prohibited while/,
    refine: withStorage,
    isGone: isStorageAvailable,
    en: [
      'the thin pool is only partly active',
      'The check of {{pool}} took too long at boot, and left its inner volumes active.',
      'Deactivate the inner volumes, then activate the pool. The option --skip-mappings in thin_check_options prevents it.',
    ],
    zh: [
      '精简池仅部分激活',
      '引导时对 {{pool}} 的检查耗时过长，其内部卷仍处于激活状态。',
      '请先停用内部卷，再激活该池。在 thin_check_options 中加入 --skip-mappings 可避免此问题。',
    ],
    commands: ['lvchange -an {{pool}}_tmeta {{pool}}_tdata', 'lvchange -ay {{pool}}'],
    manual: 'shell',
    examples: ['Activation of logical volume pve/data is prohibited while logical volume pve/data_tmeta is active.'],
  },
  {
    id: 'lvm-pool-missing',
    match: [
      /no such logical volume (?<pool>[\w.+-]+\/(?!vm-|base-|snap_)[\w.+-]+)/,
      /Volume group "(?<pool>[^"]+)" not found/,
      /no such volume group '(?<pool>[^']+)'/,
      /no such thin pool (?<pool>\S+)/,
    ],
    refine: withStorage,
    en: [
      'the node does not have the storage’s volume group or thin pool',
      '{{pool}} is on another node, was removed, or its disk is missing.',
      'Check the disk. If the pool only exists on some nodes, restrict the storage to them and choose another one here.',
    ],
    zh: [
      '节点上没有该存储的卷组或精简池',
      '{{pool}} 位于其他节点、已被删除，或其磁盘缺失。',
      '请检查磁盘。如果该池仅存在于部分节点，请将存储限定到这些节点，并在此处选择其他存储。',
    ],
    repairs: [editStorage, showDisks],
    examples: [
      'no such logical volume pve/data',
      'Volume group "slow" not found',
      "no such volume group 'lab'",
      'no such thin pool pve/data',
    ],
  },
  {
    id: 'lvm-disk-missing',
    match: /Refusing activation of partial LV|while PVs are missing/,
    en: [
      'a disk of the volume group is missing',
      'Part of the volume lies on a disk that the node does not see.',
      'Connect the disk or LUN again. If it is lost, restore backups.',
    ],
    zh: [
      '卷组缺少磁盘',
      '该卷的一部分位于节点无法识别的磁盘上。',
      '请重新连接磁盘或 LUN。如果磁盘已损毁，请从备份还原。',
    ],
    repairs: [showDisks],
    examples: ['Refusing activation of partial LV slow/vm-210-disk-0.', 'Cannot change VG slow while PVs are missing.'],
  },
  {
    id: 'lvm-name-ambiguous',
    match: /Multiple VGs found with the same name|while PVs appear on duplicate devices|with duplicate PV devices/,
    en: [
      'LVM sees the volume group twice',
      'An old or cloned disk, a guest’s disk, or a second path has the same name.',
      'For a second path, set up multipath; for a guest’s disk, filter the device in lvm.conf. Only rename the group of an old disk, by its UUID: a node or guest does not boot from a renamed group.',
    ],
    zh: [
      'LVM 发现了重复的卷组',
      '旧磁盘、克隆磁盘、客户机磁盘或第二条路径使用了相同名称。',
      '如果是第二条路径，请配置多路径；如果是客户机的磁盘，请在 lvm.conf 中过滤该设备。只应按 UUID 重命名旧磁盘的卷组：节点或客户机无法从改名后的卷组引导。',
    ],
    manual: 'shell',
    examples: [
      'Multiple VGs found with the same name: skipping pve',
      'Cannot activate LVs in VG san while PVs appear on duplicate devices.',
      'Cannot update volume group san with duplicate PV devices.',
    ],
  },
  {
    id: 'lvm-mapping-left-over',
    match: /device-mapper: create ioctl on (?<name>\S+) .*Device or resource busy/,
    en: [
      'an old device mapping is in the way',
      '{{name}} is left from a volume that was removed on another node.',
      'Make sure that nothing uses the mapping, and remove it with dmsetup.',
    ],
    zh: [
      '旧的设备映射造成了冲突',
      '{{name}} 是在其他节点上删除的卷留下的。',
      '请确认该映射未被使用，然后用 dmsetup 删除。',
    ],
    commands: ['dmsetup info {{name}}'],
    manual: 'shell',
    examples: ['device-mapper: create ioctl on san-vm--210--disk--0 LVM-abc failed: Device or resource busy'],
  },
  {
    id: 'thin-pool-disk-too-small',
    match: /Size may not be negative/,
    requires: /--type thin-pool/,
    en: [
      'the disk is too small for a thin pool',
      'PVE reserves 2 GiB for the pool’s metadata.',
      'Remove the new volume group, and use a larger disk.',
    ],
    zh: ['磁盘太小，无法创建精简池', 'PVE 会为池的元数据预留 2 GiB。', '请删除新建的卷组，并使用更大的磁盘。'],
    repairs: [showDisks],
    examples: ["Size may not be negative.\ncommand '/sbin/lvcreate --type thin-pool -L-1K' failed: exit code 3"],
  },
  {
    id: 'lvm-too-many-volumes',
    match: /exceeds maximum metadata size|too large for circular buffer/,
    en: [
      'the volume group has too many volumes',
      'The list of volumes no longer fits into LVM’s metadata area.',
      'Move disks to another storage, or remove disks and snapshots whose data you no longer need.',
    ],
    zh: [
      '卷组中的卷过多',
      '卷列表已无法放入 LVM 的元数据区。',
      '请将磁盘移到其他存储，或删除不再需要其数据的磁盘和快照。',
    ],
    repairs: [freeStorageSpace],
    examples: [
      'VG slow 9 metadata on /dev/sdb (521537 bytes) exceeds maximum metadata size (521472 bytes)',
      'VG slow 9 metadata on /dev/sdb (521537 bytes) too large for circular buffer',
    ],
  },
  {
    id: 'lvm-group-foreign',
    match:
      /Cannot access VG \S+ with (?:system ID|lock type)|Cannot activate LVs in a foreign VG|Volume group \S+ is exported/,
    en: [
      'the volume group is reserved for another system',
      'The group is exported, or has another system ID or lock type.',
      'Only claim it with vgimport or vgchange if no other host uses it; two writers destroy its data.',
    ],
    zh: [
      '卷组属于其他系统',
      '卷组已导出，或具有其他系统 ID、锁类型。',
      '仅在没有其他主机使用时才用 vgimport 或 vgchange 接管；同时写入会毁坏数据。',
    ],
    manual: 'shell',
    examples: [
      'Cannot activate LVs in a foreign VG.',
      'Cannot access VG san with system ID oak with unknown local system ID.',
      'Volume group san is exported',
    ],
  },
]
