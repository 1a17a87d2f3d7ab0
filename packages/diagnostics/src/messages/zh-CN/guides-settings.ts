import { translationOf } from '@steward/messages'
import type { guidesSettings as english } from '../en/guides-settings.ts'

export const guidesSettings = translationOf<typeof english>()({
  'install-guest-agent.title': '启用 Guest Agent',
  'install-guest-agent.steps':
    '在客户机内安装 Guest Agent。Debian 和 Ubuntu：\n$ apt install qemu-guest-agent\n$ systemctl status qemu-guest-agent\nWindows：运行 VirtIO 驱动安装程序，其中包含 Guest Agent。\n在节点上启用该选项：\n$ qm set {{guest}} --agent enabled=1\n仅重启无效：请关闭客户机，然后启动：\n$ qm start {{guest}}\n$ qm agent {{guest}} ping',
  'restart-qemu.title': '使用新的 QEMU 启动虚拟机',
  'restart-qemu.steps':
    '通过 PVE 重启虚拟机，在其内部重启无效：\n$ qm reboot {{guest}}\n在集群中，迁移到已更新的节点可达到同样效果，且无需停机。',
  'check-boot.title': '检查虚拟机是否完成引导',
  'check-boot.steps': '打开虚拟机的控制台，查看最后的消息。\n如果已完成引导，请在虚拟机中启动 qemu-guest-agent 服务。',
  'apply-pending-changes.title': '应用待应用的更改',
  'apply-pending-changes.steps':
    '在节点上查看待应用的更改。虚拟机：\n$ qm pending {{guest}}\n容器：\n$ pct pending {{guest}}\n通过 PVE 重启客户机，仅在客户机内重启无效：\n$ qm reboot {{guest}}\n容器：\n$ pct reboot {{guest}}\n如需取消更改，请在“选项”或“硬件”中选择该项并点击“还原”。',
  'choose-cpu-type.title': '更改 CPU 类型',
  'choose-cpu-type.steps':
    '近十年的 CPU 都支持 x86-64-v2-AES，并可在线迁移。较新的 CPU 还支持 v3。\n$ qm set {{guest}} --cpu x86-64-v2-AES\n仅当客户机需要全部 CPU 特性（例如嵌套虚拟化），且不会在不同 CPU 之间在线迁移时，才使用 host。\n通过 PVE 重启客户机后生效：\n$ qm reboot {{guest}}\nWindows 可能需要重新激活。',
  'size-guest.title': '调整 CPU 核心和内存',
  'size-guest.steps':
    '比较客户机与节点的配置。虚拟机：\n$ qm config {{guest}}\n$ lscpu\n$ free -h\n使用 1 个插槽，核心数少于节点的线程数：\n$ qm set {{guest}} --sockets 1 --cores 4\n为节点预留足够内存。最小内存（balloon）不能超过内存。例如：\n$ qm set {{guest}} --memory 4096 --balloon 2048\n容器：\n$ pct set {{guest}} --memory 2048 --swap 512\n虚拟机在下次关机并启动后应用更改。',
  'adjust-disk-options.title': '更改磁盘选项',
  'adjust-disk-options.steps':
    '先备份客户机。检查其磁盘和 SCSI 控制器：\n$ qm config {{guest}}\n在“硬件”中编辑磁盘：将缓存设为“默认（无缓存）”，并启用“丢弃”。SSD 还需启用“SSD 仿真”。\n更改 SCSI 控制器。Windows 需先安装 VirtIO SCSI 驱动，否则无法引导：\n$ qm set {{guest}} --scsihw virtio-scsi-single\n使用 IDE 的磁盘：关闭客户机，分离磁盘，以 SCSI 重新连接，并更新引导顺序。\n启动客户机，然后在其中释放已删除的空间：\n$ fstrim -av',
  'sort-out-disks.title': '连接、备份或删除磁盘',
  'sort-out-disks.steps':
    '检查磁盘。虚拟机：\n$ qm config {{guest}}\n容器：\n$ pct config {{guest}}\n未使用的磁盘：在“硬件”中连接以查看内容，或在那里删除。删除后数据无法恢复。\n不备份的磁盘：编辑磁盘并启用“备份”。容器请编辑挂载点。\n如果是有意设置，可忽略此问题。',
  'add-firmware-disks.title': '添加 EFI 磁盘或 TPM',
  'add-firmware-disks.steps':
    '关闭客户机。在“硬件”中选择 添加 → EFI 磁盘 或 TPM 状态，位置为其磁盘所在的存储。\n仅对以安全启动方式安装的系统（例如 Windows 11）启用“预注册密钥”。\n如果客户机无法引导，请在固件菜单（Esc）中添加引导项：Boot Maintenance Manager → Boot From File。\n安装后不要在 SeaBIOS 和 OVMF 之间切换，否则系统无法引导。',
  'make-like-template.title': '使用与模板相同的硬件',
  'make-like-template.steps':
    '如果克隆可以引导，请保持不变并忽略此问题。\n否则请将其关机，并与模板比较：\n$ qm config {{guest}}\n将一个选项改为与模板相同，然后启动克隆。如果仍无法引导，请改回该选项，再尝试下一个：BIOS、机器类型、SCSI 控制器。\n使用 OVMF 的克隆还需要 EFI 磁盘。如果镜像未签名，请在固件菜单（Esc）中关闭安全启动。',
  'eject-iso.title': '弹出 ISO 镜像',
  'eject-iso.steps':
    '检查 ISO 镜像所在的驱动器：\n$ qm config {{guest}}\n在“硬件”中编辑驱动器，选择“不使用任何介质”。如果是 ide2：\n$ qm set {{guest}} --ide2 none,media=cdrom\n也可以将 ISO 镜像放在共享存储上。',
  'fix-boot-order.title': '修复引导顺序',
  'fix-boot-order.steps':
    '检查磁盘和引导顺序：\n$ qm config {{guest}}\n将系统盘设为第一位。如果是 scsi0：\n$ qm set {{guest}} --boot order=scsi0\n更改在下次启动时生效。\n如果模板可以引导而克隆不能，请比较两者的 BIOS、EFI 磁盘和机器类型。',
  'detach-linked-clone.title': '转换为独立磁盘',
  'detach-linked-clone.steps':
    '检查哪个磁盘是链接克隆（卷名包含 base）：\n$ qm config {{guest}}\n将该磁盘移动到其他存储，最好是共享存储：硬件 → 磁盘操作 → 移动存储。得到的副本是独立的。\n也可以创建客户机的完整克隆并使用它。\n需要与完整磁盘大小相当的可用空间。',
  'fix-guest-network.title': '修复网络设备',
  'fix-guest-network.steps':
    '列出节点的网桥：\n$ ip -br link show type bridge\n在“硬件”中添加或编辑客户机的网络设备，选择其中一个网桥。\n如需在节点上创建缺少的网桥：系统 → 网络 → 创建 → Linux Bridge，然后点击“应用配置”。\n使用 VLAN 标签时，请在网桥上启用“VLAN 感知”。',
  'give-own-mac.title': '设置新的 MAC 地址',
  'give-own-mac.steps':
    '确认两台客户机中哪台是副本。如不需要，请删除。\n在“硬件”中编辑副本的网络设备，清空 MAC 地址，PVE 会生成新地址。\n关闭副本，然后重新启动。\n下次还原副本时，请启用“唯一”。',
  'map-devices.title': '使用资源映射',
  'map-devices.steps':
    '如果每个节点都有这样的设备，请在 数据中心 → 资源映射 中为所有节点添加。\n然后在“硬件”中将原始设备替换为映射的设备。\n如果只有该节点有此设备，可忽略此问题，并且不要将客户机加入 HA。\n部分 USB 设备也有网络版本。',
  'start-with-node.title': '启用开机自启动',
  'start-with-node.steps':
    '虚拟机：\n$ qm set {{guest}} --onboot 1\n容器：\n$ pct set {{guest}} --onboot 1\n如果其他客户机依赖它，请设置“启动/关机顺序”。\n如需在重启后保持停止，请明确设置该选项：\n$ qm set {{guest}} --onboot 0',
  'rename-guest.title': '重命名客户机',
  'rename-guest.steps':
    '使用不含点号的名称，其余部分设为 Cloud-Init 的 DNS 域。\n在“选项”中更改名称。在 Cloud-Init 中设置“DNS 域”，然后点击“重新生成镜像”。\n更改在下次启动时生效，cloud-init 会生成新的 SSH 主机密钥。\n也可保留原名称：主机名截止到第一个点号。',
  'tidy-snapshots.title': '删除旧快照',
  'tidy-snapshots.steps':
    '列出虚拟机或容器的快照：\n$ qm listsnapshot {{guest}}\n$ pct listsnapshot {{guest}}\n先创建最新备份。\n在“快照”中逐个删除，当前状态不会改变。\n较大的快照需要数分钟，请勿停止任务。',
  'make-container-unprivileged.title': '转换为非特权容器',
  'make-container-unprivileged.steps':
    '转换需要备份并还原。停止容器后备份：\n$ vzdump {{guest}} --mode stop\n以新 ID 还原，并启用“非特权容器”。测试后再删除旧容器。\n从节点绑定挂载的目录需要更改所有者（从 100000 开始）。\n如果容器必须挂载 NFS 或需要特殊设备，请改用虚拟机。',
  'add-serial-console.title': '添加串口',
  'add-serial-console.steps':
    '在节点上：\n$ qm set {{guest}} --serial0 socket\n如需将其用作显示：\n$ qm set {{guest}} --vga serial0\n带桌面的客户机请保留标准显示：\n$ qm set {{guest}} --vga std\n更改在下次启动时生效。可通过 xterm.js 打开串口控制台，或执行：\n$ qm terminal {{guest}}',
  'grow-cloud-disk.title': '调整磁盘大小',
  'grow-cloud-disk.steps':
    '检查使用的磁盘：\n$ qm config {{guest}}\n磁盘无法缩小。为 scsi0 增加 20 GiB：\n$ qm disk resize {{guest}} scsi0 +20G\n重启客户机：云镜像会在启动时扩展分区和文件系统。\n在客户机内检查结果：\n$ df -h /',
  'move-cloud-init-drive.title': '将 Cloud-Init 盘改为 SCSI',
  'move-cloud-init-drive.steps':
    '检查 Cloud-Init 盘：\n$ qm config {{guest}}\n关闭客户机。在“硬件”中删除 IDE 上的 Cloud-Init 盘，并在 SCSI（例如 scsi1）上添加一个。其中没有客户机数据。\n启动客户机：PVE 每次启动时都会重新生成该盘。\n如果是首次启动后有意删除的，可忽略此问题。',
  'install-agent-in-clones.title': '在新克隆中安装 Guest Agent',
  'install-agent-in-clones.steps':
    '如果镜像已带有 Guest Agent，请启用该选项：\n$ qm set {{guest}} --agent 1\n否则可让 Cloud-Init 安装：在模板的 Cloud-Init 设置中编辑“自定义数据”。\n现有克隆保持不变。',
  'enroll-certificates.title': '注册 2023 版证书',
  'enroll-certificates.steps':
    '将节点更新到 PVE 9.1.7 或更高版本（PVE 8 为 8.4.18 或更高版本）。\n如果虚拟机使用 BitLocker，请在每个驱动器上暂停它，否则会要求输入恢复密钥。\n在 PVE 的“硬件”中选择虚拟机的 EFI 磁盘，并通过“磁盘操作”注册证书。\n关闭虚拟机后再启动。',
  'delay-guest-starts.title': '让节点等待存储就绪',
  'delay-guest-starts.steps':
    '在 PVE 中 {{node}} 的“系统 → 选项”里，将启动延迟设为 NAS 开机所需的时间。\n如果 NAS 本身是客户机，请改为让它最先启动并为其设置延迟。\n启动这些客户机。',
  'renew-machine-id.title': '让客户机使用自己的地址',
  'renew-machine-id.steps':
    '在两台客户机的控制台中比较 machine-id：\n$ cat /etc/machine-id\n如果相同，请在客户机 {{guest}} 内（不要在节点上）重置，然后重启客户机：\n$ rm -f /var/lib/dbus/machine-id && truncate -s 0 /etc/machine-id\n然后更换它们的模板：“转换虚拟机”会清除 machine-id。\n如果不同，请更改静态地址，或将其移出 DHCP 范围。',
  'set-cloud-init-login.title': '设置 SSH 密钥或密码',
  'set-cloud-init-login.steps':
    '在客户机的 Cloud-Init 中设置用户和 SSH 密钥。多数镜像的密码只能用于控制台。\n点击“重新生成镜像”，然后通过 PVE 重启客户机：\n$ qm reboot {{guest}}\n如果镜像自带用户和密码，可忽略此问题。',
  'fix-cloud-init-network.title': '修复 Cloud-Init 网络设置',
  'fix-cloud-init-network.steps':
    '查看生成的网络配置：\n$ qm cloudinit dump {{guest}} network\n在 Cloud-Init 中编辑接口：使用 DHCP 且不设网关，或使用静态地址、子网掩码（通常为 /24）和同一子网内的网关。每个网络设备都需配置。\nDNS 服务器以空格分隔。\n地址重复时，请改用 DHCP 范围以外的地址。\n点击“重新生成镜像”，然后通过 PVE 重启客户机：\n$ qm reboot {{guest}}',
  'share-snippets.title': '将 Snippets 移到共享存储',
  'share-snippets.steps':
    '检查使用的文件：\n$ qm config {{guest}}\n在共享存储上启用 Snippets 内容，将文件复制到其 snippets 目录，并更新 cicustom。\n也可以在每次更改后将文件复制到每个节点。',
  'choose-cloud-init-upgrades.title': '设置软件包升级选项',
  'choose-cloud-init-upgrades.steps':
    '如需快速首次启动和一致的克隆，请禁用升级，最好在模板中设置：\n$ qm set {{guest}} --ciupgrade 0\n之后在客户机内定期安装更新。\n如需保留升级，请明确设置该选项：\n$ qm set {{guest}} --ciupgrade 1',
  'remove-unfinished-snapshot.title': '删除不完整的快照',
  'remove-unfinished-snapshot.steps':
    '确认该客户机没有运行中的任务。如果仍被锁定，在 {{node}} 上：\n$ {{tool}} unlock {{guest}}\n按名称删除不完整的快照：\n$ {{tool}} listsnapshot {{guest}}\n$ {{tool}} delsnapshot {{guest}} NAME --force',
  'install-full-kernel.title': '安装完整内核',
  'install-full-kernel.steps':
    '在客户机内，Debian：\n$ apt install linux-image-amd64\nUbuntu：\n$ apt install linux-image-generic\nAlpine：\n$ apk add linux-lts\n重启客户机并检查运行的内核，然后删除云内核：\n$ uname -r',
  'regenerate-cloud-init.title': '重新生成镜像并重启',
  'regenerate-cloud-init.steps':
    '在节点上查看待应用的更改：\n$ qm cloudinit pending {{guest}}\n通过 PVE 重启会重新生成镜像，在客户机内重启则不会：\n$ qm reboot {{guest}}\n如需立即重新生成、稍后重启：\n$ qm cloudinit update {{guest}}',
  'start-ceph-monitors.title': '启动 Ceph 监视器',
  'start-ceph-monitors.steps':
    '在每个有监视器的节点上检查它是否在运行：\n$ systemctl status "ceph-mon@$(hostname -s)"\n启动未运行的监视器：\n$ systemctl start "ceph-mon@$(hostname -s)"\n如果全部在运行，请检查它们之间的网络以及根磁盘的可用空间。',
  'check-ceph.title': '检查 Ceph',
  'check-ceph.steps':
    '查看报告的问题：\n$ ceph health detail\n$ ceph osd tree\n先启动已停止的 OSD。数据恢复期间，切勿移除 OSD。',
  'fix-notification-target.title': '检查通知目标',
  'fix-notification-target.steps':
    '依次打开设置、通知和该目标。“发送测试”会显示服务的回复。\n如果服务已停止，请启动。Steward 每 10 分钟重试一次，恢复后会发送通知。\n如果令牌被拒绝，请输入新令牌。\n如果不再需要该目标，请将其禁用。',
  'allow-browser-again.title': '在浏览器中重新允许通知',
  'allow-browser-again.steps':
    '在该设备上打开 Steward，依次进入设置、通知和 {{target}}。\n按“在此浏览器中允许”，然后保存。\n如果不再使用该设备，请移除此目标。',
  'finish-steward-update.title': '完成 Steward 的更新',
  'finish-steward-update.steps': '以 root@pam 登录，然后选择“完成更新”。\n查看缺少的内容，然后开始操作。',
  'finish-ssh-access.title': '在其余节点上更改 SSH 访问',
  'finish-ssh-access.steps': '以 root@pam 登录，然后打开 SSH 访问。\n运行终端中已输入的命令。',
  'update-steward.title': '更新 Steward',
  'update-steward.steps':
    '打开“关于 Steward”，其中有该版本及其更改的链接。\n在那里下载 Steward 的备份。\n按原来的安装方式安装新版本，数据会保留。',
  'fix-schedule.title': '检查计划任务',
  'fix-schedule.steps':
    '打开“计划任务”。最近结果中列出了原因和被跳过的客户机。\n解决该原因。\n如已暂停请恢复计划任务，或立即运行以补做。',
  'remove-test-copy.title': '删除副本',
  'remove-test-copy.steps':
    '在“备份”页面打开“还原测试”。如果缺少令牌，请重新创建：等待中的测试随后会完成并自行清理。\n否则请在其中删除副本。原客户机不受影响。',
  'replace-untestable-backup.title': '创建新备份并测试',
  'replace-untestable-backup.steps': '立即备份该客户机。\n测试还原新备份。如果仍然失败，请检查备份存储的磁盘。',
  'continue-planned-change.title': '继续计划的操作',
  'continue-planned-change.steps':
    '打开“操作记录”中的 R-{{id}}，标题说明了停止的原因。\n确认开始时间、立即开始，或中止操作。',
  'restore-other-backup.title': '还原其他备份',
  'restore-other-backup.steps':
    '还原 {{name}} 最新的其他备份。\n如果没有，请打开 R-{{run}}，任务日志说明了 {{archive}} 无法还原的原因。\n在 {{name}} 恢复之前，请勿删除其任何备份。',
  'restore-removed-guest.title': '从备份还原客户机',
  'restore-removed-guest.steps':
    '请勿删除备份 {{archive}}。\n如果 {{node}} 已在集群中，请在此还原，并选择可存放其磁盘的存储。\n如果 {{node}} 未加入集群，请打开 R-{{run}} 并选择“撤销”。',
  'pair-device-again.title': '重新配对设备',
  'pair-device-again.steps':
    '打开设置、家庭看板，移除 {{device}}。\n在设备上打开 /board，用显示的代码配对。\n如果设备不在家中，请勿重新配对，并更改看板的 PIN。',
  'free-steward-disk.title': '释放 Steward 的磁盘空间',
  'free-steward-disk.steps':
    '扩大 {{path}} 所在的磁盘，或删除其中不需要的文件。\n名为 steward.db.before-… 的旧副本可以删除。请保留 steward.db、steward.db-wal 和 steward.key。\nSteward 无需重启即可继续工作。',
  'relieve-steward.title': '增加内存或移走一个集群',
  'relieve-steward.steps':
    '如果堆内存不足，请为 Steward 所在的主机或容器分配两倍于所需堆大小的内存，或调高 STEWARD_HEAP_MIB，然后重启 Steward。\n如果客户机或集群过多，请将一个集群连接到另一个 Steward，并在此处断开。',
  'fix-steward-backup.title': '检查备份目录',
  'fix-steward-backup.steps':
    '打开设置、Steward 备份，查看目录和错误。\n确认目录已挂载、可写入且有可用空间。\n点击“重试”。',
  'replace-lost-disks.title': '替换丢失的磁盘',
  'replace-lost-disks.steps':
    '如果有 {{name}} 的备份，请添加其所在的存储并重新计划重建。\n否则请分离丢失的磁盘并添加新磁盘，或删除此客户机。',
  'rebuild-node.title': '重建节点',
  'rebuild-node.steps':
    '在节点本机上核对新证书。如果无人重装过它，则是另一台主机占用了其地址。\n打开重建页面并检查其计划。\n如果该节点本就应从空白开始，请忽略此问题。',
  'save-node-settings.title': '排除原因后重新保存',
  'save-node-settings.steps': '打开节点的“系统”标签页查看错误。\n排除其原因。\n点击“立即保存”。',
  'review-steward-rollback.title': '检查设置和计划的操作',
  'review-steward-rollback.steps':
    '打开设置、Steward 备份，查看需要重新配对的设备。\n检查已计划和未完成的操作，这些操作可能已经执行。\n重新进行之后所做的设置，然后关闭此提示。',
  'read-pve-message.title': '检查 PVE 报告的内容',
  'read-pve-message.steps':
    '检查 {{node}} 的任务和日志：\n$ journalctl -p warning --since yesterday\nPVE 不会报告问题已解决，该问题会显示一天，也可以暂时忽略。',
  'end-frozen-guest.title': '停止客户机',
  'end-frozen-guest.steps':
    '停止操作会先等待再强制终止 QEMU 进程，可能需要约 90 秒：\n$ qm stop {{guest}}\n如果问题再次出现，请检查 {{node}} 的内存和日志。',
  'copy-steward-backup.title': '在其他主机上保存 Steward 的备份',
  'copy-steward-backup.steps':
    '打开节点的恢复计划并下载备份。\n如需保持最新，请按其中的步骤将每晚备份写入共享。\n请在 Steward 之外保管密码。',
})
