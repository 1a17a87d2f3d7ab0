import type { CauseDefinition } from '../../define-cause.ts'
import {
  editHardware,
  editNetwork,
  forceStopAndStart,
  retry,
  showGuestTasks,
  showJournal,
  startGuest,
  startWithDebugLog,
  startWithLessMemory,
  startWithoutSetting,
} from '../../repairs/index.ts'

/** Next checks for guests that do not start, respond or arrive on another node. */
export const guestChecks: readonly CauseDefinition[] = [
  {
    id: 'container-network-failed',
    match: [
      /Failed to create (?:the network|network device)|network script \S+ failed/,
      /Failed to setup (?:network|netdev)|can't enslave '|failed to create interface '/,
    ],
    rank: 'inconclusive',
    en: [
      'the guest’s network card could not be connected',
      'Usually its bridge is missing, or cannot carry its VLAN.',
      'Compare the card’s bridge and VLAN with the node’s network.',
    ],
    zh: ['无法连接客户机的网卡', '通常是其网桥不存在，或无法承载其 VLAN。', '请对照节点的网络检查网卡的网桥和 VLAN。'],
    repairs: [startWithDebugLog, editHardware, editNetwork],
    examples: [
      'lxc_spawn: 1840 Failed to create the network',
      'kvm: network script /usr/libexec/qemu-server/pve-bridge failed with status 512',
      'Failed to setup network',
      "can't enslave 'tap210i0' to 'vmbr0'",
      "failed to create interface 'tap210i0'",
    ],
  },
  {
    id: 'container-preparation-failed',
    match: [/Failed to run lxc\.hook\.pre-start/, /error in setup task PVE::LXC::Setup::pre_start_hook/],
    rank: 'inconclusive',
    en: [
      'PVE could not prepare the container',
      'A disk or bind mount could not be mounted, or the system in it is too new for PVE.',
      'Start the container with a debug log, and read the lines with “produced output”.',
    ],
    zh: [
      'PVE 无法完成容器的启动准备',
      '无法挂载磁盘或绑定挂载，或容器中的系统对 PVE 而言过新。',
      '请带调试日志启动容器，并查看含有“produced output”的行。',
    ],
    commands: ['pct start {{vmid}} --debug', 'lxc-start -F -n {{vmid}}'],
    repairs: [startWithDebugLog],
    examples: [
      'lxc_init: 845 Failed to run lxc.hook.pre-start for container "210"',
      'error in setup task PVE::LXC::Setup::pre_start_hook',
    ],
  },
  {
    id: 'container-setup-failed',
    match: /error in setup task PVE::LXC::Setup::post_/,
    rank: 'inconclusive',
    en: [
      'PVE could not configure the system in the container',
      'The template lacks a file, or is too new for PVE.',
      'Read the line before this one. Update the node, or use one of PVE’s templates.',
    ],
    zh: [
      'PVE 无法配置容器中的系统',
      '模板缺少文件，或对 PVE 来说过新。',
      '请查看上一行日志。更新节点，或使用 PVE 提供的模板。',
    ],
    manual: 'request',
    examples: ['error in setup task PVE::LXC::Setup::post_create_hook'],
  },
  {
    id: 'container-init-exited',
    match: /Started "(?<path>[^"]+)" with pid/,
    requires: /unable to get PID for CT/,
    rank: 'inconclusive',
    en: [
      'the container’s first program exits at once',
      'LXC has set up the container and started {{path}}, which has ended.',
      'Start the container in the foreground to see the output of that program.',
    ],
    zh: [
      '容器的第一个程序立即退出',
      'LXC 已设置好容器并启动了 {{path}}，但该程序已退出。',
      '请在前台启动容器，查看该程序的输出。',
    ],
    commands: ['lxc-start -F -n {{vmid}}'],
    manual: 'guest',
    examples: [
      'NOTICE   start - ../src/lxc/start.c:post_start:2217 - Started "/sbin/init" with pid "3350"\nTASK ERROR: unable to get PID for CT 210 (not running?)',
    ],
  },
  {
    id: 'container-start-failed',
    match: [
      /startup for container '\d+' failed|systemctl start pve-container@\d+' failed|Failed to spawn container|unable to get PID for CT|The container failed to start/,
      /An error occurred in another process|Failed to receive the container state|Failed to initialize container/,
    ],
    rank: 'inconclusive',
    en: [
      'LXC has ended during the start',
      'The log does not say why.',
      'Start the container with a debug log, and read its first error. If it has none, start the container in the foreground.',
    ],
    zh: [
      'LXC 在启动过程中退出',
      '日志未说明原因。',
      '请带调试日志启动容器，并查看其中的第一个错误。如果没有错误，请在前台启动容器。',
    ],
    commands: ['pct start {{vmid}} --debug'],
    repairs: [startWithDebugLog],
    examples: [
      "TASK ERROR: startup for container '210' failed",
      "command 'systemctl start pve-container@210' failed: exit code 1",
      '__lxc_start: 2114 Failed to spawn container "210"',
      'unable to get PID for CT 210 (not running?)',
      'The container failed to start',
      'sync_wait: 34 An error occurred in another process (expected sequence number 7)',
      'No such file or directory - Failed to receive the container state',
      '__lxc_start: 2034 Failed to initialize container "210"',
    ],
  },
  {
    id: 'vm-start-timed-out',
    match: /start failed: .*got timeout/,
    rank: 'inconclusive',
    en: [
      'QEMU did not start in time',
      'With PCI passthrough, all memory must be free and reserved at once. A slow storage also causes this.',
      'Check the node’s free memory and the storages, and retry with less memory or a longer timeout.',
    ],
    zh: [
      'QEMU 未能按时启动',
      '使用 PCI 直通时，必须一次性预留全部内存。存储缓慢也会导致此问题。',
      '请检查节点的空闲内存和存储，并以更少的内存或更长的超时时间重试。',
    ],
    commands: ['qm start {{vmid}} --timeout 600'],
    repairs: [startWithLessMemory, retry],
    examples: ["start failed: command '/usr/bin/kvm -id 210' failed: got timeout"],
  },
  {
    id: 'vm-not-responding',
    match: /unable to connect to VM \d+ qmp socket|qmp command '(?!guest-)[^']+' failed - got timeout/,
    rank: 'inconclusive',
    en: [
      'the VM’s process does not respond',
      'QEMU is usually waiting for a slow or hanging storage.',
      'Check the VM’s storages and running backups. If it does not recover, stop and start the VM. That loses unsaved data.',
    ],
    zh: [
      '虚拟机进程无响应',
      'QEMU 通常是在等待缓慢或卡住的存储。',
      '请检查虚拟机的存储和正在运行的备份。如果无法恢复，请停止并启动虚拟机。这会丢失未保存的数据。',
    ],
    repairs: [showJournal, forceStopAndStart],
    examples: [
      "VM 210 qmp command 'query-status' failed - unable to connect to VM 210 qmp socket - timeout after 51 retries",
      "VM 210 qmp command 'query-status' failed - got timeout",
    ],
  },
  {
    id: 'migration-tunnel-failed',
    match:
      /failed to connect to (?:websocket )?tunnel|tunnel command '.*failed|mtunnel exited unexpectedly|no tunnel (?:IP|port) received|can't open (?:migration )?tunnel|writing to tunnel failed/,
    rank: 'inconclusive',
    en: [
      'the tunnel to the target node has failed',
      'The target has ended it, or sent something unexpected.',
      'Read the target’s task log. Check the firewall, and that root’s shell prints nothing at login.',
    ],
    zh: [
      '到目标节点的隧道失败',
      '目标关闭了隧道，或发送了意外内容。',
      '请查看目标的任务日志，检查防火墙，并确认 root 的 Shell 登录时没有输出。',
    ],
    manual: 'remote',
    examples: [
      "no tunnel IP received, got 'Welcome'",
      'failed to connect to tunnel at 192.0.2.2:5900',
      'error - tunnel command \'{"cmd":"start"}\' failed - …',
      'mtunnel exited unexpectedly',
      "can't open tunnel - got timeout",
      'writing to tunnel failed: broken pipe',
    ],
  },
  {
    id: 'migration-target-failed',
    match: /online migrate failure|resume failed - |migration status error: failed/,
    rank: 'inconclusive',
    en: [
      'the migration has failed on the way or on the target',
      'Different CPUs or QEMU versions, and too little memory or space, are common reasons.',
      'Read the VM’s start task and the journal on the target node.',
    ],
    zh: [
      '迁移在传输途中或目标节点上失败',
      '常见原因是 CPU 或 QEMU 版本不同，以及内存或空间不足。',
      '请查看目标节点上该虚拟机的启动任务和系统日志。',
    ],
    repairs: [showGuestTasks],
    examples: [
      'ERROR: online migrate failure - aborting',
      'ERR: resume failed - VM 210 not running',
      'migration status error: failed',
    ],
  },
  {
    id: 'guest-not-running',
    match: [
      /(?:VM|CT) '?\d+'? not running/,
      /qmp command '[^']+' failed - client closed connection|can only (?:push|pull) files \w+ a running/,
      /VM \d+ is not running|container '\d+' not running/,
    ],
    rank: 'inconclusive',
    en: [
      'the guest was not running',
      'The guest was off, or has stopped during the task.',
      'If it should have been running, look in the node’s log for a crash or a kill for lack of memory.',
    ],
    zh: [
      '客户机未在运行',
      '客户机处于关机状态，或在任务期间停止。',
      '如果客户机本应在运行，请在节点日志中查找崩溃或因内存不足被终止的记录。',
    ],
    repairs: [showJournal, startGuest],
    examples: [
      'ERROR: VM 210 not running',
      "VM 210 qmp command 'query-backup' failed - client closed connection",
      'can only push files to a running CT',
      'VM 210 is not running',
      "container '210' not running!",
    ],
  },
  {
    id: 'qemu-drive-failed',
    match: /kvm: -(?:drive|blockdev) \S+: (?!info|warning|.*No such file)/,
    rank: 'inconclusive',
    en: [
      'QEMU cannot open a disk of the VM',
      'The line names the disk and the reason.',
      'Check that disk with qemu-img info, and its storage and options.',
    ],
    zh: ['QEMU 无法打开虚拟机的磁盘', '该行给出了磁盘和原因。', '请用 qemu-img info 检查该磁盘，并检查其存储和选项。'],
    repairs: [editHardware],
    examples: ['kvm: -drive file=/dev/a,if=none: Could not refresh total sector count'],
  },
  {
    id: 'qemu-device-failed',
    match: /kvm: -(?:device|chardev|netdev|object|audiodev) (?<name>[\w-]+)(?:,\S+)?: (?!info|warning)/,
    rank: 'inconclusive',
    en: [
      'QEMU cannot create a device of the VM',
      'The line gives the reason for {{name}}.',
      'Correct that device in the hardware or in args, or start without it.',
    ],
    zh: [
      'QEMU 无法创建虚拟机的设备',
      '该行给出了 {{name}} 失败的原因。',
      '请在硬件或 args 中更正该设备，或移除后启动。',
    ],
    repairs: [editHardware],
    examples: ['kvm: -device qxl-vga,id=vga: invalid revision'],
  },
  {
    id: 'qemu-exited',
    match: /QEMU exited with code|start failed: command '\/usr\/bin\/kvm/,
    rank: 'inconclusive',
    en: [
      'QEMU has ended during the start',
      'QEMU prints its reason before the task’s last line.',
      'Read the whole task log. If it has no reason, look in the node’s log for lack of memory or device errors.',
    ],
    zh: [
      'QEMU 在启动过程中退出',
      'QEMU 会在任务最后一行之前输出原因。',
      '请查看完整的任务日志。如果其中没有原因，请在节点日志中查找内存不足或设备错误。',
    ],
    repairs: [startWithoutSetting('args'), showJournal],
    examples: [
      'TASK ERROR: start failed: QEMU exited with code 1',
      "start failed: command '/usr/bin/kvm -id 210' failed: exit code 1",
    ],
  },
]
