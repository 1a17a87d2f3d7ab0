import type { CauseDefinition } from '../../define-cause.ts'
import { backUpNow, editStorage, showJobs, showSnapshots, useLocalTmpdir } from '../../repairs/index.ts'

/** vzdump. */
export const vzdump: readonly CauseDefinition[] = [
  {
    id: 'backup-tmpdir-forbidden',
    match: [
      /tar: \S*(?:vzdump-lxc-\S+\.tmp|vzdumptmp\w+)\/?: Cannot open: Permission denied/,
      /rsync: .{0,40}(?:chown|set_acl|sys_acl_set_file|lsetxattr).*Operation not (?:permitted|supported)/,
    ],
    overrides: ['container-files-unreadable'],
    en: [
      'the backup’s temporary directory does not suit the container',
      'The directory does not allow the container’s user IDs or ACLs, which is common on NFS and SMB.',
      'Add the line “tmpdir: /var/tmp” to /etc/vzdump.conf. In suspend mode, that directory needs room for the whole container.',
    ],
    zh: [
      '备份的临时目录不适用于该容器',
      '该目录不支持容器的用户 ID 或 ACL，这在 NFS 和 SMB 上很常见。',
      '请在 /etc/vzdump.conf 中添加“tmpdir: /var/tmp”。在挂起模式下，该目录需要能容纳整个容器。',
    ],
    repairs: [useLocalTmpdir],
    examples: [
      'INFO: tar: /mnt/pve/nas/dump/vzdump-lxc-210-2026_01_01-01_00_00.tmp: Cannot open: Permission denied',
      'rsync: [receiver] chown "/mnt/pve/nas/dump/a.tmp/etc" failed: Operation not permitted (1)',
    ],
  },
  {
    id: 'backup-tmpdir-without-acls',
    match: /rsync: .{0,40}(?:set_acl|lsetxattr).*Operation not supported/,
    overrides: ['backup-tmpdir-forbidden', 'container-files-unreadable'],
    requires: /\/var\/tmp\/vzdumptmp/,
    en: [
      'the backup’s temporary directory does not support ACLs',
      'Suspend mode copies the container to /var/tmp first.',
      'Enable ACLs there (acltype=posixacl on ZFS), set tmpdir to a file system that has them, or use snapshot or stop mode.',
    ],
    zh: [
      '备份的临时目录不支持 ACL',
      '挂起模式会先将容器复制到 /var/tmp。',
      '请为其启用 ACL（ZFS 为 acltype=posixacl）、将 tmpdir 设到支持 ACL 的文件系统，或使用快照、停止模式。',
    ],
    manual: 'shell',
    examples: [
      'INFO: starting first sync /proc/7/root/ to /var/tmp/vzdumptmp7_210\nrsync: set_acl: sys_acl_set_file(var/log/journal, ACL_TYPE_ACCESS): Operation not supported (95)',
    ],
  },
  {
    id: 'container-files-unreadable',
    match: [
      /tar: (?<path>\.\/.*): Cannot \w+: Permission denied/,
      /rsync: .{0,40}"(?<path>[^"]+)"\)?(?: failed)?: Permission denied/,
    ],
    during: ['backup', 'copy'],
    en: [
      'a file in the container cannot be read',
      '{{path}} has an owner outside the container’s ID range, or is a FUSE mount.',
      'Correct its owner from the node, or exclude the path.',
    ],
    zh: [
      '无法读取容器中的文件',
      '{{path}} 的所有者不在容器的 ID 范围内，或该路径是 FUSE 挂载。',
      '请在节点上更正其所有者，或排除该路径。',
    ],
    manual: 'shell',
    examples: [
      { type: 'vzdump', log: 'INFO: tar: ./home/a: Cannot open: Permission denied' },
      { type: 'vzdump', log: 'rsync: [sender] opendir "/proc/7/root/home/a" failed: Permission denied (13)' },
    ],
  },
  {
    id: 'backup-limit-reached',
    match: /max backup limit|number of protected backups per guest is limited/,
    en: [
      'the guest has as many backups as are allowed',
      'The storage limits their number, and none could be removed.',
      'Remove or unprotect an old backup, or raise the limit.',
    ],
    zh: [
      '客户机的备份数量已达上限',
      '存储限制了备份数量，且没有可删除的备份。',
      '请删除旧备份或取消其保护，或调高上限。',
    ],
    repairs: [editStorage, showJobs],
    examples: [
      'There is a max backup limit of 1 enforced by the target storage or the vzdump parameters.',
      "The number of protected backups per guest is limited to 3 on storage 'nas'",
    ],
  },
  {
    id: 'backup-protected',
    match: /cannot remove protected (?:archive|volume|snapshot)/,
    en: ['the backup is protected', 'A protected backup cannot be removed.', 'Remove its protection first.'],
    zh: ['备份受保护', '无法删除受保护的备份。', '请先取消其保护。'],
    manual: 'request',
    examples: ["cannot remove protected volume 'backup/a' on 'nas'"],
  },
  {
    id: 'backup-stop-mode-with-ha',
    match: /Cannot execute a backup with stop mode on a HA/,
    en: [
      'stop mode does not work for HA guests',
      'HA would start the guest during its backup.',
      'Use snapshot mode for this guest.',
    ],
    zh: ['停止模式不适用于 HA 客户机', 'HA 会在备份期间启动该客户机。', '请对该客户机使用快照模式。'],
    repairs: [showJobs, backUpNow],
    examples: ['Cannot execute a backup with stop mode on a HA managed and enabled Service.'],
  },
  {
    id: 'backup-directory-missing',
    match: [/(?:tmp|dump)dir '(?<path>[^']+)' does not exist/, /The hook script '(?<path>[^']+)' does not exist/],
    en: [
      'a path in the backup’s settings is missing',
      'The node has no {{path}}.',
      'Create it, or correct the job or /etc/vzdump.conf.',
    ],
    zh: ['备份设置中的路径不存在', '节点上没有 {{path}}。', '请创建该路径，或更正作业或 /etc/vzdump.conf。'],
    manual: 'shell',
    examples: ["tmpdir '/scratch' does not exist", "Error: The hook script '/root/h.sh' does not exist."],
  },
  {
    id: 'backup-snapshot-left-over',
    match: /vzdump['"].{0,12}already (?:exists|used)|rbd snapshot '[^']+' error: .*File exists/,
    en: [
      'a snapshot of an earlier task is in the way',
      'An interrupted backup or snapshot has left it on the storage.',
      'Remove the left-over snapshot, which backups name “vzdump”, and retry.',
    ],
    zh: [
      '之前任务的快照造成了冲突',
      '中断的备份或快照任务将其留在了存储上。',
      '请删除残留的快照（备份留下的名为“vzdump”），然后重试。',
    ],
    repairs: [showSnapshots],
    examples: [
      "zfs error: cannot create snapshot 'tank/subvol-210-disk-0@vzdump': dataset already exists",
      "rbd snapshot 'vm-210-disk-0' error: rbd: failed to create snapshot: (17) File exists",
    ],
  },
]
