import type { CauseDefinition } from '../define-cause.ts'
import { freeStorageSpace, retry, showGuestTasks, showJobs, showJournal } from '../repairs/index.ts'

/** Next checks for backups and transfers that have broken off. */
export const transferChecks: readonly CauseDefinition[] = [
  {
    id: 'pbs-prune-failed',
    match: /error pruning backups/,
    rank: 'inconclusive',
    en: [
      'old backups could not be removed',
      'The new backup was made before that.',
      'Read the lines before this one, and check the permission to prune.',
    ],
    zh: ['无法删除旧备份', '新备份已在此之前完成。', '请查看之前的日志行，并检查清理权限。'],
    manual: 'remote',
    examples: ['error pruning backups'],
  },
  {
    id: 'process-killed',
    match: /failed: (?:got signal 9|exit code 137)\b/,
    rank: 'inconclusive',
    en: ['a program was killed', 'Usually the node ran out of memory.', 'Look for the OOM killer in the node’s log.'],
    zh: ['某个程序被终止', '通常是节点内存耗尽。', '请在节点日志中查找 OOM killer。'],
    repairs: [showJournal],
    examples: ["command 'zstd -d a' failed: got signal 9"],
  },
  {
    id: 'command-crashed',
    match: /failed: got signal (?:4|6|7|11)\b|Segmentation fault|Illegal instruction/,
    rank: 'inconclusive',
    en: [
      'a program has crashed',
      'A bug, an unsupported CPU or faulty memory can cause this.',
      'Read the lines before this one and the kernel’s log, and update the node.',
    ],
    zh: ['某个程序崩溃', '可能是程序缺陷、CPU 不受支持或内存故障。', '请查看之前的日志行和内核日志，并更新节点。'],
    repairs: [showJournal],
    examples: ["command 'vma verify a' failed: got signal 11"],
  },
  {
    id: 'pbs-transfer-failed',
    match: [
      /backup (?:write data|close image|finish|connect) failed|protocol canceled|proxmox-backup-client.*failed|pbs-restore .*failed|error fetching datastores/,
      /(?:POST|PUT) \/(?:fixed|dynamic)_\w+: 400|backup register image failed|inserting chunk on store .*failed|unable to (?:read|open) (?:fixed|dynamic) index/,
    ],
    rank: 'inconclusive',
    unless: /Input\/output error/,
    en: [
      'the exchange with the Backup Server has failed',
      'A full datastore and a lost connection are common reasons.',
      'Read the matching task on the Backup Server, and check its free space.',
    ],
    zh: [
      '与备份服务器的通信失败',
      '常见原因是数据存储已满或连接中断。',
      '请查看备份服务器上对应的任务，并检查其空闲空间。',
    ],
    repairs: [retry],
    examples: [
      'ERROR: backup write data failed: command error: protocol canceled',
      'POST /fixed_index: 400 Bad Request: EINVAL: Invalid argument',
    ],
  },
  {
    id: 'backup-target-unwritable',
    match: /unable to create temporary directory/,
    rank: 'inconclusive',
    en: [
      'the backup cannot write to its directory',
      'The storage is full or read-only, or the share does not let root write.',
      'Check its free space, and create a file there as root.',
    ],
    zh: [
      '备份无法写入其目录',
      '存储已满、为只读，或共享不允许 root 写入。',
      '请检查其空闲空间，并以 root 身份尝试在其中创建文件。',
    ],
    repairs: [freeStorageSpace],
    examples: ["unable to create temporary directory '/mnt/pve/nas/dump/a.tmp'"],
  },
  {
    id: 'container-freeze-failed',
    match: /command '\S*lxc-freeze .*failed|failed to freeze/i,
    rank: 'inconclusive',
    en: [
      'the guest could not be frozen',
      'Usually a process is waiting for a FUSE or network mount.',
      'Look for such mounts in the guest, or use stop mode for its backups.',
    ],
    zh: [
      '无法冻结客户机',
      '通常是某个进程在等待 FUSE 或网络挂载。',
      '请检查客户机中是否有此类挂载，或对其备份使用停止模式。',
    ],
    repairs: [showJobs],
    examples: ["command 'lxc-freeze -n 210' failed: exit code 1"],
  },
  {
    id: 'container-copy-failed',
    match: /command '(?:\S*\/)?rsync\b.*failed: exit code|\btar [cx]pf .*failed: exit code/,
    rank: 'inconclusive',
    unless: /Input\/output error/,
    en: [
      'the container’s files could not all be copied',
      'Common reasons are lack of space, a damaged archive, and a temporary directory on a share.',
      'Read the lines of tar or rsync before this one. For a backup, check tmpdir in /etc/vzdump.conf.',
    ],
    zh: [
      '容器的文件未能全部复制',
      '常见原因是空间不足、归档损坏，或临时目录位于共享上。',
      '请查看此行之前 tar 或 rsync 的输出。对于备份，请检查 /etc/vzdump.conf 中的 tmpdir。',
    ],
    repairs: [showGuestTasks],
    examples: ["command 'rsync --stats /a /b' failed: exit code 23"],
  },
  {
    id: 'volume-transfer-failed',
    match: /pvesm export .*failed: (?:exit code|got signal)/,
    rank: 'inconclusive',
    unless: /Input\/output error/,
    en: [
      'a disk could not be sent to the other node',
      'Often the target is full, or has an old copy of the disk.',
      'Read the lines before this one in the whole log, and check the target’s storage.',
    ],
    zh: [
      '无法将磁盘发送到另一节点',
      '通常是目标已满，或存在该磁盘的旧副本。',
      '请查看完整日志中此行之前的内容，并检查目标的存储。',
    ],
    repairs: [retry],
    examples: ["command 'set -o pipefail && pvesm export a:b zfs -' failed: exit code 1"],
  },
  {
    id: 'backup-cancelled',
    match: /err -125 - Operation canceled/,
    rank: 'inconclusive',
    en: [
      'QEMU has cancelled the backup',
      'The VM was stopped, or one of its disks could not be read.',
      'Read the VM’s tasks and the node’s log for that time.',
    ],
    zh: ['QEMU 取消了备份', '虚拟机被停止，或其某个磁盘无法读取。', '请查看当时虚拟机的任务和节点日志。'],
    repairs: [showJournal, retry],
    examples: ['ERROR: job failed with err -125 - Operation canceled'],
  },
]
