import { translationOf } from '@steward/messages'
import type { guidesCluster as english } from '../en/guides-cluster.ts'

export const guidesCluster = translationOf<typeof english>()({
  'heal-split.title': '恢复分裂的集群',
  'heal-split.steps':
    '检查两侧之间的网络：交换机、网线、VLAN、防火墙。\n在每一侧的一个节点上检查链路和成员：\n$ corosync-cfgtool -s\n$ pvecm status\n网络恢复后，集群会在约 10 秒内重新连接。\n两侧都在运行时，不要调低预期票数，也不要移动配置文件：双方会写入相同的磁盘。',
  'bring-node-back.title': '恢复节点',
  'bring-node-back.steps':
    '检查节点的电源、网卡指示灯和屏幕。\n如果节点正在运行，检查集群服务：\n$ systemctl status corosync pve-cluster\n如果节点永久停用，请将其移出集群。在它可能仍在运行时，不要在其他节点启动其客户机。\n如果节点正在运行但无法连接，最后才重置：客户机内未保存的数据会丢失。',
  'bring-node-back.title_back': '等待客户机启动',
  'bring-node-back.steps_back': '{{node}} 获得仲裁后，PVE 会依次启动客户机。可在其任务中查看进度。',
  'add-qdevice.title': '添加 QDevice',
  'add-qdevice.steps':
    'QDevice 是运行在集群外部主机（例如 NAS 或树莓派）上的小型服务。\n在该主机上（Debian）：\n$ apt install corosync-qnetd\n所有节点在线时，在集群的每个节点上：\n$ apt install corosync-qdevice\n然后在任一节点上以 root 执行 pvecm qdevice setup，后接该主机的地址（需开放 TCP 端口 5403）。\n确认 QDevice 已连接：\n$ pvecm status\n节点数为奇数时，不要添加 QDevice。',
  'repair-qdevice.title': '重新连接 QDevice',
  'repair-qdevice.steps':
    '检查 QDevice 主机是否在运行，以及其 TCP 端口 5403 能否连接。\n在该主机上：\n$ systemctl status corosync-qnetd\n在每个节点上：\n$ systemctl restart corosync-qdevice\n$ pvecm status\nQDevice 恢复连接前，不要重启节点：再有故障可能失去仲裁。',
  'remove-qdevice.title': '移除 QDevice',
  'remove-qdevice.steps':
    '节点数为奇数时，QDevice 会降低容错能力。\n所有节点在线时，在任一节点上：\n$ pvecm qdevice remove\n$ pvecm status\n增减节点前也需先移除 QDevice。之后节点数为偶数时，再重新添加。',
  'even-out-votes.title': '将每个节点设为 1 票',
  'even-out-votes.steps':
    '请先确认票数被更改的原因。\n所有节点必须在线。编辑文件副本：将每个节点的 quorum_votes 设为 1，并将 config_version 加 1。\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.bak\n然后启用副本：\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\n$ pvecm status',
  'raise-expected-votes.title': '恢复预期票数',
  'raise-expected-votes.steps':
    "启动离线的节点，预期票数会自动恢复。\n检查当前票数：\n$ pvecm status\n如果票数仍偏低，检查配置中是否有 two_node，并将其删除：\n$ grep -nE 'two_node|expected_votes' /etc/pve/corosync.conf\n如果离线节点永久停用，请将其移出集群。",
  'refresh-status.title': '检查当前集群状态',
  'refresh-status.steps':
    'PVE 仅在成员变化时更新集群状态，无需修复。\n在节点上查看当前状态：\n$ pvecm status\n$ ha-manager status',
  'correct-corosync-address.title': '更正地址',
  'correct-corosync-address.steps':
    '在 {{node}} 的 Shell 中查看其地址：\n$ ip -brief address\n在仲裁页面选择编辑链路和票数，并填写正确的地址。没有仲裁时也可以这样做。',
  'wait-for-corosync.title': '等待操作完成',
  'wait-for-corosync.steps': '如果操作停止，或某次重启超过 2 分钟，将报告仍然存在的问题。',
  'wait-for-power.title': '恢复供电，或保存手头的工作',
  'wait-for-power.steps': '检查保险丝和 UPS 的插头。\n如果节点已关机而 UPS 一直未断电，请手动开启节点。',
  'check-ups.title': '检查 UPS 及其 NUT 服务器',
  'check-ups.steps':
    '打开 集群 → 电源，查看 UPS 的状态和关机所需时间。\n在 NUT 服务器上，“upsc -l”可列出设备。\n缩短客户机的关机超时，或减少客户机启动的先后层级，可以加快关机。',
  'wait-for-node.title': '等待节点恢复',
  'wait-for-node.steps': '如果 10 分钟后 {{node}} 仍未恢复，将报告为离线。',
  'add-corosync-link.title': '添加第二条 corosync 链路',
  'add-corosync-link.steps':
    '通过独立的网卡和交换机为节点连接第二个网络，不要与存储流量共用。\n检查现有链路：\n$ corosync-cfgtool -s\n编辑 /etc/pve/corosync.conf 的副本：为每个节点添加 ring1_addr 和第二个 interface 段，并将 config_version 加 1。\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\n如果节点只有一块网卡，可忽略此问题。',
  'add-addresses.title': '在 Steward 中添加节点地址',
  'add-addresses.steps':
    '在 Steward 的 设置 → 集群 中，为该集群添加缺少的节点地址。使用 steward diagnose 时，为每个节点添加一个 --url。\nPVE 只提供启动后曾在线的节点的地址，之后会自动显示。',
  'wait-for-join.title': '等待集群变更完成',
  'wait-for-join.steps':
    '等待任务结束，通常在一分钟内。\n新节点的证书会变更，确认前请核对指纹。\n然后检查成员：\n$ pvecm status',
  'find-dead-storage.title': '检查存储',
  'find-dead-storage.steps':
    '{{node}} 上的日志会指出存储及原因：\n$ journalctl -u pvestatd -n 30\n本地存储请检查其磁盘、精简池或 ZFS 池。网络存储请检查其服务器和挂载：\n$ mount -t nfs,nfs4,cifs\n修复存储后，节点状态会在几秒内恢复更新。\n如果存储永久停用，请在 数据中心 → 存储 中禁用它。禁用后，或没有挂载卡住时，重启 pvestatd：\n$ systemctl restart pvestatd',
  'find-dead-storage.title_stopped': '启动 pvestatd',
  'find-dead-storage.steps_stopped':
    '在 {{node}} 上：\n$ systemctl start pvestatd\n如果再次停止，请检查其日志：\n$ journalctl -u pvestatd -n 30',
  'clean-ghost-node.title': '清理已移除的节点',
  'clean-ghost-node.steps':
    '确认 {{node}} 已永久停用或已重装：它绝不能再以旧配置启动。\n列出残留的配置：\n$ ls -R /etc/pve/nodes/{{node}}\n如需保留磁盘位于共享存储上的客户机，请将其 .conf 文件移到在线节点的目录。\n然后删除其余内容（会删除客户机配置，不会删除磁盘）：\n$ rm -r /etc/pve/nodes/{{node}}',
  'switch-off-removed-node.title': '关闭已移除的节点',
  'switch-off-removed-node.steps':
    '在 {{node}} 上：\n$ poweroff\n再次使用前，请断开网络并重装 PVE。\n之后可重新加入集群。',
  'end-maintenance.title': '结束维护模式',
  'end-maintenance.steps':
    '维护完成后，在任一节点上：\n$ ha-manager crm-command node-maintenance disable {{node}}\nHA 会自动迁回客户机。\n$ ha-manager status',
  'relieve-node.title': '降低节点负载',
  'relieve-node.steps':
    '按内存使用率对 {{node}} 上的客户机排序。\n在该节点的 Shell 中：\n$ top -b -n 1 -o %MEM -w 120 | head -n 25\n减少客户机的内存，或启用 Ballooning 并设置最小值。在集群中也可以将其迁移。\n使用 ZFS 时，检查 ARC 的大小，它会在需要内存时自动缩小：\n$ arc_summary -s arc',
  'relieve-cpu.title': '查找占用 CPU 的来源',
  'relieve-cpu.steps':
    '按 CPU 利用率对 {{node}} 上的客户机排序。\n在该节点的 Shell 中：\n$ top -b -n 1 -o %CPU -w 120 | head -n 25\n备份或 ZFS 校验会自行结束。如果是某台客户机造成的，请在其内部查找繁忙的进程，或减少其核心数、设置 CPU 限制。',
  'relieve-disks.title': '查找 IO 延迟的原因',
  'relieve-disks.steps':
    '{{node}} 的概要页列出了其任务和磁盘 I/O 最多的客户机。\n在运行缓慢的客户机上点击“诊断”。如果原因是备份或另一台虚拟机，可在那里限制其带宽。\n否则请在“磁盘”中查看是否有 scrub 或异常的 SMART 数据，或将繁忙的磁盘移动到更快的存储。\nPVE 不测量 ZFS 上的容器。以下命令显示各 ZFS 池的负载：\n$ zpool iostat -v 5 2',
  'free-root.title': '释放根文件系统空间',
  'free-root.steps':
    '节点的概要页会建议可删除的内容。也可以在 {{node}} 上手动查找：\n$ du -xh --max-depth=3 / | sort -h | tail -n 20\n常见原因是存储 local 上的备份和 ISO 镜像、旧内核、软件包缓存和系统日志：\n$ apt-get clean\n$ journalctl --vacuum-size=200M\n如果 du 的结果远小于已用空间，说明存储未挂载时写入了文件，现在被挂载遮住。概要页提供了相应命令。',
  'repair-service.title': '启动服务',
  'repair-service.steps':
    '在 {{node}} 上检查服务停止的原因：\n$ systemctl status {{service}}\n$ journalctl -u {{service}} -n 50\n节点必须能解析自己的名称（通常通过 /etc/hosts），pve-cluster 才能启动。\n然后启动服务：\n$ systemctl restart {{service}}\n一次只能在一个节点上重启 corosync。启用 HA 时，没有 corosync 的节点约一分钟后会被隔离。',
  'find-reboot-cause.title': '查找重启原因',
  'find-reboot-cause.steps':
    '在 {{node}} 上检查重启前日志的结尾：\n$ journalctl -b -1 -n 100\n$ last -x -n 10 reboot shutdown\n日志突然中断表示断电、硬件故障或崩溃。包含 watchdog 的行表示节点在 HA 启用时失去仲裁。\n断电后，请检查文件系统和客户机。',
  'update-nodes.title': '将所有节点更新到相同版本',
  'update-nodes.steps':
    '逐个更新节点。请先迁移或关闭其客户机：\n$ apt update\n$ apt dist-upgrade\n如有新内核则重启，等待节点上线后再继续下一个。\n请使用 dist-upgrade，不要使用 upgrade：PVE 需要替换软件包。',
  'reboot-into-kernel.title': '重启以启用新内核',
  'reboot-into-kernel.steps':
    '在 {{node}} 上检查已安装的内核，以及是否固定了某个内核：\n$ proxmox-boot-tool kernel list\n如果是有意固定的内核，请保留。否则先迁移或关闭客户机，然后重启：\n$ reboot',
  'upgrade-release.title': '升级到受支持的版本',
  'upgrade-release.steps':
    '先备份所有客户机，并检查备份。\n每次只升级一个大版本，逐个节点进行。请先运行 PVE 的只读检查，例如从 8 到 9：\n$ pve8to9 --full\n修复报告的问题，然后按照该版本的 PVE 升级指南操作。\n客户机可以从旧版本节点迁移到新版本节点，但不能迁回。',
  'plan-migration.title': '在不同 CPU 厂商之间迁移客户机',
  'plan-migration.steps':
    '迁移到其他 CPU 厂商的节点前，请先关闭客户机。\n如需在线迁移，请将客户机保留在同一厂商的节点上，例如使用 HA 规则。\n为这些客户机设置通用 CPU 类型，例如 x86-64-v2-AES，不要使用 host。',
  'set-clock.title': '校准时钟',
  'set-clock.steps':
    '在时钟不准的主机上：\n$ timedatectl\n$ chronyc tracking\n$ chronyc sources\n如果没有可用的时间源，请开放出站 UDP 端口 123，或将路由器添加到 /etc/chrony/chrony.conf。然后：\n$ systemctl restart chrony\n$ chronyc makestep\n如果每次开机后时钟都不准，请更换主板电池。',
  'set-timezone.title': '统一节点时区',
  'set-timezone.steps':
    '在 PVE 中：节点 → 系统 → 时间。也可在节点的 Shell 中：\n$ timedatectl\n使用 timedatectl set-timezone 设置时区，然后重启计划服务：\n$ systemctl restart pvescheduler',
  'correct-hosts-file.title': '更正 /etc/hosts',
  'correct-hosts-file.steps':
    '在 {{node}} 的 Shell 中列出其地址：\n$ ip -brief address\n在 /etc/hosts 中将正确的地址写在节点名称之前，然后重启集群文件系统：\n$ systemctl restart pve-cluster',
  'fix-address.title': '设置静态 IP 地址',
  'fix-address.steps':
    "使用节点当前的地址，并将其排除在路由器的 DHCP 范围之外。\n在 PVE 中：节点 {{node}} → 系统 → 网络，编辑网桥，设置 IPv4/CIDR 和网关。\n在节点本机上，节点名必须解析到该地址：\n$ grep -v '^#' /etc/hosts\n不要更改集群成员的地址，否则还需修改 corosync.conf。",
  'apply-network.title': '应用或还原网络更改',
  'apply-network.steps':
    '在 PVE 中：节点 {{node}} → 系统 → 网络，底部显示待应用的更改。\n仅在可以访问控制台时点击“应用配置”：配置错误可能使节点断网。否则点击“还原”。\n在 Shell 中：\n$ diff /etc/network/interfaces /etc/network/interfaces.new',
  'check-cable.title': '检查网线',
  'check-cable.steps':
    '检查 {{port}} 网线的两端，并确认交换机已开机。\n在 {{node}} 上，有链路的端口会显示 LOWER_UP：\n$ ip -br link\n如果不再需要该端口，请将其从网桥或 Bond 中移除。',
  'repair-ports.title': '设置正确的网络设备',
  'repair-ports.steps':
    '在 {{node}} 上列出网络设备：\n$ ip -br link\n如果设备已改名，请在 系统 → 网络 中填写新名称，然后应用配置。\n如果设备损坏或 USB 接头松动，请先修复。\n在 PVE 9 上固定设备名称：\n$ pve-network-interface-pinning generate',
  'replace-wireless.title': '替换无线网卡',
  'replace-wireless.steps':
    '网桥需要有线网卡：通过 Wi-Fi 连接的客户机收不到回复。\n没有网线时，请使用没有端口、有独立子网的网桥，并在 {{node}} 上启用地址伪装（路由模式）。\n也可以将无线网卡直通给一台客户机。\n在 系统 → 网络 中，将无线网卡从网桥移除。',
  'one-gateway.title': '只保留一个默认网关',
  'one-gateway.steps':
    '在 {{node}} 上检查使用的网关：\n$ ip route show default\n在 系统 → 网络 中，只保留通向路由器的接口上的网关。其他子网请使用路由。',
  'replace-disk.title': '更换磁盘',
  'replace-disk.steps':
    '先备份该磁盘上的数据。\n在 {{node}} 上按序列号查找磁盘：\n$ lsblk -o NAME,SIZE,MODEL,SERIAL\n属于 ZFS 池时，接入新磁盘，并在节点的“磁盘”页选择“更换磁盘”。单独的磁盘：先将客户机磁盘移动到其他存储。\n拔出磁盘前，请核对序列号。',
  'repair-zfs-errors.title': '检查 ZFS 池',
  'repair-zfs-errors.steps':
    '在 {{node}} 上列出受影响的磁盘和文件：\n$ zpool status -v {{pool}}\n从备份还原损坏的文件或客户机。\n检查线缆和磁盘的 SMART 数据，然后校验全部数据：\n$ zpool scrub {{pool}}\n校验结束且没有错误后，重置计数器：\n$ zpool clear {{pool}}\n如果错误再次出现，请更换磁盘。',
  'import-zfs.title': '导入 ZFS 池',
  'import-zfs.steps':
    '在 {{node}} 上列出 ZFS 能找到的池：\n$ zpool import\n如果其中没有 {{pool}} 或缺少部分磁盘，请检查线缆和电源。否则请导入：\n$ zpool import {{pool}}\n如果 ZFS 提示该池上次由其他系统使用，只有在该系统已关机时才可加上 -f：两个系统同时导入会损毁该池。\n如果该池属于其他节点，请将其存储限定到这些节点。',
  'repair-zfs.title': '修复 ZFS 池',
  'repair-zfs.steps':
    '在 {{node}} 上检查受影响的磁盘：\n$ zpool status -v\n先检查线缆，然后运行 zpool clear 并再次检查。\n如果磁盘损坏，请换上不小于原容量的磁盘，并在节点的“磁盘”页选择“更换磁盘”。\n修复之前，避免重启，并保留最新备份。',
  'free-zfs.title': '释放 ZFS 池空间',
  'free-zfs.steps':
    '在 {{node}} 上检查空间是被数据、快照还是预留占用：\n$ zfs list -o space -r {{pool}}\n$ zfs list -t snapshot -o name,used,creation -S used\n在存储的概要页删除旧快照和未使用的磁盘，或将大磁盘移到别处。快照仍保留文件时，删除文件不会释放空间。\nPVE 未列出的快照属于其他工具：请减少其保留数量。',
  'free-thin-pool.title': '释放精简池空间',
  'free-thin-pool.steps':
    '在 {{node}} 上查看卷组的可用空间：\n$ vgs\n如有空余，将其中一半分给精简池，客户机可以继续运行：\n$ lvextend -l +50%FREE {{pool}}\n否则请删除旧快照和未使用的磁盘，然后执行 Trim：磁盘启用了 Discard 的虚拟机在内部运行 fstrim -av，容器则在节点上运行 pct fstrim。\n如果精简池曾达到 100%，请恢复已暂停的虚拟机。容器不会暂停，可能已损坏：请逐个关机并用 pct fsck 检查。',
  'grow-thin-metadata.title': '扩大精简池的元数据',
  'grow-thin-metadata.steps':
    '在 {{node}} 上查看卷组的可用空间：\n$ vgs\n扩大元数据，客户机可以继续运行。由于有备用副本，LVM 需要两倍的空间：\n$ lvextend --poolmetadatasize +256M {{pool}}\n如果没有可用空间，请删除旧快照。\n达到 100% 时精简池会变为只读。如果此时 LVM 拒绝扩大，请先停止其客户机并修复精简池。',
  'renew-certificate.title': '续期证书',
  'renew-certificate.steps':
    'PVE 自身的证书，在 {{node}} 上：\n$ pvecm updatecerts --force\n$ systemctl restart pveproxy pvedaemon\nACME 证书：\n$ pvenode acme cert renew\n自定义证书（pveproxy-ssl.pem）：在 系统 → 凭证 中上传新证书。\n然后在 Steward 中确认已变更的证书。',
  'set-repositories.title': '设置正确的软件源',
  'set-repositories.steps':
    '在 PVE 中：节点 {{node}} → 更新 → 存储库，会显示每个条目的问题。\n没有订阅时，请禁用企业软件源（包括 Ceph），并添加 No-Subscription。\n所有条目必须使用相同的版本：PVE 9 为 trixie，PVE 8 为 bookworm。\n然后刷新软件包列表：\n$ apt update',
  'check-subscription.title': '检查订阅',
  'check-subscription.steps':
    '在 {{node}} 上更新订阅状态。更换硬件后，可能需在 Proxmox 商店重新签发密钥：\n$ pvesubscription update --force\n$ pvesubscription get\n没有订阅时，请使用 No-Subscription 软件源。',
  'clear-ha-error.title': '清除 HA 错误',
  'clear-ha-error.steps':
    '检查客户机最近失败的任务。常见原因是磁盘缺失或客户机被锁定。\n将 HA 请求状态设为 disabled：\n$ ha-manager set {{sid}} --state disabled\n排除原因，然后设为 started：\n$ ha-manager set {{sid}} --state started\n$ ha-manager status',
  'unstick-ha.title': '检查 HA 状态',
  'unstick-ha.steps':
    '$ ha-manager status\n时间戳过旧表示节点离线或其 HA 服务已停止。处于 fence 状态时，HA 会等待约两分钟，直到节点关闭。\n在 {{node}} 上：\n$ systemctl status pve-ha-lrm pve-ha-crm\n$ journalctl -u pve-ha-lrm -n 50\n不要在其他节点上手动启动该客户机，否则它可能同时运行两份。',
  'restart-lrm.title': '重启 HA 服务',
  'restart-lrm.steps':
    '检查哪个节点未更新：\n$ ha-manager status\n在该节点上（没有主节点时，在每个节点上依次执行）：\n$ systemctl restart pve-ha-crm pve-ha-lrm\n$ journalctl -u pve-ha-lrm -n 30\n如果看门狗被其他程序占用，请先停止该程序。',
  'arm-ha.title': '启用 HA（arm）',
  'arm-ha.steps':
    '维护完成后，在任一节点上：\n$ pvesh create /cluster/ha/status/arm-ha\n$ ha-manager status\nHA 会在一分钟内重新管理客户机。',
  'share-ha-disks.title': '使 HA 客户机的磁盘在其他节点可用',
  'share-ha-disks.steps':
    '将磁盘移动到共享存储、设置 ZFS 复制，或将客户机从 HA 移除。\n使用复制时，故障后会丢失上次复制之后写入的数据。\n列出 HA 资源：\n$ ha-manager config',
  'repair-replication.title': '修复复制',
  'repair-replication.steps':
    '在 {{node}} 上检查复制作业及其最近的错误：\n$ pvesr status\n没有共同的快照时，请删除目标存储上的副本，下次会重新完整复制。无法连接目标时，请检查 root 的 SSH 连接，然后运行：\n$ pvecm updatecerts\n如果目标已满，请释放空间。',
  'remove-replication.title': '删除复制作业',
  'remove-replication.steps':
    '目标已不存在，因此只删除作业：\n$ pvesr delete {{job}} --force\n然后为现有节点创建新的作业。',
  'grant-reading.title': '授予 Steward 权限',
  'grant-reading.steps':
    '在 PVE 中：数据中心 → 权限。为 Steward 的用户在路径 / 上添加 PVEAuditor 角色，并勾选“传播”。\n对于启用特权分离的 API 令牌，还需添加 API 令牌权限。\n检查权限：\n$ pveum acl list',
  'extend-token.title': '延长令牌的有效期',
  'extend-token.steps':
    '打开集群 → 用户，为该令牌设置更晚的过期日期。\n如果数据中心的令牌策略不允许，请删除该令牌，并重新设置使用它的功能。',
  'clean-users.title': '禁用或删除用户',
  'clean-users.steps': '打开集群 → 用户。禁用或删除该用户，或设置新的过期日期。\n$ pveum user list',
  'check-task.title': '检查任务日志',
  'check-task.steps':
    '打开任务，检查日志的最后几行。\n如果日志仍在增加，请等待任务完成。否则检查它在等待什么，例如存储、锁或客户机。\n不要停止正在进行的迁移、移动磁盘或还原。其他任务大多可以安全停止。',
  'bring-interface-up.title': '激活接口',
  'bring-interface-up.steps':
    '在 {{node}} 上检查接口未启用的原因：\n$ ip -br link\n$ journalctl -b -u networking\n然后激活接口：\n$ ifup {{iface}}\n如果不需要，请在 系统 → 网络 中取消“自动启动”。',
  'separate-corosync-links.title': '为第二条链路使用其他网卡',
  'separate-corosync-links.steps':
    '在另一块网卡上为第二条链路设置地址，最好连接到其他交换机。\n在节点上检查链路：\n$ corosync-cfgtool -s\n在 /etc/pve/corosync.conf 的副本中修改 ring1_addr，并将 config_version 加 1：\n$ cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new\n$ mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf\n如果节点只有一块网卡，可忽略此问题。',
  'read-journal.title': '查看节点的系统日志',
  'read-journal.steps':
    '打开 {{node}} 的“日志”标签页，查看该消息前后的内容。\n在节点的 Shell 中可列出所有警告：\n$ journalctl -b -p warning',
  'scrub-zfs.title': '校验 ZFS 池',
  'scrub-zfs.steps':
    '在 {{node}} 上开始校验。客户机会继续运行。\n$ zpool scrub {{pool}}\n如果节点夜间经常关机，请修改 /etc/cron.d/zfsutils-linux 中的时间。',
  'make-bootable.title': '让第二块磁盘可引导',
  'make-bootable.steps':
    '在 {{node}} 上列出可引导的分区：\n$ proxmox-boot-tool status\n如果另一块磁盘有 EFI 分区，请在“磁盘”页选择“设为可引导”。\n如果 ZFS 占满了整块磁盘，请在该页换上一块空盘，新盘会获得引导分区。',
  'back-up-elsewhere.title': '备份到另一块磁盘',
  'back-up-elsewhere.steps':
    '添加位于 NAS 或备份服务器的存储，或将 {{node}} 的另一块磁盘用作目录存储。\n在备份作业中选择该存储。\n运行一次该作业。',
})
