import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage, restoreBackup, retry, showJobs } from '../../repairs/index.ts'

/** Proxmox Backup Server. */
export const backupServer: readonly CauseDefinition[] = [
  {
    id: 'pbs-unreachable',
    match: [
      /(?:(?<storage>[\w.-]{1,64}): )?error fetching datastores - 500 (?:Can't connect(?!.*(?:Name or service|name resolution))|read timeout|Status read failed)/,
      /error trying to connect: (?:tcp connect|error connecting)|backup connect failed: .*(?:timed out|client error \(Connect\))/,
      /http (?:upgrade |download )?request timed out/,
    ],
    en: [
      'the Backup Server does not respond',
      'The server is off, overloaded, or not reachable on port 8007.',
      'Check the server, its address and the firewall, then retry.',
    ],
    zh: [
      '备份服务器无响应',
      '服务器已关机、过载，或无法通过 8007 端口访问。',
      '请检查服务器、其地址和防火墙，然后重试。',
    ],
    repairs: [retry, editStorage],
    examples: [
      "could not activate storage 'pbs': pbs: error fetching datastores - 500 Can't connect to 192.0.2.7:8007 (No route to host)",
      'Error: error trying to connect: tcp connect error: No route to host (os error 113)',
      'backup connect failed: command error: client error (Connect)',
      'http request timed out',
    ],
  },
  {
    id: 'pbs-connection-lost',
    match: [
      /HTTP\/2\.0 connection failed|unexpected eof while reading|bytes remaining on stream/,
      /(?:restore|extracting archive).*: .*broken pipe|error reading a body from connection|(?:restore failed|file contents): timed out/,
    ],
    rank: 'symptom',
    during: ['restore'],
    requires: /pbs-restore|proxmox-backup-client/,
    // The data ends early too.
    overrides: ['restore-data-damaged', 'connection-lost'],
    en: [
      'the connection to the Backup Server was lost',
      'The server has stopped, or the network has failed. This says nothing about the backup.',
      'Check the server and the network, then retry.',
    ],
    zh: [
      '与备份服务器的连接中断',
      '服务器已停止，或网络出现故障。这与备份本身是否完好无关。',
      '请检查服务器和网络，然后重试。',
    ],
    repairs: [retry],
    examples: [
      'HTTP/2.0 connection failed',
      'restore failed: error:0A000126:SSL routines:ssl3_read_n:unexpected eof while reading',
      'Error: error extracting archive - failed to copy file contents: bytes remaining on stream',
      'restore failed: stream closed because of a broken pipe',
      'restore failed: error reading a body from connection',
      'restore failed: timed out',
    ].map((line) => ({ type: 'qmrestore', log: `${line}\ncommand '/usr/bin/pbs-restore' failed: exit code 255` })),
  },
  {
    id: 'pbs-login-refused',
    match: [
      /error fetching datastores - 40[013]|no password input mechanism|backup connect failed: .*authentication failed/,
      /API token secret must be provided/,
    ],
    en: [
      'the Backup Server refuses the login',
      'The password or token is wrong, missing or expired.',
      'Enter the user with its realm, and the password or token secret, again.',
    ],
    zh: ['备份服务器拒绝登录', '密码或令牌错误、缺失或已过期。', '请重新填写用户（含领域）以及密码或令牌密钥。'],
    repairs: [editStorage],
    examples: [
      'pbs: error fetching datastores - 401 Unauthorized',
      'no password input mechanism available',
      'backup connect failed: command error: authentication failed - invalid credentials',
      'API token secret must be provided!',
    ],
  },
  {
    id: 'pbs-datastore-missing',
    match: [/Cannot find datastore '(?<datastore>[^']+)'/, /no such datastore '(?<datastore>[^']+)'/],
    en: [
      'the Backup Server does not show the datastore',
      '{{datastore}} does not exist, or the account has no permission for it.',
      'Check the name. A token needs its own permission in addition to its user’s.',
    ],
    zh: [
      '备份服务器未显示该数据存储',
      '{{datastore}} 不存在，或账户没有其权限。',
      '请检查名称。除所属用户的权限外，令牌还需要单独授权。',
    ],
    repairs: [editStorage],
    examples: [
      "pbs: Cannot find datastore 'main', check permissions and existence!",
      "Error: no such datastore 'main'",
    ],
  },
  {
    id: 'pbs-namespace-missing',
    match: /namespace not found|error listing snapshots - 400/,
    en: [
      'the namespace does not exist on the Backup Server',
      'A backup does not create its namespace.',
      'Create it in the datastore, or correct the storage’s settings.',
    ],
    zh: ['备份服务器上不存在该命名空间', '备份不会自动创建命名空间。', '请在数据存储中创建，或更正存储设置。'],
    repairs: [editStorage],
    examples: [
      'backup connect failed: command error: namespace not found',
      'error listing snapshots - 400 Bad Request',
    ],
  },
  {
    id: 'pbs-namespace-forbidden',
    match: /missing permissions 'Datastore\.Backup' on '\/datastore\/[\w.-]+\/|error listing snapshots - 403/,
    en: [
      'the account may not use this part of the datastore',
      'The account has its permissions in another namespace, or may not make backups.',
      'Give the storage the account’s namespace, or grant Datastore.Backup on the Backup Server.',
    ],
    zh: [
      '账户无权使用数据存储的这一部分',
      '该账户的权限位于其他命名空间，或无权创建备份。',
      '请为存储设置该账户的命名空间，或在备份服务器上授予 Datastore.Backup 权限。',
    ],
    repairs: [editStorage],
    examples: [
      "Error: missing permissions 'Datastore.Backup' on '/datastore/main/secure'",
      'error listing snapshots - 403 Forbidden',
    ],
  },
  {
    id: 'pbs-owner-differs',
    match: /backup owner check failed/,
    en: [
      'the guest’s backups belong to another account',
      'Only the owner of a backup group may add to it.',
      'If the group holds this guest’s backups, change its owner on the Backup Server. If they are another guest’s, use a namespace instead, or pruning will remove them.',
    ],
    zh: [
      '该客户机的备份属于其他账户',
      '只有备份组的所有者才能向其中添加备份。',
      '如果该组保存的是此客户机的备份，请在备份服务器上更改其所有者。如果属于其他客户机，请改用命名空间，否则它们会被清理掉。',
    ],
    manual: 'remote',
    examples: ['command error: backup owner check failed (a@pbs != root@pam)'],
  },
  {
    id: 'pbs-prune-forbidden',
    match: /missing (?:permissions ')?Datastore\.Modify\|Datastore\.Prune/,
    during: ['backup'],
    overrides: ['pbs-delete-forbidden'],
    en: [
      'the account may not remove old backups',
      'The backup was made, but pruning was refused.',
      'Keep all backups in PVE and prune on the Backup Server, or grant Datastore.Prune.',
    ],
    zh: [
      '账户无权删除旧备份',
      '备份已完成，但清理被拒绝。',
      '请在 PVE 中保留全部备份并在备份服务器上清理，或授予 Datastore.Prune 权限。',
    ],
    repairs: [showJobs],
    examples: [
      {
        type: 'vzdump',
        log: "ERROR: prune 'ct/102': proxmox-backup-client failed: Error: permission check failed - missing Datastore.Modify|Datastore.Prune on /datastore/main",
      },
    ],
  },
  {
    id: 'pbs-delete-forbidden',
    match: /missing (?:permissions ')?Datastore\.Modify\|Datastore\.Prune/,
    en: [
      'the account may not delete backups',
      'The Backup Server only allows that with Datastore.Prune.',
      'Delete or prune them on the Backup Server, or grant Datastore.Prune.',
    ],
    zh: [
      '账户无权删除备份',
      '备份服务器只允许拥有 Datastore.Prune 权限的账户这样做。',
      '请在备份服务器上删除或清理，或授予 Datastore.Prune 权限。',
    ],
    manual: 'remote',
    examples: [
      'proxmox-backup-client failed: Error: permission check failed - missing Datastore.Modify|Datastore.Prune on /datastore/main',
    ],
  },
  {
    id: 'pbs-maintenance',
    match:
      /(?:offline|read-only) maintenance mode|datastore '[^']+' is (?:not mounted|unavailable)|unable to open (?:existing )?chunk store(?!.*Permission)/,
    en: [
      'the datastore is not available',
      'The datastore is in maintenance, or its disk is not mounted.',
      'Mount it or end the maintenance on the Backup Server, then retry.',
    ],
    zh: ['数据存储不可用', '数据存储处于维护模式，或其磁盘未挂载。', '请在备份服务器上挂载或结束维护，然后重试。'],
    repairs: [retry],
    examples: [
      "Error: datastore 'main' is unavailable: offline maintenance mode",
      'unable to open chunk store \'main\' at "/a/.chunks" - No such file or directory (os error 2)',
    ],
  },
  {
    id: 'pbs-group-busy',
    match: [
      /unable to acquire (?:shared )?lock on (?:backup group|snapshot)|another backup is already running|unable to acquire (?:backup group|snapshot) lock/,
      /unable to acquire (?:manifest|shared snapshot) lock|while reading snapshot 'BackupDir|Start GC failed - \(already/,
    ],
    en: [
      'another task is using these backups',
      'A backup, sync or verification holds their lock on the Backup Server.',
      'Retry when that task is done.',
    ],
    zh: ['另一个任务正在使用这些备份', '备份服务器上的备份、同步或校验任务持有其锁。', '请在该任务完成后重试。'],
    repairs: [retry],
    examples: [
      'unable to acquire lock on backup group directory "/a/vm/210" - another backup is already running',
      'unable to acquire backup group lock "/run/a/vm-210" while creating locked backup group "/a/vm/210"',
      'unable to acquire manifest lock "/run/a.index.json.lck" - Interrupted system call (os error 4)',
      'Start GC failed - (already running/locked)',
      'unable to acquire shared snapshot lock "/run/a/ct-103"',
      'Error: while reading snapshot \'BackupDir { store: "main" }\'',
    ],
  },
  {
    id: 'pbs-time-older',
    match: /backup timestamp is older than last backup/,
    en: [
      'the last backup is dated later than this one',
      'A clock is or was wrong, or two guests share this backup group.',
      'Correct the clocks and retry after the last backup’s time. Give each cluster its own namespace.',
    ],
    zh: [
      '上一个备份的时间晚于本次备份',
      '时钟有误或曾经有误，或两个客户机共用此备份组。',
      '请校正时钟，并在上次备份的时间之后重试。请为每个集群使用独立的命名空间。',
    ],
    manual: 'remote',
    examples: ['Error: backup timestamp is older than last backup.'],
  },
  {
    id: 'pbs-chunk-damaged',
    match:
      /reading file .*\.chunks.* failed|unable to (?:load|read) chunk|blob too small|chunk with wrong (?:digest|length)|blob has wrong CRC|chunks could not be verified|wrong chunk size/,
    blames: 'backup',
    en: [
      'data of the backup is missing or damaged',
      'The Backup Server cannot read one of its chunks.',
      'Verify the datastore and check its disks. Use another backup, and make a new one after the verification.',
    ],
    zh: [
      '备份数据缺失或损坏',
      '备份服务器无法读取其中某个数据块。',
      '请校验数据存储并检查其磁盘。改用其他备份，并在校验后重新备份。',
    ],
    repairs: [restoreBackup],
    examples: [
      'restore failed: blob too small (0 bytes).',
      'restore failed: reading file "/a/.chunks/1a2b/1a2b3c" failed: No such file or directory (os error 2)',
      "store 'main', unable to load chunk '1a2b3c' - No such file or directory (os error 2)",
      'detected chunk with wrong digest.',
      'Data blob has wrong CRC checksum.',
      'chunks could not be verified',
      'wrong chunk size 4194304 != 1024',
    ],
  },
  {
    id: 'backup-key-wrong',
    match: [
      /(?:missing|wrong) key(?: - |$)|no encryption key file found|failed to open encryption key/,
      /missing CryptConfig|master public key configured but no key/,
    ],
    blames: 'key',
    en: [
      'the backup’s encryption key is missing or wrong',
      'The storage does not have the key that is needed.',
      'Add the original key to the storage. Without it, encrypted backups cannot be read. Keep a copy of the current key before you replace it.',
    ],
    zh: [
      '备份的加密密钥缺失或错误',
      '存储中没有所需的密钥。',
      '请将原始密钥添加到存储。没有该密钥就无法读取加密的备份。替换当前密钥之前，请先保留其副本。',
    ],
    manual: 'secret',
    examples: [
      'restore failed: missing key - manifest was created with key 1a:2b',
      "encryption configured ('1a:2b') but no encryption key file found!",
      'failed to open encryption key: /etc/pve/priv/storage/pbs.enc: Is a directory',
      'unable to decrypt blob - missing CryptConfig',
      'master public key configured but no key file found!',
    ],
  },
  {
    id: 'pbs-atime-unsupported',
    match: /access time safety check failed/,
    en: [
      'the datastore does not record access times',
      'Garbage collection relies on them.',
      'Correct the share’s options and permissions. Disabling the check can destroy backups.',
    ],
    zh: ['数据存储不记录访问时间', '垃圾回收依赖访问时间。', '请更正共享的选项和权限。禁用该检查可能毁坏备份。'],
    manual: 'remote',
    examples: ['TASK ERROR: access time safety check failed'],
  },
  {
    id: 'pbs-datastore-unwritable',
    match: [
      /(?:atime|chunk|fs info|backup group).*EPERM: |(?:atime|chunk|fs info|backup group).*EACCES: /,
      /backup connect failed: command error: (?:Permission denied|Operation not permitted|EACCES|EPERM)|(?:mkstemp|fchmod|fchown) .*failed: (?:EACCES|EPERM)/,
      /chunk store.*Permission denied|permissions or owner not correct/,
    ],
    en: [
      'the Backup Server may not write to its datastore',
      'The files must belong to its user “backup” (ID 34).',
      'Correct the owner of the datastore’s directory, or the user mapping of its share.',
    ],
    zh: [
      '备份服务器无权写入其数据存储',
      '文件必须属于其用户“backup”（ID 34）。',
      '请更正数据存储目录的所有者，或其所在共享的用户映射。',
    ],
    manual: 'remote',
    examples: [
      'update atime failed for chunk/file "/a/.chunks/b" - EPERM: Operation not permitted',
      'backup connect failed: command error: Permission denied (os error 13)',
      'update atime failed for chunk/file "/a/.chunks/b" - EACCES: Permission denied',
      'mkstemp "/a/vm/210/owner.tmp_XXXXXX" failed: EACCES: Permission denied',
      'unable to open chunk store \'main\' at "/a/.chunks" - Permission denied (os error 13)',
      'unable to open existing chunk store path "/a" - permissions or owner not correct',
    ],
  },
  {
    id: 'live-restore-unsupported',
    match: /live-restore is only compatible|live restore from backup provider|Only PBS storages supported/,
    en: [
      'this kind of restore needs a Backup Server',
      'Other backups can only be restored whole.',
      'Make an ordinary restore to a free VMID.',
    ],
    zh: ['此类还原需要 Backup Server', '其他备份只能整体还原。', '请普通还原到空闲的 VMID。'],
    repairs: [restoreBackup],
    examples: [
      'live-restore is only compatible with backup images from a Proxmox Backup Server',
      'live restore from backup provider is not implemented',
      'Only PBS storages supported for file-restore.',
    ],
  },
  {
    id: 'pbs-attribute-too-large',
    match: /try --skip-e2big-xattr/,
    en: [
      'a file’s extended attributes are too large to back up',
      'The kernel cannot return them.',
      'Exclude the file that the line names, or shorten its attributes.',
    ],
    zh: ['文件的扩展属性过大，无法备份', '内核无法返回这些属性。', '请排除该行所指的文件，或缩减其属性。'],
    manual: 'shell',
    examples: ['E2BIG: Argument list too long (try --skip-e2big-xattr)'],
  },
  {
    id: 'pbs-datastore-not-empty',
    match: /datastore path (?:is )?not empty|unable to create chunk store .*(?:EEXIST|File exists)/,
    en: [
      'the directory for the datastore is not empty',
      'The directory may hold earlier backups.',
      'Reuse the existing datastore, or choose an empty directory. Deleting .chunks destroys all backups there.',
    ],
    zh: [
      '数据存储的目录不为空',
      '其中可能存有以前的备份。',
      '请复用现有数据存储，或选择空目录。删除 .chunks 会毁坏其中的全部备份。',
    ],
    manual: 'remote',
    examples: [
      'datastore path not empty',
      'unable to create chunk store \'main\' at "/a/.chunks" - EEXIST: File exists',
    ],
  },
  {
    id: 'pbs-base-missing',
    match: /no previous backup found, cannot do incremental/,
    manual: 'request',
    en: [
      'the incremental backup has no base',
      'The VM tracks changes since a backup that the Backup Server cannot use.',
      'Retry. If that fails too, shut the VM down and start it, so that the next backup reads everything.',
    ],
    zh: [
      '增量备份缺少基准',
      '虚拟机记录的是某个备份之后的变更，但 Backup Server 无法使用该备份。',
      '请重试。如果仍然失败，请关闭并启动虚拟机，使下次备份读取全部数据。',
    ],
    examples: ['backup register image failed: command error: no previous backup found, cannot do incremental backup'],
  },
]
