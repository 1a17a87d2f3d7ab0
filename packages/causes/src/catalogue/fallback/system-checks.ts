import type { CauseDefinition } from '../../define-cause.ts'
import {
  editHardware,
  editStorage,
  freeRootSpace,
  retry,
  showDisks,
  showJournal,
  updateNodes,
} from '../../repairs/index.ts'

/** Next checks for errors of which only the failing part of the system is known. */
export const systemChecks: readonly CauseDefinition[] = [
  {
    id: 'lvm-failed',
    match: [
      /can't (?:activate|deactivate|refresh) LV|activating LV '[^']+' failed|device-mapper: \w+ ioctl on .*failed|lvremove .*error|command '\/sbin\/(?:lv|vg|pv)\w+ .*failed/,
      /Aborting\. Failed to (?:wipe|activate|locally activate)|device not cleared/,
    ],
    rank: 'inconclusive',
    en: [
      'LVM has reported an error',
      'A volume or its pool is not in a usable state.',
      'Check the state and usage of the volumes, and look for device-mapper in the node’s log.',
    ],
    zh: [
      'LVM 报告了错误',
      '某个卷或其所在的池不可用。',
      '请检查各卷的状态和使用率，并在节点日志中查找 device-mapper。',
    ],
    commands: ['lvs -a'],
    repairs: [showDisks, showJournal],
    examples: [
      "can't activate LV '/dev/pve/a': device-mapper: reload ioctl on (253:7) failed: No data available",
      "activating LV 'pve/data' failed",
      "lvremove 'pve/del-lab' error",
      "command '/sbin/vgscan --ignorelockingfailure --mknodes' failed: exit code 5",
      'Aborting. Failed to wipe snapshot exception store.',
      '/dev/pve/vm-210-disk-0: not found: device not cleared',
    ],
  },
  {
    id: 'rbd-failed',
    match: /can't map rbd volume|rbd: sysfs write failed|rbd error: /,
    rank: 'inconclusive',
    en: [
      'Ceph has reported an error',
      'The cluster is not healthy, or the kernel cannot map the image.',
      'Check Ceph’s status, and look for rbd or libceph in the node’s log.',
    ],
    zh: [
      'Ceph 报告了错误',
      '集群状态异常，或内核无法映射该镜像。',
      '请检查 Ceph 的状态，并在节点日志中查找 rbd 或 libceph。',
    ],
    commands: ['ceph -s'],
    repairs: [showJournal],
    examples: ["can't map rbd volume vm-210-disk-0: rbd: sysfs write failed", 'rbd error: got timeout'],
  },
  {
    id: 'udev-stuck',
    match: /udevadm settle.*failed|Timed out (?:for waiting the|while waiting for) udev queue/,
    rank: 'inconclusive',
    en: [
      'udev has not finished setting up devices',
      'Usually a disk or an iSCSI session does not respond.',
      'Look for udev and disk errors in the node’s log.',
    ],
    zh: ['udev 未能完成设备配置', '通常是某个磁盘或 iSCSI 会话无响应。', '请在节点日志中查找 udev 和磁盘错误。'],
    repairs: [showJournal],
    examples: ["command 'udevadm settle' failed: exit code 1", 'Timed out while waiting for udev queue to empty.'],
  },
  {
    id: 'worker-not-started',
    match: /got no worker upid/,
    rank: 'inconclusive',
    en: [
      'PVE could not start the task',
      'This happens with many requests at once, or if the root disk is full.',
      'Retry with fewer tasks at a time, and check the root disk.',
    ],
    zh: [
      'PVE 无法启动该任务',
      '同时请求过多或根磁盘已满时会出现此问题。',
      '请减少同时运行的任务后重试，并检查根磁盘。',
    ],
    repairs: [retry, freeRootSpace],
    examples: ['500 got no worker upid - start worker failed'],
  },
  {
    id: 'dpkg-failed',
    match: /dpkg: error processing|dpkg returned an error code/,
    rank: 'inconclusive',
    en: [
      'a package could not be installed',
      'The reason precedes the first of dpkg’s errors.',
      'Configure the pending packages to see it again. Check the free space of / and /boot, and for PVE’s own packages that pve-cluster runs.',
    ],
    zh: [
      '某个软件包无法安装',
      '原因位于 dpkg 的第一个错误之前。',
      '请配置未完成的软件包以再次查看原因，并检查 / 和 /boot 的空闲空间；如果是 PVE 自身的软件包，还需确认 pve-cluster 在运行。',
    ],
    commands: ['dpkg --configure -a'],
    manual: 'shell',
    examples: [
      'E: Sub-process /usr/bin/dpkg returned an error code (1)',
      'dpkg: error processing package pve-manager (--configure):',
    ],
  },
  {
    id: 'config-line-invalid',
    match: /unable to parse (?:value of '|config: )/,
    rank: 'inconclusive',
    en: [
      'PVE ignores a line of a configuration',
      'The line is not valid, or comes from a newer version.',
      'Check the setting that the message names.',
    ],
    zh: ['PVE 忽略了配置中的某一行', '该行无效，或来自更新的版本。', '请检查消息中指出的设置。'],
    repairs: [editHardware],
    examples: ["vm 210 - unable to parse value of 'net0' - format error"],
  },
  {
    id: 'pve-internal-error',
    match:
      /Insecure dependency in \w+ while running|Can't use an undefined value as|Can't (?:call|locate object) method "/,
    rank: 'inconclusive',
    en: [
      'PVE has met an internal error',
      'This is a fault in PVE or a plugin, or an update is incomplete.',
      'Update the node and its storage plugins, and retry.',
    ],
    zh: ['PVE 遇到内部错误', '这是 PVE 或插件的缺陷，或更新未完成。', '请更新节点及其存储插件，然后重试。'],
    repairs: [updateNodes],
    examples: [
      'Insecure dependency in exec while running with -T switch',
      "Can't use an undefined value as an ARRAY reference at /usr/share/perl5/PVE/Storage.pm line 20.",
      'Can\'t call method "path" on an undefined value at /usr/share/perl5/PVE/Storage.pm line 20.',
    ],
  },
  {
    id: 'zfs-failed',
    match: /zfs error: |cannot receive(?: [a-z ]+ stream)?: |command '(?:\S*\/)?z(?:fs|pool) .*failed: exit code/,
    rank: 'inconclusive',
    en: [
      'ZFS has reported an error',
      'The first of its messages has the reason.',
      'Check zpool status, and the dataset that the message names.',
    ],
    zh: ['ZFS 报告了错误', '原因见第一条消息。', '请检查 zpool status 以及消息所指的数据集。'],
    repairs: [showDisks],
    examples: [
      "zfs error: cannot set property for 'tank/a': invalid value",
      'cannot receive incremental stream: checksum mismatch or incomplete stream',
      "command 'zfs send -Rpv -- tank/a@b' failed: exit code 1",
    ],
  },
  {
    id: 'ceph-osd-not-created',
    match: /command 'ceph-volume .*failed/,
    rank: 'inconclusive',
    en: [
      'Ceph could not set up the disk',
      'Often the bootstrap key is outdated, or the disk holds old data.',
      'Read /var/log/ceph/ceph-volume.log.',
    ],
    zh: [
      'Ceph 无法配置该磁盘',
      '常见原因是 bootstrap 密钥过期，或磁盘上有旧数据。',
      '请查看 /var/log/ceph/ceph-volume.log。',
    ],
    manual: 'shell',
    examples: ["command 'ceph-volume lvm create --data /dev/sdb' failed: exit code 1"],
  },
  {
    id: 'acme-request-failed',
    match: /\b(?:POST|GET) to https?:\/\/|urn:ietf:params:acme:error:/,
    rank: 'inconclusive',
    en: [
      'a request to the certificate authority has failed',
      'The authority is unreachable, or has refused it.',
      'Read its reply in the log, and open its directory address from the node with curl.',
    ],
    zh: [
      '向证书颁发机构的请求失败',
      '机构无法访问，或拒绝了请求。',
      '请查看日志中的回复，并在节点上用 curl 访问其目录地址。',
    ],
    manual: 'remote',
    examples: ['Error: GET to https://acme.example.org/directory', 'urn:ietf:params:acme:error:badNonce'],
  },
  {
    id: 'storage-not-activated',
    match: /(?:could not|unable to|can't) activate storage '/,
    rank: 'inconclusive',
    en: [
      'a storage could not be activated',
      'The node cannot use its disk, pool or server.',
      'Run pvesm status on the node to see the reason.',
    ],
    zh: ['无法激活存储', '节点无法使用其磁盘、池或服务器。', '请在节点上运行 pvesm status 查看原因。'],
    repairs: [editStorage],
    examples: ["could not activate storage 'nas'"],
  },
]
