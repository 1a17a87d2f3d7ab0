import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware, migrateGuest, moveDisk } from '../../repairs/index.ts'

/** Changes to disks that PVE refuses as they were asked for. */
export const diskRequests: readonly CauseDefinition[] = [
  {
    id: 'disk-not-attached',
    match:
      /disk '[a-z]+\d+' (?:for VM '\d+' )?(?:does not exist|has no associated)|volume '\w+' for container '\d+' does not exist|non-existing mount point/,
    en: [
      'the guest has no disk in this slot',
      'The disk is on another bus, or was never attached.',
      'Use the slot that the guest’s hardware shows, or attach the disk first.',
    ],
    zh: ['客户机的此插槽没有磁盘', '磁盘在其他总线上，或从未连接。', '请使用硬件页显示的插槽，或先连接磁盘。'],
    repairs: [editHardware],
    examples: [
      "disk 'scsi0' does not exist",
      "volume 'mp0' for container '210' does not exist",
      'cannot run command on non-existing mount point mp0',
    ],
  },
  {
    id: 'disk-slot-taken',
    match: /Target \w+ key '\w+' is already in use|refusing to overwrite existing entry/,
    en: ['the target slot already has a disk', 'PVE does not replace it.', 'Choose a free slot.'],
    zh: ['目标插槽已有磁盘', 'PVE 不会将其替换。', '请选择空闲插槽。'],
    repairs: [editHardware],
    examples: [
      "Target disk key 'scsi1' is already in use for VM '210'",
      'cowardly refusing to overwrite existing entry: scsi1',
    ],
  },
  {
    id: 'disk-already-there',
    match: /move (?:to|on) the same storage with same format/,
    en: [
      'the disk is already on this storage',
      'There is nothing to move.',
      'Leave out the move, or choose another storage or format.',
    ],
    zh: ['磁盘已在此存储上', '无需移动。', '请跳过移动，或选择其他存储或格式。'],
    manual: 'request',
    examples: ['move to the same storage with same format'],
  },
  {
    id: 'disk-is-cd-drive',
    match: /you can't (?:move|resize) a cdrom|CD drive contents can't|cannot import from cloudinit/,
    en: [
      'the drive is a CD or cloud-init drive',
      'Only disks can be moved or resized.',
      'Choose the slot of a disk. Recreate a cloud-init drive on the other storage.',
    ],
    zh: [
      '该驱动器是光驱或 cloud-init 驱动器',
      '只有磁盘可以移动或扩容。',
      '请选择磁盘的插槽。cloud-init 驱动器请在其他存储上重建。',
    ],
    manual: 'request',
    examples: [
      "you can't resize a cdrom",
      "CD drive contents can't be moved to another VM",
      'cannot import from cloudinit disk',
    ],
  },
  {
    id: 'disk-not-resizable',
    match: /can't resize this image format|volume resize is not possible|resize file\/device|cannot resize subvolume/,
    en: [
      'PVE cannot resize this kind of disk',
      'The format or storage does not allow it.',
      'Move it to raw or qcow2 first. Grow a LUN on its server.',
    ],
    zh: ['PVE 无法扩容此类磁盘', '格式或存储不支持。', '请先移动为 raw 或 qcow2。LUN 请在其服务器上扩容。'],
    repairs: [moveDisk],
    examples: [
      "can't resize this image format",
      'volume resize is not possible on pbs device',
      "resize file/device '/dev/sdb' is not possible",
      'cannot resize subvolume - btrfs quotas are currently not supported',
    ],
  },
  {
    id: 'disk-format-differs',
    match: /option different from storage format|different storage formats \(/,
    en: [
      'the disk’s format option contradicts its volume',
      'The storage reports another format.',
      'Check the real format with qemu-img info, then correct the option or the file’s extension.',
    ],
    zh: ['磁盘的格式选项与卷不符', '存储报告的是另一种格式。', '请用 qemu-img info 确认实际格式，再更正选项或扩展名。'],
    repairs: [editHardware],
    examples: [
      "drive 'scsi0' - volume 'tank:vm-210-disk-0' - 'format=qcow2' option different from storage format 'raw'",
      'different storage formats (qcow2 != raw)',
    ],
  },
  {
    id: 'disk-size-unknown',
    match:
      /could not (?:get|determine) (?:file |current )?size of|volume_size_info on '\S+' failed|unable to determine (?:size|format) for volume|Could not get zfs volume size|failed to query (?:file|size) information|could not parse qemu-img info/,
    rank: 'inconclusive',
    en: [
      'the storage does not report the disk’s size',
      'The volume is missing, unreadable or still being created.',
      'Check that pvesm list shows it, and that qemu-img info can read it.',
    ],
    zh: [
      '存储未报告磁盘的容量',
      '卷不存在、不可读或仍在创建。',
      '请确认 pvesm list 能列出该卷，且 qemu-img info 能读取。',
    ],
    manual: 'shell',
    examples: [
      "Could not determine current size of volume 'nas:210/a.raw'",
      "volume_size_info on 'nas:210/vm-210-disk-0.raw' failed - no format",
      "unable to determine size for volume 'nas:210/vm-210-disk-0.raw'",
      'Could not get zfs volume size',
      'failed to query file information with qemu-img',
      "could not parse qemu-img info command output for '/srv/a.img' - malformed JSON string",
    ],
  },
  {
    id: 'disk-on-other-node',
    match: /need to be on the same node/,
    en: [
      'the two guests are on different nodes',
      'A disk is only reassigned within a node.',
      'Migrate one of them first.',
    ],
    zh: ['两个客户机位于不同节点', '磁盘只能在同一节点内重新分配。', '请先迁移其中一个。'],
    repairs: [migrateGuest],
    examples: ['Both containers need to be on the same node (elm != oak)'],
  },
  {
    id: 'disk-attached-twice',
    match: /not supported aliased volumes/,
    en: [
      'one disk is known under two names',
      'Two storages point to the same place.',
      'Remove the second line from the configuration file. Do not delete the volume: both names are the same data.',
    ],
    zh: [
      '同一磁盘有两个名称',
      '两个存储指向同一位置。',
      '请从配置文件中移除重复的行。不要删除卷，两个名称对应同一份数据。',
    ],
    repairs: [editHardware],
    examples: ["detected not supported aliased volumes: 'a:vm-210-disk-0', 'b:vm-210-disk-0'"],
  },
  {
    id: 'sector-size-differs',
    match: /iSCSI misaligned request|not a multiple of request alignment|inconsistent logical block sizes/,
    en: [
      'the storage’s sector size does not fit',
      'The request is not aligned to its sectors, usually of 4096 bytes.',
      'Use a new LUN or another storage with 512-byte sectors. Changing the sector size of a used LUN makes its data unreadable.',
    ],
    zh: [
      '存储的扇区大小不匹配',
      '请求未按扇区（通常为 4096 字节）对齐。',
      '请使用扇区为 512 字节的新 LUN 或其他存储。更改已用 LUN 的扇区大小会使数据无法读取。',
    ],
    manual: 'remote',
    examples: [
      'iSCSI misaligned request: iscsilun->block_size 4096, offset 512, bytes 512',
      "Cannot get 'write' permission without 'resize': Image size is not a multiple of request alignment",
      'Devices have inconsistent logical block sizes (512 and 4096).',
    ],
  },
]
