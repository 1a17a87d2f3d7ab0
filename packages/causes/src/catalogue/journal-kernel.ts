import type { CauseDefinition } from '../define-cause.ts'
import {
  editHardware,
  editNetwork,
  rebootNode,
  showDisks,
  showJournal,
  showNodeLoad,
  startGuest,
  updateNodes,
} from '../repairs/index.ts'

/** The kernel's messages about memory, file systems and itself. */
export const journalKernel: readonly CauseDefinition[] = [
  {
    id: 'oom-container',
    programs: ['kernel'],
    match: [
      /^oom-kill:constraint=CONSTRAINT_MEMCG,\S*?oom_memcg=\/lxc\/(?<vmid>\d+)\S*?,task=(?<process>[^,]+)/,
      /^Memory cgroup out of memory: Kill(?:ed)? process \d+ \((?<process>.{1,16}?)\)/,
    ],
    en: [
      'a container or service has reached its memory limit',
      'The kernel killed {{process}} to keep the limit.',
      'Raise the container’s memory or swap, or limit the program that uses it up.',
    ],
    zh: [
      '容器或服务已达到内存上限',
      '内核为维持上限终止了 {{process}}。',
      '请增加容器的内存或交换空间，或限制耗尽内存的程序。',
    ],
    repairs: [editHardware],
    examples: [
      'oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/210,task_memcg=/lxc/210/ns/a.service,task=java,pid=77,uid=100000',
      'Memory cgroup out of memory: Killed process 77 (java) total-vm:900kB',
    ],
  },
  {
    id: 'oom-node',
    programs: ['kernel'],
    match: [
      /^oom-kill:constraint=CONSTRAINT_(?:NONE|CPUSET|MEMORY_POLICY),\S*?task_memcg=(?:\/(?:qemu\.slice|lxc)\/(?<vmid>\d+))?[^,]*,task=(?<process>[^,]+)/,
      /^Out of memory: Kill(?:ed)? process \d+ \((?<process>.{1,16}?)\)/,
    ],
    en: [
      'the node ran out of memory',
      'The kernel killed {{process}} to free memory.',
      'Give the guests less memory in total, limit the ZFS cache (ARC), or add memory. Then start what was killed.',
    ],
    zh: [
      '节点内存耗尽',
      '内核为释放内存终止了 {{process}}。',
      '请减少客户机的内存总量、限制 ZFS 缓存（ARC）或增加内存，然后启动被终止的程序。',
    ],
    repairs: [showNodeLoad],
    examples: [
      'oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=qemu.slice,mems_allowed=0,global_oom,task_memcg=/qemu.slice/210.scope,task=kvm,pid=77,uid=0',
      'Out of memory: Killed process 77 (kvm) total-vm:900kB',
    ],
  },
  {
    id: 'oom-vm',
    programs: ['systemd'],
    match:
      /^(?<vmid>\d+)\.scope: (?:A process of this unit has been killed by the OOM killer|Failed with result 'oom-kill')/,
    rank: 'symptom',
    en: [
      'the VM was killed for lack of memory',
      'The node ran out of memory, and the kernel killed VM {{vmid}}.',
      'Give the guests less memory in total or limit the ZFS cache (ARC), then start the VM.',
    ],
    zh: [
      '虚拟机因内存不足被终止',
      '节点内存耗尽，内核终止了虚拟机 {{vmid}}。',
      '请减少客户机的内存总量或限制 ZFS 缓存（ARC），然后启动虚拟机。',
    ],
    repairs: [showNodeLoad, startGuest],
    examples: ["210.scope: Failed with result 'oom-kill'."],
  },
  {
    id: 'kernel-panic',
    programs: ['kernel'],
    match: /^Kernel panic - not syncing: (?<reason>.+)/,
    en: [
      'the kernel has crashed',
      'The kernel stopped with “{{reason}}”.',
      'If this began with an update, boot the previous kernel. Otherwise test the memory and update the firmware.',
    ],
    zh: [
      '内核已崩溃',
      '内核因“{{reason}}”停止。',
      '如果问题始于某次更新，请引导上一个内核。否则请测试内存并更新固件。',
    ],
    commands: ['proxmox-boot-tool kernel list'],
    manual: 'hardware',
    examples: ['Kernel panic - not syncing: Fatal exception in interrupt'],
  },
  {
    id: 'kernel-oops',
    programs: ['kernel'],
    match: [
      /^BUG: (?:kernel NULL pointer|unable to handle|Bad page)/,
      /^Oops: /,
      /^kernel BUG at /,
      /^general protection fault[,:]/,
    ],
    en: [
      'the kernel has hit a fault',
      'A driver or faulty memory caused an invalid access. The node may be unstable.',
      'Reboot the node. If the fault returns, use another kernel version and test the memory.',
    ],
    zh: [
      '内核发生故障',
      '驱动或故障内存导致了非法访问，节点可能不稳定。',
      '请重启节点。如果故障再次出现，请换用其他内核版本并测试内存。',
    ],
    repairs: [updateNodes, rebootNode],
    examples: ['BUG: kernel NULL pointer dereference, address: 0000000000000008'],
  },
  {
    id: 'cpu-lockup',
    programs: ['kernel'],
    match: [
      /^(?:NMI )?watchdog: (?:BUG: soft lockup|(?:CPU\d+: )?Watchdog detected hard LOCKUP)/,
      /^(?:rcu: )?(?:INFO: )?rcu_\w+ (?:self-)?detected stall/,
    ],
    en: [
      'a CPU was stuck in the kernel',
      'One CPU did no other work for many seconds.',
      'Update kernel, microcode and firmware. The call trace after this line names the driver.',
    ],
    zh: [
      'CPU 卡在内核中',
      '某个 CPU 长时间无法处理其他工作。',
      '请更新内核、微码和固件。此行之后的调用栈会指出相关驱动。',
    ],
    repairs: [updateNodes],
    examples: ['watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [kvm:4410]'],
  },
  {
    id: 'task-hung',
    programs: ['kernel'],
    match: /^(?:INFO: )?task (?<process>.{1,40}):\d+ blocked for more than (?<seconds>\d+) seconds/,
    rank: 'inconclusive',
    en: [
      'a process is stuck, usually on a storage',
      '{{process}} has waited for more than {{seconds}} seconds.',
      'Look for a share that does not respond, or a failing or overloaded disk. The call trace names the file system.',
    ],
    zh: [
      '进程卡住，通常是在等待存储',
      '{{process}} 已等待超过 {{seconds}} 秒。',
      '请检查是否有无响应的共享，或故障、过载的磁盘。调用栈会指出相关文件系统。',
    ],
    repairs: [showJournal, showDisks],
    examples: ['INFO: task txg_sync:612 blocked for more than 122 seconds.'],
  },
  {
    id: 'nfs-not-responding',
    programs: ['kernel'],
    match: /^nfs: server (?<server>\S+) not responding/,
    en: [
      'an NFS server does not respond',
      'Everything that uses a share of {{server}} has to wait.',
      'Check the server, its load and the network path, including the MTU.',
    ],
    zh: [
      'NFS 服务器无响应',
      '所有使用 {{server}} 共享的操作都在等待。',
      '请检查服务器、其负载以及网络路径（包括 MTU）。',
    ],
    manual: 'remote',
    examples: ['nfs: server 192.0.2.9 not responding, still trying'],
  },
  {
    id: 'smb-not-responding',
    programs: ['kernel'],
    match: /^CIFS:? VFS: (?:\\\\|Server )(?<server>\S+) has not responded in/,
    en: [
      'an SMB server does not respond',
      'The node has lost its connection to {{server}}.',
      'Check the server, its load and the network path.',
    ],
    zh: ['SMB 服务器无响应', '节点与 {{server}} 的连接已中断。', '请检查服务器、其负载以及网络路径。'],
    manual: 'remote',
    examples: ['CIFS: VFS: \\\\nas has not responded in 180 seconds. Reconnecting...'],
  },
  {
    id: 'zfs-pool-suspended',
    programs: ['kernel'],
    match: /^WARNING: Pool '(?<pool>[^']+)' has encountered an uncorrectable I\/O failure/,
    en: [
      'a ZFS pool is suspended',
      '{{pool}} has lost too many disks and accepts no reads or writes.',
      'Check cables, power and disks, then clear the pool’s errors. A reboot may be needed.',
    ],
    zh: [
      'ZFS 池已挂起',
      '{{pool}} 丢失的磁盘过多，无法读写。',
      '请检查线缆、电源和磁盘，然后清除池的错误。可能需要重启。',
    ],
    commands: ['zpool status -v {{pool}}', 'zpool clear {{pool}}'],
    repairs: [showDisks],
    examples: ["WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended."],
  },
  {
    id: 'thin-pool-out-of-space',
    programs: ['kernel'],
    match: /^device-mapper: thin: (?<device>[\d:]+): switching pool to out-of-data-space/,
    en: [
      'a thin pool has run out of space',
      'Writes to the pool {{device}} are held or fail.',
      'Grow the pool or remove snapshots and unused disks, then check the guests’ file systems.',
    ],
    zh: [
      '精简池空间已耗尽',
      '对池 {{device}} 的写入被挂起或失败。',
      '请扩容该池或删除快照和未使用的磁盘，然后检查客户机的文件系统。',
    ],
    repairs: [showDisks],
    examples: ['device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode'],
  },
  {
    id: 'filesystem-error',
    programs: ['kernel'],
    match: [
      /^EXT4-fs error \(device (?<device>[\w-]+)\)/,
      /^EXT4-fs \((?<device>[\w-]+)\): Remounting filesystem read-only/,
      /^XFS \((?<device>[\w-]+)\): (?:Corruption|Metadata (?:corruption|CRC error))/,
      /^BTRFS (?:error|critical) \(device (?<device>[\w-]+)/,
    ],
    rank: 'symptom',
    en: [
      'a file system has errors',
      'The file system on {{device}} is damaged and may have become read-only.',
      'Rule out a failing disk and a full thin pool, then check the file system while it is unmounted.',
    ],
    zh: [
      '文件系统存在错误',
      '{{device}} 上的文件系统已损坏，可能已变为只读。',
      '请先排除磁盘故障和精简池已满，然后在卸载状态下检查文件系统。',
    ],
    repairs: [showDisks],
    examples: ['EXT4-fs error (device dm-7): ext4_lookup:1855: inode #12: comm ls: deleted inode referenced'],
  },
  {
    id: 'conntrack-full',
    programs: ['kernel'],
    match: /^nf_conntrack: (?:nf_conntrack: )?table full/,
    en: [
      'the firewall’s connection table is full',
      'The node drops new connections.',
      'Find the guest that opens so many, or raise nf_conntrack_max in the node’s firewall options.',
    ],
    zh: [
      '防火墙的连接表已满',
      '节点正在丢弃新连接。',
      '请找出建立大量连接的客户机，或在节点防火墙选项中调高 nf_conntrack_max。',
    ],
    manual: 'shell',
    examples: ['nf_conntrack: nf_conntrack: table full, dropping packet'],
  },
  {
    id: 'network-loop',
    programs: ['kernel'],
    match: /^(?<bridge>[\w.-]+): received packet on (?<interface>\S+) with own address as source/,
    en: [
      'the node receives its own packets',
      '{{bridge}} got its own packet back on {{interface}}.',
      'Look for a loop, a duplicate MAC address, or a bond whose mode does not match the switch.',
    ],
    zh: [
      '节点收到了自己发出的数据包',
      '{{bridge}} 在 {{interface}} 上收到了自己的数据包。',
      '请检查是否存在环路、重复的 MAC 地址，或绑定模式与交换机不匹配。',
    ],
    repairs: [editNetwork],
    examples: ['vmbr0: received packet on bond0 with own address as source address (addr:02:00:00:00:00:01, vlan:0)'],
  },
]
