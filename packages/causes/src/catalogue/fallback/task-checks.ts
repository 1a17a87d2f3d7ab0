import type { CauseDefinition } from '../../define-cause.ts'
import {
  checkContainerDisks,
  editHardware,
  editNetwork,
  openGuest,
  showGuestTasks,
  showJournal,
  showRepositories,
  startWithout,
} from '../../repairs/index.ts'
import { withKeyOf } from '../../settings.ts'

/** Next checks for tasks of which only the failed step is known. */
export const taskChecks: readonly CauseDefinition[] = [
  {
    id: 'disk-copy-failed',
    match: [
      /mirroring error|block job \(mirror\) error|copy failed: command/,
      /command '\S*qemu-img (?:dd|convert) .*failed: exit code/,
      /(?:mirroring|'mirror') has been cancelled|Failed to completed? storage migration|qemu-img: error while (?:reading|writing)|block job \(\S+\) timed out/,
    ],
    rank: 'inconclusive',
    en: [
      'copying a disk has failed',
      'The source could not be read, or the target could not be written.',
      'Check the target’s free space and the node’s log, and retry while the guest is off.',
    ],
    zh: ['复制磁盘失败', '无法读取源，或无法写入目标。', '请检查目标的空闲空间和节点日志，并在客户机关机时重试。'],
    repairs: [showJournal],
    examples: [
      "storage migration failed: block job (mirror) error: drive-scsi0: 'mirror' has been cancelled",
      'mirroring error: drive-scsi0: mirroring has been cancelled',
      "drive-scsi0: 'mirror' has been cancelled",
      "copy failed: command '/usr/bin/qemu-img convert /a.raw /b.raw' failed: exit code 1",
      "Failed to complete storage migration: block job ('mirror') timed out",
      'qemu-img: error while writing at byte 4096: Invalid argument',
    ],
  },
  {
    id: 'mount-failed',
    match: /mount error: |command 'mount .*failed: exit code/,
    rank: 'inconclusive',
    en: [
      'a file system could not be mounted',
      'The kernel’s log has the reason.',
      'Read the node’s log. For a share, check credentials and version; for a container’s disk, check its file system.',
    ],
    zh: [
      '无法挂载文件系统',
      '原因记录在内核日志中。',
      '请查看节点日志。对于共享，请检查凭据和版本；对于容器磁盘，请检查其文件系统。',
    ],
    repairs: [checkContainerDisks, showJournal],
    examples: [
      'mount error: Refer to the mount.cifs(8) manual page',
      "command 'mount /dev/loop0 /mnt/vzsnap0' failed: exit code 32",
    ],
  },
  {
    id: 'file-missing',
    match: [
      /\bstat (?:for )?'(?<path>\/[^']+)'/,
      /directory '(?<path>\/[^']+)' does not exist/,
      /Could not open '(?<path>\/[^']+)': No such file/,
      /(?<![^ ])(?<path>\S+): non-existent or non-regular file/,
      /Could not open '(?<path>[^'/][^']*)': No such file/,
      /unable to open file '(?<path>[^']+)' - No such file/,
      /(?:file|path) '?(?<path>\/[^' ]+)'? does not exist/,
    ],
    rank: 'inconclusive',
    refine: withKeyOf('path'),
    en: [
      'a file or directory cannot be found',
      'The node cannot open {{path}}.',
      'Check the path, and that its disk or share is mounted.',
    ],
    zh: ['找不到文件或目录', '节点无法打开 {{path}}。', '请检查路径，并确认其所在磁盘或共享已挂载。'],
    repairs: [startWithout, editHardware],
    examples: [
      "failed to stat '/srv/a.raw'",
      "directory '/srv/photos' does not exist",
      "qemu-img: Could not open '/srv/a.img': No such file or directory",
      '/srv/a.img: non-existent or non-regular file',
      "qemu-img: Could not open 'a.img': No such file or directory",
      "unable to open file '/srv/a.tmp.7' - No such file or directory",
      'Path /srv/a.img does not exist',
    ],
  },
  {
    id: 'apt-update-failed',
    match: /apt-get update' failed/,
    rank: 'inconclusive',
    en: [
      'a repository could not be read',
      'Often the enterprise repository is enabled without a subscription, or DNS does not work.',
      'Read the lines that begin with “Err:” or “E:” in the task’s log.',
    ],
    zh: [
      '无法读取某个软件源',
      '常见原因是未订阅却启用了企业软件源，或 DNS 无法工作。',
      '请查看任务日志中以“Err:”或“E:”开头的行。',
    ],
    repairs: [showRepositories],
    examples: ["command 'apt-get update' failed: exit code 100"],
  },
  {
    id: 'ha-request-failed',
    match: /command 'ha-manager .*' failed/,
    rank: 'inconclusive',
    en: [
      'HA has refused the request',
      'Often the guest is in HA’s error state.',
      'Check the guest’s HA state, and the line before this one in the task’s log.',
    ],
    zh: ['HA 拒绝了请求', '通常是客户机处于 HA 错误状态。', '请检查客户机的 HA 状态，以及任务日志中此行的上一行。'],
    repairs: [openGuest],
    examples: ["command 'ha-manager set vm:210 --state started' failed: exit code 255"],
  },
  {
    id: 'network-reload-failed',
    match: /command 'ifreload -a' failed/,
    rank: 'inconclusive',
    en: [
      'the network settings could not be fully applied',
      'An interface is missing, or its settings are not valid.',
      'Read the lines with “error” in the task’s log, and compare the ports’ names with the node’s cards.',
    ],
    zh: [
      '网络设置未能全部应用',
      '某个接口不存在，或其设置无效。',
      '请查看任务日志中含有“error”的行，并对照节点网卡检查端口名称。',
    ],
    repairs: [editNetwork],
    examples: ["command 'ifreload -a' failed: exit code 1"],
  },
  {
    id: 'console-failed',
    match: [
      /Failed to run vncproxy/,
      /Timeout while waiting for port|failed waiting for client: timed out|LC_PVE_TICKET not set/,
    ],
    rank: 'inconclusive',
    en: [
      'the console could not be connected',
      'The guest is off, the browser’s WebSocket did not arrive, or SSH between the nodes fails.',
      'Check that the guest is running, then open the console directly on its node, without a proxy.',
    ],
    zh: [
      '无法连接控制台',
      '客户机已关机、浏览器的 WebSocket 未到达，或节点之间的 SSH 失败。',
      '请确认客户机正在运行，然后不经代理直接在其节点上打开控制台。',
    ],
    repairs: [openGuest],
    examples: [
      'TASK ERROR: Failed to run vncproxy.',
      "Timeout while waiting for port '5900' to get ready!",
      'failed waiting for client: timed out',
      'LC_PVE_TICKET not set, VNC proxy without password is forbidden',
    ],
  },
  {
    id: 'service-failed',
    match: /Job for (?<unit>\S+) failed/,
    rank: 'inconclusive',
    en: ['a service does not start', 'The reason is in the log of {{unit}}.', 'Read that service’s log.'],
    zh: ['某个服务无法启动', '原因记录在 {{unit}} 的日志中。', '请查看该服务的日志。'],
    commands: ['journalctl -b -u {{unit}}'],
    repairs: [showJournal],
    examples: ['Job for chrony.service failed because the control process exited with error code.'],
  },
  {
    id: 'task-cut-off',
    match: /(?:^|: )unexpected status$|^unable to (?:get last line|read tail)/,
    rank: 'inconclusive',
    en: [
      'the task has ended without a result',
      'The node was reset, the process was killed, or the root disk was full.',
      'Read the node’s log for that time, and check whether the guest is still locked.',
    ],
    zh: [
      '任务结束但没有结果',
      '节点被重置、进程被终止，或根磁盘已满。',
      '请查看节点当时的日志，并检查客户机是否仍被锁定。',
    ],
    repairs: [showJournal],
    examples: ['unexpected status', 'unable to get last line from task log - …'],
  },
  {
    id: 'task-summary-only',
    match:
      /^job errors|^migration (?:aborted|problems)|Some guests failed to migrate|^Backup job failed|may join a cluster failed/,
    rank: 'inconclusive',
    unless:
      /^(?!(?:job errors|migration (?:aborted|problems)|Some guests failed to migrate.*|Backup job failed|Check if node may join a cluster failed!)$)/,
    en: [
      'a part of the task has failed',
      'The task’s last line does not say which, or why.',
      'Read the first error in the task’s whole log.',
    ],
    zh: ['任务的某个部分失败', '任务的最后一行未说明是哪个部分及其原因。', '请查看完整任务日志中的第一个错误。'],
    repairs: [showGuestTasks],
    examples: [
      'TASK ERROR: job errors',
      'migration aborted',
      'Some guests failed to migrate',
      'Backup job failed',
      'Check if node may join a cluster failed!',
    ],
  },
  {
    id: 'storage-plugin-failed',
    match: [
      /PVE\/Storage\/Custom\/\w+\.pm|API Return-Code: \d+\. Message|Error loading storage plugin/,
      /(?:Free|True)NAS::.*(?:error|fail)|TrueNAS \[ERROR\]|LunCmd\/FreeNAS\.pm|not implemented in storage plugin/,
    ],
    rank: 'inconclusive',
    en: [
      'a third-party storage plugin has reported an error',
      'The reason lies in the plugin or in the system behind it.',
      'Read that system’s log, and check that the plugin’s version fits PVE’s.',
    ],
    zh: [
      '第三方存储插件报告了错误',
      '原因在于该插件或其背后的存储系统。',
      '请查看该系统的日志，并检查插件版本是否与 PVE 匹配。',
    ],
    manual: 'remote',
    examples: [
      'no reply at /usr/share/perl5/PVE/Storage/Custom/ExamplePlugin.pm line 20.',
      'API Return-Code: 500. Message: Could not create resource definition vm-210-disk-0',
      'Error loading storage plugin "PVE::Storage::Custom::ExamplePlugin": …',
      'FreeNAS::API::freenas_api_call : error',
      'TrueNAS [ERROR] …',
      'Unable to connect to the FreeNAS API service at /usr/share/perl5/PVE/Storage/LunCmd/FreeNAS.pm line 380.',
      "not implemented in storage plugin 'PVE::Storage::LVMPlugin'",
    ],
  },
]
