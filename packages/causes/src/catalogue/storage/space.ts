import type { CauseDefinition } from '../../define-cause.ts'
import { backUpNow, freeRootSpace, freeStorageSpace, showJobs } from '../../repairs/index.ts'
import { isFull, storageOf, withStorage } from '../../storages.ts'

const noSpace = /No space left on device|Disk quota exceeded|ENOSPC: |Not enough free space available/i

/** Storages and disks that are full. */
export const space: readonly CauseDefinition[] = [
  {
    id: 'thin-metadata-full',
    match:
      /thin pool .{1,80} metadata is (?:now )?(?:100\.00% )?full|free space in metadata of thin pool .* is too low/i,
    inWarnings: true,
    refine: withStorage,
    overrides: ['thin-pool-full', 'storage-full'],
    en: [
      'the thin pool’s metadata is full',
      'The pool cannot record new blocks, even if it has room for data.',
      'Grow the pool’s metadata volume.',
    ],
    zh: ['精简池的元数据已满', '即使仍有数据空间，该池也无法记录新的数据块。', '请扩容该池的元数据卷。'],
    commands: ['lvextend --poolmetadatasize +1G GROUP/POOL'],
    repairs: [freeStorageSpace],
    examples: [
      'WARNING: Remaining free space in metadata of thin pool pve/data is too low (97.10% >= 75.00%). Resize is recommended.',
      'WARNING: Thin pool pve-data-tpool metadata is now 100.00% full.',
    ],
  },
  {
    id: 'thin-pool-full',
    match: /free space in thin pool (?<pool>\S+) reached threshold|out of data space|Thin pool \S+ data is now 100/,
    inWarnings: true,
    refine: withStorage,
    overrides: ['storage-full'],
    en: [
      'the thin pool is full',
      'The pool’s data or metadata has reached its limit.',
      'Trim the guests, grow the part of the pool that is full, or remove snapshots and disks whose data you no longer need.',
    ],
    zh: [
      '精简池已满',
      '该池的数据或元数据已达上限。',
      '请对客户机执行 trim、扩容精简池已满的部分，或删除不再需要其数据的快照和磁盘。',
    ],
    commands: ['lvs -a'],
    repairs: [freeStorageSpace],
    examples: [
      "lvcreate snapshot 'pve/snap_vm-210-disk-0_a' error: Cannot create new thin volume, free space in thin pool pve/data reached threshold.",
      'WARNING: Thin pool pve/data is out of data space.',
      'WARNING: Thin pool pve-data-tpool data is now 100.00% full.',
    ],
  },
  {
    id: 'volume-group-full',
    match: /insufficient free space|Insufficient suitable allocatable extents|not enough free space \(\d+ < \d+\)/i,
    en: [
      'the volume group has too little free space',
      'The volume needs its full size at once.',
      'Use a smaller size or another storage, or add a disk to the group.',
    ],
    zh: ['卷组的空闲空间不足', '该卷需要一次性分配全部空间。', '请使用更小的容量或其他存储，或向卷组添加磁盘。'],
    repairs: [freeStorageSpace],
    examples: [
      'Volume group "slow" has insufficient free space (10 extents): 256 required.',
      'Insufficient suitable allocatable extents for logical volume vm-210-disk-0: 256 more required',
      'not enough free space (1024 < 4095)',
    ],
  },
  {
    id: 'zfs-pool-full',
    match:
      /cannot [a-z ]+(?:'(?<pool>[^'@]+)[^']*')? ?: (?:out of space|size is greater than available space|destination .*space quota exceeded)/,
    refine: withStorage,
    en: [
      'the ZFS pool has too little free space',
      'Reservations count as used: without thin provisioning, a disk takes its whole size at once, and its snapshot as much as it holds.',
      'Use a smaller size or another storage, or remove data that you no longer need. Without reservations, guests fail when the pool fills up.',
    ],
    zh: [
      'ZFS 池的空闲空间不足',
      '预留空间也计为已用：未启用精简置备时，磁盘会立即占用其全部容量，其快照则需要与磁盘数据量相同的空间。',
      '请减小容量、改用其他存储，或删除不再需要的数据。如果取消预留，池写满时客户机会出错。',
    ],
    commands: ['zfs list -o space'],
    repairs: [freeStorageSpace],
    examples: ["zfs error: cannot create snapshot 'tank/vm-210-disk-0@a': out of space"],
  },
  {
    id: 'backup-tmpdir-full',
    match: /rsync: .{0,120}vzdumptmp.*No space left on device/,
    during: ['backup'],
    overrides: ['backup-storage-full', 'root-disk-full'],
    en: [
      'the backup’s temporary directory is full',
      'In suspend mode, the whole container is first copied there.',
      'Set tmpdir in /etc/vzdump.conf to a larger local directory, or use snapshot or stop mode.',
    ],
    zh: [
      '备份的临时目录已满',
      '挂起模式会先将整个容器复制到该目录。',
      '请在 /etc/vzdump.conf 中将 tmpdir 设为更大的本地目录，或使用快照、停止模式。',
    ],
    repairs: [showJobs],
    examples: [
      {
        type: 'vzdump',
        log: 'ERROR: rsync: [receiver] write failed on "/var/tmp/vzdumptmp7_210/a": No space left on device (28)',
      },
    ],
  },
  {
    id: 'container-disk-too-small',
    match:
      /(?:tar|rsync): .*No space left on device|(?:tar|rsync): .*Disk quota exceeded|error extracting archive.*(?:No space left|quota exceeded)/,
    during: ['restore', 'create', 'copy'],
    overrides: ['storage-full'],
    en: [
      'the container’s files do not fit on its new disk',
      'The disk is too small, or its storage is full. Data from a compressed ZFS volume can exceed the old size.',
      'Check the storage’s free space, and retry with a larger disk.',
    ],
    zh: [
      '容器的文件无法放入新磁盘',
      '磁盘过小或其存储已满。来自 ZFS 压缩卷的数据可能超过原有容量。',
      '请检查存储的空闲空间，并使用更大的磁盘重试。',
    ],
    commands: ['pct restore {{vmid}} ARCHIVE --rootfs STORAGE:GIB'],
    manual: 'request',
    examples: [
      { type: 'vzrestore', log: 'tar: ./srv/a: Cannot write: No space left on device' },
      { type: 'vzrestore', log: 'tar: ./srv/a: Cannot write: Disk quota exceeded' },
      { type: 'vzrestore', log: 'error extracting archive - error at entry "a": No space left on device' },
    ],
  },
  {
    id: 'pbs-system-disk-full',
    match: /\/var\/(?:log|lib)\/proxmox-backup\/.*No space left on device/,
    overrides: ['root-disk-full', 'backup-storage-full', 'storage-full'],
    en: [
      'the Backup Server’s system disk is full',
      'The Backup Server cannot write its logs or its state.',
      'Free up space and inodes on the Backup Server’s root disk. Old task logs are in /var/log/proxmox-backup/tasks.',
    ],
    zh: [
      '备份服务器的系统盘已满',
      '备份服务器无法写入日志或状态。',
      '请释放备份服务器根磁盘的空间和 inode。旧任务日志位于 /var/log/proxmox-backup/tasks。',
    ],
    manual: 'remote',
    examples: [
      'backup connect failed: command error: mkstemp "/var/log/proxmox-backup/tasks/active.tmp_XXXXXX" failed: ENOSPC: No space left on device',
    ],
  },
  {
    id: 'root-disk-full',
    match:
      /['" ]\/(?:var\/(?:log|tmp|cache|lib\/(?:apt|dpkg|rrdcached|pve-\w+))|tmp|etc\/lvm)\/.*No space left on device|enough free space in \/var\/cache/,
    en: [
      'the node’s root disk is full',
      'The node cannot write logs or temporary files.',
      'Remove backups, ISO images, kernels and logs that you no longer need from the root disk. Since PVE 9, /tmp is in memory and fills up on its own.',
    ],
    zh: [
      '节点的根磁盘已满',
      '节点无法写入日志或临时文件。',
      '请从根磁盘删除不再需要的备份、ISO 镜像、内核和日志。从 PVE 9 起，/tmp 位于内存中，会单独写满。',
    ],
    repairs: [freeRootSpace],
    examples: [
      "unable to create output file '/var/log/pve/tasks/1/UPID' - No space left on device",
      "E: You don't have enough free space in /var/cache/apt/archives/.",
    ],
  },
  {
    id: 'backup-storage-full',
    match: [noSpace, /vma_queue_write: write error - (?<symptom>Broken pipe)/],
    during: ['backup'],
    overrides: ['storage-full'],
    refine: (context) => (context.values['symptom'] === undefined || isFull(storageOf(context)) ? {} : null),
    en: [
      'the backup storage is full',
      'The backup did not fit. The unfinished file is removed, so the storage may show free space again.',
      'Remove old backups, keep fewer, or use a larger storage. Old backups are only pruned after a new one has succeeded. A Backup Server frees space only with its own pruning and garbage collection.',
    ],
    zh: [
      '备份存储已满',
      '空间不足以容纳备份。未完成的文件会被删除，因此存储可能再次显示有空闲空间。',
      '请删除旧备份、减少保留数量，或使用更大的存储。旧备份只会在新备份成功后才被清理。备份服务器只有在其自身执行清理和垃圾回收后才会释放空间。',
    ],
    repairs: [freeStorageSpace, backUpNow, showJobs],
    examples: [
      'zstd: error 70 : Write error : cannot write block : No space left on device\nERROR: vma_queue_write: write error - Broken pipe',
      {
        log: 'ERROR: vma_queue_write: write error - Broken pipe',
        known: {
          storage: 'nas',
          storages: [{ storage: 'nas', type: 'nfs', state: 'available', usedPercent: 100, location: null }],
        },
      },
      { type: 'vzdump', log: 'zstd: error 70 : Write error : cannot write block : Disk quota exceeded' },
      { type: 'vzdump', log: 'mkstemp "/a/b.tmp_XXXXXX" failed: ENOSPC: No space left on device' },
      { type: 'vzdump', log: "Not enough free space available for volume 'vm-210-disk-0/0'." },
    ],
  },
  {
    id: 'storage-full',
    match: [/'(?<path>\/[^' ]+)'[^']*No space left on device/, noSpace],
    inWarnings: true,
    refine: withStorage,
    en: [
      'the storage is full',
      'A write failed because no space or quota was left.',
      'Free up space, grow the storage, or use another one.',
    ],
    zh: ['存储已满', '空间或配额已用尽，写入失败。', '请释放空间、扩容存储，或使用其他存储。'],
    repairs: [freeStorageSpace],
    examples: [
      'qemu-img: error while writing at byte 4096: No space left on device',
      "unable to open file '/mnt/pve/nas/a.tmp.7' - No space left on device",
      'qemu-img: error while writing at byte 4096: Disk quota exceeded',
      'mkstemp "/a/b.tmp_XXXXXX" failed: ENOSPC: No space left on device',
      "Not enough free space available for volume 'vm-210-disk-0/0'.",
    ],
  },
]
