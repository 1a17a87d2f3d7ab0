import type { CauseDefinition } from '../../define-cause.ts'
import {
  editNetwork,
  restoreBackup,
  retry,
  showDisks,
  showJournal,
  showNodeLoad,
  updateNodes,
} from '../../repairs/index.ts'

/** Errors that any operation can meet. An earlier one may cause the later ones. */
export const general: readonly CauseDefinition[] = [
  {
    id: 'dns-failed',
    match: [
      /Temporary failure (?:in name resolution|resolving)|Name or service not known|Could not resolve |unable to resolve host address/,
      /unable to resolve (?:address for server|portal address)|No address associated with hostname|failed to lookup address information/,
    ],
    rank: 'symptom',
    inWarnings: true,
    en: [
      'a name cannot be resolved',
      'The node’s DNS server does not respond, or does not know the name.',
      'Check the name, and the node’s DNS server and gateway.',
    ],
    zh: ['无法解析名称', '节点的 DNS 服务器无响应，或不知道该名称。', '请检查名称，以及节点的 DNS 服务器和网关。'],
    repairs: [editNetwork],
    examples: ["Temporary failure resolving 'example.org'"],
  },
  {
    id: 'filesystem-read-only',
    match: /Read-only file system/,
    rank: 'symptom',
    en: [
      'the file system is read-only',
      'The file system is mounted or exported that way, or the kernel has protected it after errors.',
      'Look for disk errors in the node’s log, and check the mount or export options.',
    ],
    zh: [
      '文件系统为只读',
      '文件系统以只读方式挂载或导出，或内核在出错后对其进行了保护。',
      '请在节点日志中查找磁盘错误，并检查挂载或导出选项。',
    ],
    repairs: [showJournal, showDisks],
    examples: ["unable to create output file '/var/log/pve/tasks/a' - Read-only file system"],
  },
  {
    id: 'memory-exhausted',
    match: /Cannot allocate memory|not enough memory/,
    rank: 'symptom',
    en: [
      'the task could not get memory',
      'The node has too little free memory.',
      'Shut down guests or limit the ZFS cache (ARC), then retry.',
    ],
    zh: ['任务无法获得内存', '节点的空闲内存不足。', '请关闭部分客户机或限制 ZFS 缓存（ARC），然后重试。'],
    repairs: [showNodeLoad, retry],
    examples: ['fork failed: Cannot allocate memory'],
  },
  {
    id: 'too-many-files',
    match: /Too many open files/,
    rank: 'symptom',
    en: [
      'a limit on open files is reached',
      'With many containers, this is usually the limit for inotify.',
      'Raise fs.inotify.max_user_instances, or the process’s limit for open files.',
    ],
    zh: [
      '已达到打开文件数上限',
      '容器较多时，通常是 inotify 的上限。',
      '请调高 fs.inotify.max_user_instances，或该进程的打开文件数上限。',
    ],
    manual: 'shell',
    examples: ['Failed to create inotify object: Too many open files'],
  },
  {
    id: 'installation-broken',
    match:
      /error while loading shared libraries|symbol lookup error|Can't locate \S+\.pm in @INC|Undefined subroutine &PVE/,
    rank: 'symptom',
    en: [
      'the node’s packages do not fit together',
      'An update is incomplete, or a file of a package is missing.',
      'Check the repositories and finish a full upgrade.',
    ],
    zh: ['节点上的软件包互不匹配', '更新未完成，或某个软件包的文件缺失。', '请检查软件源并完成一次完整升级。'],
    repairs: [updateNodes],
    examples: ['kvm: error while loading shared libraries: liba.so.1'],
  },
  {
    id: 'host-unreachable',
    match: [
      /^(?!.*(?:socket|lxc|QEMU|qmp|notif)).*Connection (?:refused|timed out)/i,
      /No route to host|Network is unreachable|Host is down|error trying to connect|download failed: exit code 4/i,
    ],
    rank: 'symptom',
    en: [
      'another host cannot be reached',
      'The host is off, its service is not running, or the network blocks the connection.',
      'Check the host, its address, the gateway and the firewall.',
    ],
    zh: ['无法访问另一台主机', '主机已关机、其服务未运行，或网络阻断了连接。', '请检查该主机、其地址、网关和防火墙。'],
    repairs: [retry],
    examples: ['595 No route to host'],
  },
  {
    id: 'connection-lost',
    match:
      /^(?!.*(?:socket|lxc|qmp)).*connection reset|HTTP\/2\.0 connection failed|client_loop: send disconnect|pipelined request failed: .*(?:timed out|broken pipe|connection)/i,
    rank: 'symptom',
    en: [
      'the connection was lost during the transfer',
      'The other side has closed it, or the network has failed.',
      'Read the other side’s log for that time, check the network and its MTU, and retry.',
    ],
    zh: [
      '传输过程中连接中断',
      '对端关闭了连接，或网络出现故障。',
      '请查看对端当时的日志，检查网络及其 MTU，然后重试。',
    ],
    repairs: [retry],
    examples: ['HTTP/2.0 connection failed'],
  },
  {
    id: 'task-interrupted',
    match: [/received interrupt|interrupted by signal/, /interrupted by unexpected signal/],
    rank: 'symptom',
    en: [
      'the task was stopped',
      'A user, another task or a shutdown of the node has ended it.',
      'Retry if it is still needed.',
    ],
    zh: ['任务已被停止', '用户、其他任务或节点关机终止了该任务。', '如果仍有需要，请重试。'],
    repairs: [retry],
    examples: ['TASK ERROR: interrupted by signal'],
  },
  {
    id: 'file-access-denied',
    match: /Permission denied|Operation not permitted/i,
    rank: 'symptom',
    unless: /lxc[-_]start|startup for container/,
    en: [
      'access to a file was denied',
      'The file’s owner, mode or attributes, or its server, do not allow the operation.',
      'Check the permissions of the path and the directories above it. Unprivileged containers act as user 100000.',
    ],
    zh: [
      '访问文件被拒绝',
      '文件的所有者、权限、属性或其服务器不允许此操作。',
      '请检查该路径及其上级目录的权限。非特权容器以用户 100000 的身份访问。',
    ],
    manual: 'shell',
    examples: ['tar: /var/lib/lxc/210/rootfs: Cannot open: Permission denied'],
  },
  {
    id: 'disk-not-created',
    match: /command '[^']*\bmkfs\b.*failed|unable to create image|lvcreate .*error|zfs error: cannot create/,
    rank: 'symptom',
    en: [
      'the storage could not create the volume',
      'Creating or formatting it has failed.',
      'Read the storage’s message in the line, check its state and free space, or use another storage.',
    ],
    zh: [
      '存储无法创建该卷',
      '创建或格式化失败。',
      '请查看该行中存储给出的消息，检查其状态和空闲空间，或使用其他存储。',
    ],
    repairs: [showDisks],
    examples: ["command 'mkfs.ext4 -O mmp a.raw' failed: exit code 1"],
  },
  {
    id: 'restore-data-damaged',
    match:
      /checksum|corrupt|truncated|unexpected (?:eof|end of)|unknown header|wrong (?:vma|magic|signature|digest)|vma\b.*header|(?:wrong|unexpected) (?:chunk )?size|(?:wrong|unexpected) (?:chunk )?length/i,
    rank: 'symptom',
    blames: 'backup',
    during: ['restore'],
    overrides: ['volume-in-use', 'download-checksum-wrong'],
    en: [
      'the backup is damaged',
      'The data that was read is not what was written.',
      'Use another backup or another copy of this one, and check the backup storage’s disks and the node’s memory.',
    ],
    zh: [
      '备份已损坏',
      '读取到的数据与写入时不一致。',
      '请使用其他备份或此备份的其他副本，并检查备份存储的磁盘和节点内存。',
    ],
    repairs: [restoreBackup],
    examples: [
      {
        type: 'qmrestore',
        log: "a.vma.zst : Restored data doesn't match checksum\nzfs error: cannot destroy 'tank/vm-210-disk-0': dataset is busy",
      },
      'vma: restore failed - wrong vma extent header chechsum',
    ],
  },
  {
    id: 'archive-damaged',
    match: [
      /Decoding error \(|premature end|Unexpected EOF in archive|: unexpected end of (?:file|input)$|: unsupported format$|compressed data(?: is corrupt|--)|: not in \w+ format|File format not recognized|lzop: .*Checksum error/i,
      /short vma|missing cluster|does not look like a tar|Skipping to next header/,
    ],
    rank: 'symptom',
    blames: 'backup',
    overrides: ['volume-in-use', 'container-os-unknown'],
    en: [
      'the archive is damaged or incomplete',
      'The file cannot be unpacked.',
      'Download or copy it again, or use another one.',
    ],
    zh: ['归档已损坏或不完整', '无法解压该文件。', '请重新下载或复制，或使用其他归档。'],
    repairs: [restoreBackup],
    examples: ['tar: Unexpected EOF in archive'],
  },
  {
    id: 'port-taken',
    match: /Address already in use|unable to find free port|Failed to find an available port/,
    rank: 'symptom',
    en: [
      'a network port is taken',
      'Another process uses it.',
      'Find that process with ss -tlnp, or choose another port.',
    ],
    zh: ['网络端口已被占用', '其他进程正在使用。', '请用 ss -tlnp 查找该进程，或改用其他端口。'],
    manual: 'shell',
    examples: ['Address already in use'],
  },
  {
    id: 'mount-disconnected',
    match: /Transport endpoint is not connected/,
    rank: 'symptom',
    en: [
      'a mount has lost its connection',
      'The FUSE program or server behind it has stopped.',
      'Check that service, then mount the path again.',
    ],
    zh: ['挂载已断开连接', '其背后的 FUSE 程序或服务器已停止。', '请检查该服务，然后重新挂载。'],
    manual: 'shell',
    examples: ['Transport endpoint is not connected'],
  },
  {
    id: 'mount-timed-out',
    match:
      /command '(?:\S*\/)?(?:u?mount|showmount|smbclient|rpcinfo|iscsiadm) .*failed: got timeout|mount error\(11[1235]\)/,
    rank: 'symptom',
    en: [
      'the storage’s server does not respond',
      'The connection was not made in time.',
      'Check the server, its address and the firewall.',
    ],
    zh: ['存储服务器无响应', '未能及时建立连接。', '请检查服务器、地址和防火墙。'],
    manual: 'remote',
    examples: ["command '/bin/mount -t nfs nas:/a /mnt/pve/nas' failed: got timeout"],
  },
  {
    id: 'command-not-found',
    match: [
      /open3: exec of (?<program>\S+) .*No such file/,
      /(?<![^ ])(?<program>\S+): command not found/,
      /Can't exec "(?<program>[^"]+)": No such file/,
      /\bsh: \d+: (?<program>\S+): not found/,
    ],
    rank: 'symptom',
    overrides: ['tpm-failed', 'disk-not-created'],
    en: [
      'a program is not installed',
      '{{program}} was not found.',
      'Install the package with the program that the line names, or correct PATH.',
    ],
    zh: ['某个程序未安装', '未找到 {{program}}。', '请安装包含该行所指程序的软件包，或更正 PATH。'],
    manual: 'shell',
    examples: [
      "command 'swtpm_setup --tpm2' failed: open3: exec of swtpm_setup --tpm2 failed: No such file or directory",
    ],
  },
  {
    id: 'command-timed-out',
    match: /command '(?<program>[^' ]+).*' failed: got timeout/,
    rank: 'inconclusive',
    en: [
      'a command did not finish in time',
      '{{program}} has timed out, although it may have taken effect.',
      'Check the node’s load and storages, and the result, before you retry.',
    ],
    zh: ['命令未能及时完成', '{{program}} 已超时，但可能已经生效。', '重试前请检查节点负载、存储以及执行结果。'],
    repairs: [showNodeLoad],
    examples: ["command 'sync -f /srv' failed: got timeout"],
  },
]
