import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware, restoreBackup, startWith, updateNodes } from '../../repairs/index.ts'

/** PVE's set-up of the system inside a container. */
export const containerSetup: readonly CauseDefinition[] = [
  {
    id: 'container-os-unsupported',
    match: [
      /unsupported (?:[a-z]+ ){0,2}(?:debian|ubuntu|devuan|fedora|centos|redhat|suse|tumbleweed|alpine|openEuler) (?:version|release) '(?<version>[^']+)'/i,
      /Container Debian version '(?<version>[^']+)' is too? old/,
    ],
    en: [
      'PVE does not know this release of the container’s system',
      'The installed pve-container does not support version {{version}}.',
      'Update the node. If the release is newer than your PVE supports, upgrade PVE or use another template.',
    ],
    zh: [
      'PVE 不支持容器系统的此版本',
      '已安装的 pve-container 不支持版本 {{version}}。',
      '请更新节点。如果该版本超出当前 PVE 的支持范围，请升级 PVE 或使用其他模板。',
    ],
    repairs: [updateNodes],
    examples: [
      "unable to create CT 210 - unsupported debian version '13.1'",
      "Container Debian version '3' is too old",
    ],
  },
  {
    id: 'container-os-unknown',
    match:
      /unable to detect OS distribution|no such OS type '|unable to read version info|unrecognized (?:gentoo|suse)/,
    blames: 'backup',
    en: [
      'PVE finds no known system in the container',
      'The root disk is empty or not mounted, or holds another system than configured.',
      'Check the disk or the template. For an unusual system, set the OS type to “unmanaged”.',
    ],
    zh: [
      'PVE 在容器中找不到已知的系统',
      '根磁盘为空、未挂载，或其中的系统与配置不符。',
      '请检查磁盘或模板。对于特殊系统，请将操作系统类型设为“unmanaged”。',
    ],
    repairs: [startWith('start-as-unmanaged', { ostype: 'unmanaged' }), restoreBackup],
    examples: [
      'unable to create CT 210 - unable to detect OS distribution',
      "no such OS type 'plan9'",
      'unable to read version info',
      'unrecognized gentoo version: 3',
    ],
  },
  {
    id: 'container-file-immutable',
    match: /atomic file '(?<path>\/etc\/(?!pve)[^']+)' failed: Operation not permitted/,
    en: [
      'a file in the container is write-protected',
      'PVE cannot replace {{path}}, which is marked as immutable.',
      'Mount the disk and remove the mark with chattr -i. A file .pve-ignore.NAME beside it keeps PVE from changing it.',
    ],
    zh: [
      '容器中的文件被写保护',
      '{{path}} 被标记为不可变，PVE 无法替换。',
      '请挂载磁盘并用 chattr -i 去除标记。在其旁边创建 .pve-ignore.NAME 文件可阻止 PVE 修改。',
    ],
    commands: ['pct mount {{vmid}}'],
    manual: 'shell',
    examples: ["close (rename) atomic file '/etc/resolv.conf' failed: Operation not permitted"],
  },
  {
    id: 'container-template-unsuitable',
    match:
      /no 'sbin' directory|less than 10 members in archive|unable to open file '\/etc\/(?:network|systemd|sysconfig)\/[^']+' - No such file/,
    blames: 'backup',
    en: [
      'the template is not made for PVE',
      'The archive lacks directories that PVE expects in a container’s system.',
      'Use one of PVE’s templates, or create the container with the OS type “unmanaged”.',
    ],
    zh: [
      '该模板不适用于 PVE',
      '归档中缺少 PVE 要求容器系统具备的目录。',
      '请使用 PVE 提供的模板，或以“unmanaged”操作系统类型创建容器。',
    ],
    manual: 'request',
    examples: [
      "unable to open file '/etc/network/interfaces.tmp.7' - No such file or directory",
      "no 'sbin' directory (or link) found in archive '/srv/a.tar'",
      "less than 10 members in archive '/srv/a.tar'",
    ],
  },
  {
    id: 'archive-missing',
    match: [
      /volume '(?<file>[^':]+:(?:vztmpl|backup|import)\/[^']+)' does not exist/,
      /can't find (?:archive )?file '(?<file>[^']+)'/,
      /file '(?<file>[^']+\.(?:tar|vma)[^']*)' does not exist/,
    ],
    en: [
      'the template or archive is missing',
      'The node has no {{file}}.',
      'Check the name and the storage, or download the file to this node.',
    ],
    zh: ['模板或归档不存在', '节点上没有 {{file}}。', '请检查名称和存储，或将文件下载到此节点。'],
    manual: 'request',
    examples: [
      "unable to create CT 210 - volume 'local:vztmpl/a.tar.zst' does not exist",
      "can't find file 'local:vztmpl/a.tar.zst'",
      "ERROR: file '/srv/a.tar' does not exist",
    ],
  },
  {
    id: 'container-card-not-movable',
    match: /Failed to move network device/,
    en: [
      'a network card cannot be moved into the container',
      'Many Wi-Fi drivers do not support network namespaces.',
      'For Wi-Fi, install iw and check that iw list shows set_wiphy_netns. Otherwise use another adapter, a bridge or a VM.',
    ],
    zh: [
      '无法将网卡移入容器',
      '许多 Wi-Fi 驱动不支持网络命名空间。',
      '对于 Wi-Fi，请安装 iw 并确认 iw list 列出 set_wiphy_netns。否则请改用其他网卡、网桥或虚拟机。',
    ],
    manual: 'shell',
    examples: ['Operation not permitted - Failed to move network device "wlan0" with ifindex 4 to network namespace 7'],
  },
  {
    id: 'container-card-missing',
    match: /No such device - Failed to retrieve ifindex for "(?!veth)/,
    en: [
      'the node lacks a network card of the container',
      'The card was renamed, or another container has it.',
      'Correct the name in the lxc.net lines.',
    ],
    zh: ['节点缺少容器所需的网卡', '网卡已改名，或被其他容器占用。', '请在 lxc.net 行中更正名称。'],
    manual: 'shell',
    examples: ['No such device - Failed to retrieve ifindex for "eno2"'],
  },
  {
    id: 'container-veth-unsupported',
    match: /not supported - Failed to create veth pair/,
    en: [
      'the kernel cannot create the container’s network card',
      'The module veth is missing.',
      'Boot an installed PVE kernel, or load the module.',
    ],
    zh: ['内核无法创建容器的网卡', '缺少 veth 模块。', '请引导已安装的 PVE 内核，或加载该模块。'],
    manual: 'shell',
    examples: ['Operation not supported - Failed to create veth pair "veth210i0" and "vethAb12Cd"'],
  },
  {
    id: 'loop-device-unavailable',
    match: /failed to set ?up loop device|cannot find an unused loop device/,
    rank: 'symptom',
    en: [
      'the container’s disk gets no loop device',
      'The image is not accessible, or the node has no loop devices.',
      'Check the image’s permissions, the module loop and /dev/loop-control.',
    ],
    zh: [
      '容器磁盘无法获得 loop 设备',
      '镜像无法访问，或节点没有 loop 设备。',
      '请检查镜像权限、loop 模块和 /dev/loop-control。',
    ],
    manual: 'shell',
    examples: ['failed to setup loop device for /srv/a.raw', 'cannot find an unused loop device'],
  },
  {
    id: 'container-size-needed',
    match:
      /unable to detect disk size|but 'rootfs' not set|rootfs configuration could not be recovered|requires rootfs parameter|specifying -rootfs manually/,
    en: [
      'the container’s disk must be specified',
      'PVE cannot derive it from the archive or request.',
      'Give the storage and size, for example --rootfs local-lvm:8.',
    ],
    zh: ['必须指定容器的磁盘', 'PVE 无法从归档或请求中得出。', '请指定存储和大小，例如 --rootfs local-lvm:8。'],
    manual: 'request',
    examples: [
      'unable to detect disk size - please specify mp0 (size)',
      "mount points configured, but 'rootfs' not set - aborting",
      'rootfs configuration could not be recovered, please check and specify manually!',
      'restore from pipe requires rootfs parameter',
      'restoring rootfs to bind mount is only possible by specifying -rootfs manually!',
    ],
  },
  {
    id: 'container-option-fixed',
    match: /read-only option:/,
    en: [
      'the option is fixed when the container is created',
      'The owners of its files depend on it.',
      'Back the container up with all its mount points, and restore it to a free VMID with the other setting. Restoring over it can lose what is not in the backup.',
    ],
    zh: [
      '该选项在创建容器时即已固定',
      '文件的所有者取决于该选项。',
      '请备份容器及其所有挂载点，再以另一种设置还原到空闲的 VMID。覆盖还原可能丢失备份中没有的数据。',
    ],
    manual: 'request',
    examples: ["unable to modify read-only option: 'unprivileged'"],
  },
  {
    id: 'container-quota-unsupported',
    match: /Quotas are not supported by unprivileged/,
    en: [
      'an unprivileged container cannot have quotas',
      'One of its disks has the option quota.',
      'Disable that option.',
    ],
    zh: ['非特权容器不支持配额', '某个磁盘启用了 quota 选项。', '请禁用该选项。'],
    repairs: [editHardware],
    examples: ['Quotas are not supported by unprivileged containers.'],
  },
  {
    id: 'lxcfs-not-running',
    match: /\/var\/lib\/lxcfs.*Transport endpoint is not connected/,
    en: ['lxcfs has stopped', 'Containers need it for /proc.', 'Restart lxcfs, then reboot the running containers.'],
    zh: ['lxcfs 已停止', '容器的 /proc 依赖此服务。', '请重启 lxcfs，然后重启运行中的容器。'],
    manual: 'shell',
    examples: ['produced output: /var/lib/lxcfs/proc: Transport endpoint is not connected'],
  },
  {
    id: 'container-config-incomplete',
    match: /missing '(?:arch|ostype)' - internal error/,
    en: [
      'the container’s configuration is incomplete',
      'The creation has failed, or the file was overwritten.',
      'Read the task that created it. If its disk exists, restore the missing settings; otherwise create it again.',
    ],
    zh: [
      '容器的配置不完整',
      '创建失败，或配置文件被覆盖。',
      '请查看创建任务的日志。如果磁盘存在，请补回缺失的设置；否则请重新创建。',
    ],
    repairs: [restoreBackup],
    examples: ["missing 'arch' - internal error"],
  },
  {
    id: 'container-system-mount-refused',
    match: /Failed to mount "(?:proc|sysfs)" on|Failed to setup (?:first|remaining) automatic mounts/,
    rank: 'symptom',
    en: [
      'the container cannot mount /proc, /sys or its cgroups',
      'The kernel refuses this if the node’s own mounts are restricted or covered.',
      'Check the node’s mounts of /proc and /sys for options such as noatime, and custom lxc.mount.auto lines.',
    ],
    zh: [
      '容器无法挂载 /proc、/sys 或 cgroup',
      '节点自身的挂载受限或被覆盖时，内核会拒绝。',
      '请检查节点的 /proc 和 /sys 是否带有 noatime 等挂载选项，以及自定义的 lxc.mount.auto 行。',
    ],
    manual: 'shell',
    examples: [
      'lxc_setup: 3906 Failed to setup first automatic mounts',
      'Operation not permitted - Failed to mount "proc" onto "/usr/lib/lxc/rootfs/proc"',
    ],
  },
  {
    id: 'container-keyring-full',
    match: /Disk quota exceeded - Failed to create kernel keyring|Failed to setup container keyring/,
    en: [
      'the container gets no kernel keyring',
      'Unprivileged containers share one quota of keys.',
      'Raise kernel.keys.maxkeys and kernel.keys.maxbytes on the node.',
    ],
    zh: [
      '容器无法获得内核密钥环',
      '非特权容器共用同一密钥配额。',
      '请在节点上调高 kernel.keys.maxkeys 和 kernel.keys.maxbytes。',
    ],
    manual: 'shell',
    examples: ['Disk quota exceeded - Failed to create kernel keyring', 'Failed to setup container keyring'],
  },
  {
    id: 'container-namespaces-refused',
    match:
      /Failed to clone (?:a new set of namespaces|process in new user namespace)|Failed to unshare (?:mount and user|CLONE_NEW)/,
    en: [
      'the kernel refuses the container’s namespaces',
      'User namespaces are disabled or used up, or the node is itself a container.',
      'Check user.max_user_namespaces and kernel.unprivileged_userns_clone, and use PVE’s kernel.',
    ],
    zh: [
      '内核拒绝创建容器的命名空间',
      '用户命名空间被禁用或已用尽，或节点本身是容器。',
      '请检查 user.max_user_namespaces 和 kernel.unprivileged_userns_clone，并使用 PVE 内核。',
    ],
    manual: 'shell',
    examples: ['Failed to clone a new set of namespaces', 'Failed to unshare CLONE_NEWNS'],
  },
  {
    id: 'container-seccomp-failed',
    match: /Failed (?:loading|to load|to read) seccomp policy|Error loading the seccomp policy/,
    en: [
      'the container’s seccomp policy cannot be loaded',
      'The profile is not valid, or the kernel refuses it.',
      'Check custom lxc.seccomp lines, and use PVE’s kernel. For error 524, raise net.core.bpf_jit_limit.',
    ],
    zh: [
      '无法加载容器的 seccomp 策略',
      '策略无效，或被内核拒绝。',
      '请检查自定义的 lxc.seccomp 行并使用 PVE 内核。错误码为 524 时请调高 net.core.bpf_jit_limit。',
    ],
    manual: 'shell',
    examples: [
      'Failed loading seccomp policy',
      'Unknown error 524 - Error loading the seccomp policy',
      'Failed to read seccomp policy',
    ],
  },
  {
    id: 'container-address-mode-unsupported',
    match: /SLAAC is not supported|not supported with a custom entrypoint/,
    en: [
      'the container cannot get its address in this way',
      'An application container has no network service of its own.',
      'Give the card a static address.',
    ],
    zh: ['容器无法以此方式获取地址', '应用容器没有自己的网络服务。', '请为网卡设置静态地址。'],
    repairs: [editHardware],
    examples: [
      'net0: SLAAC is not supported for host-managed network configuration.',
      'net0: DHCP is not supported with a custom entrypoint',
    ],
  },
]
