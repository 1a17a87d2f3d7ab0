import type { Context, Values } from '../../context.ts'
import type { CauseDefinition } from '../../define-cause.ts'
import {
  editHardware,
  editStorage,
  freeStorageSpace,
  restoreBackup,
  retry,
  showDisks,
  shutDownGuest,
  startWithout,
} from '../../repairs/index.ts'
import { disksOf } from '../../settings.ts'

/** LVM, ZFS, Ceph and QEMU report a volume by its own name, without the storage. */
function withVolume(context: Context): Values {
  const name = String(context.values['name'])
  const [disk, other] = disksOf(context).filter(({ volume }) => volume.split(/[:/]/).at(-1) === name)
  return disk && !other ? { key: disk.key, volume: disk.volume } : {}
}

/** Volumes of guests: creating, copying, importing and resizing. */
export const volumes: readonly CauseDefinition[] = [
  {
    id: 'volume-missing',
    match: [
      /(?:no such|Failed to find) logical volume "?[\w.+-]+\/(?<name>(?:vm|base)-[\w.-]+)/,
      /\/(?<name>(?:vm|base|subvol)-[\w.-]+)': dataset does not exist/,
      /\/(?<name>(?:vm|base|subvol)-[\w.-]+)'(?::| failed -) No such file/,
      /error (?:opening image|reading header from) (?<name>(?:vm|base)-[\w.-]+): .{0,4}No such file/,
      /no such volume '(?:[^':]+:)(?:\d+\/)?(?<name>[^']+)'/,
    ],
    refine: withVolume,
    isGone: ({ exists, values }) => exists?.[String(values['volume'])] === true,
    en: [
      'a disk is not on the storage',
      '{{name}} was deleted, or is on another node. HA moves a guest without its local disks.',
      'Look for the disk on the other nodes, and move the guest back there. If it was deleted, restore a backup or remove it from the guest.',
    ],
    zh: [
      '存储上没有该磁盘',
      '{{name}} 已被删除，或位于其他节点。HA 转移客户机时不会带上其本地磁盘。',
      '请在其他节点上查找该磁盘，并将客户机移回。如果磁盘已被删除，请从备份还原或从客户机中移除。',
    ],
    repairs: [restoreBackup, startWithout],
    examples: [
      'no such logical volume pve/vm-210-disk-1',
      "zfs error: cannot open 'tank/subvol-210-disk-0': dataset does not exist",
      "qemu-img: Could not open '/dev/zvol/tank/vm-210-disk-0': No such file or directory",
      'rbd: error opening image vm-210-disk-0: (2) No such file or directory',
      "no such volume 'nas:210/vm-210-disk-0.raw'",
    ],
  },
  {
    id: 'volume-left-over',
    match: [
      /(?<![\w-])(?<name>(?:vm|base|subvol)-\d+-[\w.-]+)['"]?(?:: dataset)? already exists(?! - importing)/,
      /rbd create '?(?<name>vm-[\w-]+)'? error: .*File exists/,
      /disk image '(?<name>[^']+)' already exists/,
    ],
    en: [
      'a disk with this name already exists',
      '{{name}} is left on the target from an earlier guest, migration or replication.',
      'Check whose data that volume holds. Rename it, or remove it if the data is not needed, and retry.',
    ],
    zh: [
      '已存在同名磁盘',
      '目标上的 {{name}} 是之前的客户机、迁移或复制留下的。',
      '请确认该卷中数据的归属。将其重命名，或在不需要这些数据时删除，然后重试。',
    ],
    repairs: [freeStorageSpace],
    examples: [
      'lvcreate \'pve/vm-210-cloudinit\' error: Logical Volume "vm-210-cloudinit" already exists in volume group "pve"',
      "rbd create 'vm-210-disk-0' error: rbd: create error: (17) File exists",
      "disk image '/srv/a.img' already exists",
    ],
  },
  {
    id: 'volume-in-use',
    match: [
      /Logical volume \S+ (?:in use|contains a filesystem in use|is used by another device)|cannot (?:destroy|unmount) '[^'@]+': (?:pool or )?dataset is busy|Failed to get (?:shared )?"\w+" lock/,
      /\/dev\/\S+ already mounted (?:or mount point busy|on)|umount: \S+ target is busy/,
    ],
    en: [
      'the disk is still in use',
      'A process, a mount, or the node’s own LVM or multipath holds it open.',
      'Find what holds the disk and release it, then retry.',
    ],
    zh: [
      '磁盘仍在使用中',
      '某个进程、挂载，或节点自身的 LVM、多路径占用了该磁盘。',
      '请找出占用者并释放磁盘，然后重试。',
    ],
    commands: ['lsblk', 'fuser -v PATH'],
    repairs: [retry],
    examples: [
      'mount: /a: /dev/loop3 already mounted or mount point busy.',
      "zfs error: cannot destroy 'tank/vm-210-disk-0': dataset is busy",
      'Logical volume pve/vm-210-disk-0 contains a filesystem in use.',
      'kvm: -drive file=/a.qcow2: Failed to get "write" lock',
      'umount: /mnt/vzsnap0/: target is busy.',
    ],
  },
  {
    id: 'image-damaged',
    match:
      /Image is corrupt|Image is not in \w+ format|Marking image as corrupt|Could not read (?:qcow2 header|L1 table|snapshots)|invalid VMDK image descriptor|Invalid footer/,
    en: [
      'the disk image is damaged or in another format',
      'QEMU cannot read its structure.',
      'Copy the file, then check it with qemu-img. Otherwise restore a backup or fetch the image again.',
    ],
    zh: [
      '磁盘镜像已损坏或格式不符',
      'QEMU 无法读取其结构。',
      '请先复制文件，再用 qemu-img 检查。否则请从备份还原或重新获取镜像。',
    ],
    commands: ['qemu-img check FILE'],
    repairs: [restoreBackup],
    examples: [
      'kvm: -drive file=/a.qcow2: qcow2: Image is corrupt; cannot be opened read/write',
      'Image is not in qcow2 format',
      'qcow2: Marking image as corrupt: Cluster allocation offset 0x1200 unaligned',
      'Could not read qcow2 header',
      'invalid VMDK image descriptor',
      'Invalid footer',
    ],
  },
  {
    id: 'disk-format-unsupported',
    match: /unsupported format '(?<format>\w+)'/,
    en: [
      'the storage does not support this disk format',
      '{{format}} cannot be stored there.',
      'Use raw on LVM, ZFS and Ceph, or choose a storage with files.',
    ],
    zh: [
      '存储不支持该磁盘格式',
      '无法在此保存 {{format}} 格式。',
      '在 LVM、ZFS 和 Ceph 上请使用 raw，或选择基于文件的存储。',
    ],
    manual: 'request',
    examples: ["unsupported format 'qcow2' at LvmThinPlugin.pm line 87."],
  },
  {
    id: 'disk-cannot-shrink',
    match: /shrinking disks is not supported|unable to shrink disk size/,
    en: [
      'a disk cannot be made smaller',
      'The requested size is below the current one.',
      'Ask for at least the current size. To shrink, copy the data to a new disk.',
    ],
    zh: ['磁盘无法缩小', '请求的容量小于当前容量。', '请指定不小于当前值的容量。如需缩小，请将数据复制到新磁盘。'],
    manual: 'request',
    examples: ['shrinking disks is not supported', 'unable to shrink disk size'],
  },
  {
    id: 'volume-name-invalid',
    match: [
      /unable to parse (?:\w+ )?volume (?:ID|name|filename) '(?<name>[^']*)'|illegal name '[^']+' - /,
      /not a valid volid|unable to associate path|incomplete volume ID|does not match requested format|no storage ID specified/,
    ],
    en: [
      'the volume’s name is not valid',
      'The name does not have the form that its storage expects.',
      'Write STORAGE:NAME as the storage lists it, or STORAGE:SIZE in GiB without a unit for a new disk.',
    ],
    zh: [
      '卷名称无效',
      '名称不符合其存储要求的格式。',
      '请按存储中列出的形式填写 STORAGE:NAME；新建磁盘则填写 STORAGE:SIZE（以 GiB 计，不带单位）。',
    ],
    manual: 'request',
    examples: [
      "unable to parse lvm volume name '8G'",
      "illegal name 'lab' - should be 'vm-210-*'",
      "destination '/srv/a.raw' is not a valid volid form qemu-img convert",
      "unable to associate path '/srv/a.iso' to any storage",
      'no storage specified - incomplete volume ID',
      "volume name 'vm-210-disk-0.raw' does not match requested format 'qcow2'",
      'no storage ID specified',
    ],
  },
  {
    id: 'disk-size-mismatch',
    match: /Source and target image have different sizes|output file is smaller than input file/,
    en: [
      'source and target disk differ in size',
      'The storages round sizes differently, which mostly affects EFI disks and imported ones.',
      'Move the disk while the VM is off, or first grow it to a round size.',
    ],
    zh: [
      '源磁盘与目标磁盘的容量不一致',
      '各存储对容量的取整方式不同，多见于 EFI 磁盘和导入的磁盘。',
      '请在虚拟机关机时移动磁盘，或先将其扩容到整数容量。',
    ],
    repairs: [shutDownGuest],
    examples: [
      'drive-efidisk0: Source and target image have different sizes (io-status: ok)',
      'qemu-img: output file is smaller than input file',
    ],
  },
  {
    id: 'io-uring-unsuitable',
    match: /known to cause issues with aio=io_uring/,
    en: [
      'the target storage does not work with io_uring',
      'The running disk uses this I/O mode.',
      'Move the disk while the VM is off, or change its Async IO option first.',
    ],
    zh: [
      '目标存储不适合使用 io_uring',
      '运行中的磁盘正在使用此 I/O 模式。',
      '请在虚拟机关机时移动磁盘，或先更改其异步 IO 选项。',
    ],
    repairs: [editHardware, shutDownGuest],
    examples: ['target storage is known to cause issues with aio=io_uring (used by current drive)'],
  },
  {
    id: 'physical-disk-in-use',
    match: [
      /device '(?<path>\/dev\/[^']+)' is already (?:in use|used by)/,
      /disk\/partition '(?<path>[^']+)' (?:has a holder|is mounted)/,
      /disk (?<path>\/dev\/\S+) (?:is )?already in use/,
    ],
    en: [
      'the disk is already in use',
      '{{path}} is mounted, or has partitions or volumes.',
      'Choose another disk. If its data is not needed, deactivate its volumes and wipe it.',
    ],
    zh: [
      '磁盘已被使用',
      '{{path}} 已挂载，或含有分区、卷。',
      '请选择其他磁盘。如果不再需要其数据，请停用其上的卷并擦除。',
    ],
    repairs: [showDisks],
    examples: [
      "disk/partition '/dev/sdb3' has a holder",
      "device '/dev/sdb' is already in use",
      'disk /dev/sdb already in use',
    ],
  },
  {
    id: 'file-too-large',
    match: /File too large/,
    en: [
      'the file exceeds the file system’s limit',
      'FAT32 holds files of up to 4 GiB, ext4 of up to 16 TiB, and /etc/pve of up to 1 MiB.',
      'Use a storage with another file system.',
    ],
    zh: [
      '文件超出文件系统的上限',
      'FAT32 的文件最大为 4 GiB，ext4 为 16 TiB，/etc/pve 为 1 MiB。',
      '请使用其他文件系统的存储。',
    ],
    manual: 'request',
    examples: ['zstd: error 70 : Write error : cannot write block : File too large'],
  },
  {
    id: 'storage-command-timed-out',
    match: [
      /command '(?:\S*\/)?(?:qemu-img|rbd|[lv][vg]\w+) .*' failed: got timeout/,
      /qemu-img (?:resize|create|snapshot) .*got timeout/,
    ],
    en: [
      'the storage did not finish in time',
      'A command on a disk has timed out, although it may have taken effect.',
      'Check the disk’s size and the storage’s load, then retry. For qcow2 on a share, disable preallocation.',
    ],
    zh: [
      '存储未能按时完成操作',
      '对磁盘执行的命令已超时，但可能已经生效。',
      '请检查磁盘容量和存储负载，然后重试。对于共享上的 qcow2，请禁用预分配。',
    ],
    repairs: [retry, editStorage],
    examples: ["command '/usr/bin/qemu-img resize -f raw /a.raw 1024' failed: got timeout"],
  },
]
