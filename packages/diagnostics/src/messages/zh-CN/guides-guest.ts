export const guidesGuest = {
  'ask-why-stuck.title': '诊断客户机',
  'ask-why-stuck.steps':
    '打开客户机并点击“诊断”，会检查仲裁、HA、任务、锁、Guest Agent 和存储。\n在 {{node}} 的 Shell 中列出运行中的任务：\n$ pvesh get /nodes/{{node}}/tasks --source active\n仅当该客户机在所有节点上（迁移、克隆）都没有运行中的任务时：\n$ {{tool}} unlock {{guest}}\n切勿删除 /var/lock 中的锁文件。',
  'shut-down-otherwise.title': '在客户机内关机，或强制停止',
  'shut-down-otherwise.steps':
    '登录客户机并在其中关机，这样不会丢失数据。\n如果无法登录，请强制停止，客户机内未保存的数据会丢失。在 {{node}} 上：\n$ {{tool}} stop {{guest}} --overrule-shutdown 1\n安装 Guest Agent 可避免此问题。',
  'resume-after-io-error.title': '释放空间后恢复运行',
  'resume-after-io-error.steps':
    '检查 {{node}} 的哪个存储已满或不可用：\n$ pvesm status\n删除其中的旧备份、快照和镜像。\n然后恢复运行，不要重置：\n$ qm resume {{guest}}',
  'restart-broken-guest.title': '停止并启动客户机',
  'restart-broken-guest.steps':
    '先检查控制台并截图。\n客户机内未保存的数据会丢失。在 {{node}} 上：\n$ qm stop {{guest}}\n$ qm start {{guest}}\n如果问题再次出现，请检查节点的日志和内存。',
  'resume-or-stop.title': '恢复运行或停止客户机',
  'resume-or-stop.steps':
    '如果 {{node}} 上正在进行备份或迁移，请等待完成。\n如果不是有意暂停：\n$ qm resume {{guest}}\n如果失败，请停止客户机后重新启动：\n$ qm stop {{guest}}',
  'end-shut-guest.title': '停止 QEMU 进程',
  'end-shut-guest.steps': '客户机已关机，不会丢失数据。在 {{node}} 上：\n$ qm stop {{guest}}',
  'check-start.title': '查找客户机停止的原因',
  'check-start.steps_container':
    '在 {{node}} 上启动容器并输出详细日志：\n$ pct start {{guest}} --debug\n常见原因：绑定挂载的目录不存在、缺少设备或网桥、lxc.* 配置行有误、存储已满。\n如果容器是后来停止的，请检查其日志和节点内存：\n$ journalctl -b -g oom-kill',
  'check-start.steps':
    '检查最近一次启动任务的日志。\n在 {{node}} 上启动客户机并检查输出：\n$ {{tool}} start {{guest}}\n常见原因：存储已满、缺少 ISO 镜像或网桥、内存不足、无仲裁。\n如果客户机是后来停止的，请检查其日志和节点内存：\n$ journalctl -b -g oom-kill',
  'restart-service.title': '查找原因',
  'restart-service.steps':
    '请诊断客户机。只有服务已停止时，重启才有帮助。\n如需自行查看，请打开客户机的控制台：\n$ systemctl --failed\n$ journalctl -b -p err\n如果网页地址已变更，请在客户机页面编辑链接。',
  'restart-service.title_rule': '开放端口',
  'restart-service.steps_rule':
    '打开客户机的防火墙，页面会标出阻止该端口的原因。\n修正该项，或为 Steward 和服务的用户开放端口。',
  'restart-service.title_firewall': '开放端口',
  'restart-service.steps_firewall':
    '打开客户机的防火墙，页面会标出阻止该端口的原因。\n修正该项，或为 Steward 和服务的用户开放端口。',
  'fix-firewall-rule.title': '修正规则',
  'fix-firewall-rule.steps': '打开防火墙，页面会标出被跳过的条目。\n重新添加缺少的名称，或编辑、删除该条目。',
  'enable-firewall.title': '启用防火墙',
  'enable-firewall.steps': '启用已禁用的开关。执行计划会显示哪些连接将被切断。\n如果不再需要这些规则，请禁用或删除。',
  'allow-page-checks.title': '让 Steward 检查网页',
  'allow-page-checks.steps': '请确认链接正确、域名能在 Steward 所在的主机上解析，且防火墙未阻止 Steward',
  'allow-page-checks.steps_approval': '以管理员身份打开客户机，在链接旁选择“批准检查”',
  'check-tile-page.title': '重启服务',
  'check-tile-page.steps': '重启此地址对应的服务。\n如果网页地址已变更，请在家庭看板的设置中修改。',
  'check-tile-report.title': '检查服务',
  'check-tile-report.steps': '亲自试用该服务，并诊断其客户机。\n如果一切正常，请将报告标记为已读。',
  'free-container-disk.title': '释放空间或增加磁盘大小',
  'free-container-disk.steps':
    '查找最大的目录：\n$ pct exec {{guest}} -- du -xh -d 2 /\n删除不需要的文件，或增加磁盘大小：\n$ pct resize {{guest}} rootfs +4G',
  'give-container-more.title': '增加内存',
  'give-container-more.steps':
    '检查容器内的占用：\n$ pct exec {{guest}} -- ps aux --sort=-rss\n如有需要，增加内存（MiB）：\n$ pct set {{guest}} --memory 4096',
  'free-guest-disk.title': '释放空间或调整磁盘大小',
  'free-guest-disk.steps':
    '在客户机中查找占用空间的内容：\n$ df -h\n$ du -xh / | sort -h | tail -n 20\n如果没有可删除的内容，请选择“扩大磁盘”。仅扩大磁盘还不够，分区和文件系统也要随之扩大，执行计划包含这些步骤。',
  'remove-half-made.title': '删除并重新创建客户机',
  'remove-half-made.steps':
    '在任务日志中检查原因。\n确认客户机中没有需要的数据。以下命令会删除其磁盘：\n$ {{tool}} unlock {{guest}}\n$ {{tool}} destroy {{guest}}\n然后重新创建客户机。',
  'resume-hibernated-guest.title': '恢复运行客户机',
  'resume-hibernated-guest.steps': '启动会恢复保存的内存：\n$ qm start {{guest}}\n如果客户机应保持休眠，可忽略此问题。',
  'unmount-mounted.title': '卸载容器',
  'unmount-mounted.steps': '确认挂载的目录未被使用。在 {{node}} 上：\n$ pct unmount {{guest}}',
  'free-storage.title': '释放存储空间',
  'free-storage.steps':
    '存储的概要页会显示空间占用，以及每项删除可释放和会失去的内容。手动列出内容：\n$ pvesm list {{storage}}\n先处理未使用的 ISO 镜像和旧备份。未使用的磁盘、导入文件和已移除客户机的备份可能是唯一副本。\n之后恢复已暂停的虚拟机。不要重置，否则未完成的写入会丢失。',
  'enable-storage.title': '启用存储或移动磁盘',
  'enable-storage.steps':
    '如果是误禁用：\n$ pvesm set {{storage}} --disable 0\n否则请在客户机运行时将磁盘移动到其他存储。',
  'leave-storage.title': '移除该盘，或重新添加存储',
  'leave-storage.steps':
    '如果缺少的只是 ISO 镜像，请清空光驱。\n如果需要该磁盘，请用原名称重新添加存储：数据中心 → 存储 → 添加。\n否则在客户机的硬件中移除该磁盘。',
  'unshare-storage.title': '取消“共享”选项',
  'unshare-storage.steps':
    '如果该存储不是所有节点共用的同一磁盘（例如 iSCSI 或光纤通道）：\n$ pvesm set {{storage}} --shared 0',
  'fix-storage-nodes.title': '更新节点限制',
  'fix-storage-nodes.steps': '在 数据中心 → 存储 中编辑 {{storage}}，移除不存在的节点。',
  'protect-former-backups.title': '保护已删除客户机的备份',
  'protect-former-backups.steps':
    '如果以后可能用到，请保护这些备份。PVE 不会清理受保护的备份。\n否则请在“备份”的“已删除的客户机”中删除它们。',
  'check-old-backup.title': '查找没有新备份的原因',
  'check-old-backup.steps':
    '立即备份 {{name}}。如果失败，任务日志会给出原因。\n检查作业的计划和存储：\n$ pvesh get /cluster/backup/{{job}}\n如果节点在该时间处于关机状态，请在作业中启用 Repeat missed。',
  'fix-backup-job.title': '修复备份作业',
  'fix-backup-job.steps':
    '检查备份作业：\n$ pvesh get /cluster/backup/{{job}}\n在 数据中心 → 备份 中启用作业，并设置计划和可用的存储。运行一次并检查结果。\n如不需要，请删除该作业。',
  'limit-backups.title': '设置备份保留策略',
  'limit-backups.steps':
    '例如，在存储上保留 7 个每日、4 个每周和 3 个每月备份：\n$ pvesm set {{storage}} --prune-backups keep-daily=7,keep-weekly=4,keep-monthly=3\n每台客户机的下一次备份会清理更早的备份，受保护的备份会保留。',
  'make-backup-job.title': '创建备份作业',
  'make-backup-job.steps':
    '在“备份”页面为所有客户机创建作业：每晚、快照模式，目标存储使用独立的磁盘。\n列出没有备份作业的客户机：\n$ pvesh get /cluster/backup-info/not-backed-up\n用“测试还原”检查一个备份。',
  'run-missed-backup.title': '运行作业并检查调度器',
  'run-missed-backup.steps':
    '在“备份”页面对该作业选择“立即运行”。\n常见原因：节点当时已关机或没有法定人数，或有用户停止了任务。\n在节点的 Shell 中检查调度器：\n$ systemctl status pvescheduler\n如果节点在该时间经常关机，可让作业补运行：\n$ pvesh set /cluster/backup/{{job}} --repeat-missed 1',
  'check-backup.title': '检查备份日志',
  'check-backup.steps':
    '打开任务，日志会显示客户机和原因。\n常见原因：备份存储已满、客户机被锁定、存储不可用。\n排除原因后重新运行作业。',
  'find-backup-key.title': '为存储换回原密钥',
  'find-backup-key.steps':
    '找到指纹以 {{fingerprint}} 开头的密钥文件。\n如果存储当前已有密钥，请保留副本，较新的备份需要它：\n$ cat /etc/pve/priv/storage/{{storage}}.enc\n编辑存储并选择原密钥。如需同时使用两个密钥，请改为将同一数据存储添加为第二个存储。\n如果原密钥已丢失，请立即备份所有客户机。',
  'save-backup-key.title': '保存加密密钥',
  'save-backup-key.steps':
    '如果还没有副本，请在节点的 Shell 中显示密钥：\n$ cat /etc/pve/priv/storage/{{storage}}.enc\n将整行内容保存在节点及其客户机之外，例如密码管理器中或纸上。\n然后选择“密钥已保存”。换用新密钥后会再次提示。',
  'replace-broken-backup.title': '创建新备份并检查备份服务器',
  'replace-broken-backup.steps':
    '立即备份受影响的客户机，PVE 会重新发送缺失的数据。\n在备份服务器的 Shell 中检查磁盘和 I/O 错误：\n$ zpool status -v\n$ journalctl -k -p err\n在 Proxmox Backup Server 中重新验证数据存储，并删除仍然失败的备份。',
  'review-guest-update.title': '查看此次更新',
  'review-guest-update.steps':
    '打开 R-{{run}}。其中显示了哪些内容停止工作、软件包和日志；如有回退方法，也会提供。\n如要更新除某个软件包之外的所有内容，请在客户机中锁定它。使用 apt 时：\n$ apt-mark hold PACKAGE\n然后再次检查此客户机的更新。客户机恢复正常后，此问题即告结束。回滚会一直显示到下次更新；如已有更新的版本，则显示三天。',
  'update-guest.title': '更新客户机',
  'update-guest.steps':
    '在“更新”标签页中更新 {{name}}。Steward 会先创建快照或备份，之后检查客户机。\n如要使其保持最新，请将它加入更新计划任务。',
  'repair-application.title': '修复应用',
  'repair-application.steps':
    '在客户机页面打开该应用，查看各服务的状态及其最后的日志行。\n如需完整日志，请在项目目录中运行：\n$ docker compose logs\n如果客户机设有每日检查，Steward 会每隔几分钟重新读取，直到应用恢复正常。',
  'choose-automatic-rollback.title': '为每个客户机分别选择',
  'choose-automatic-rollback.steps':
    '回滚会丢失客户机在快照之后写入的内容，例如邮件或订单。\n对于不保存此类数据的客户机，请打开其“更新”标签页并开启“自动回滚”。',
  'remove-update-backup.title': '删除或保留该备份',
  'remove-update-backup.steps':
    '打开客户机的“备份”标签页，找到备注为“Steward, before update”的备份。\n取消保护并删除它，或点击“保留”。',
  'attach-share-again.title': '重新添加共享',
  'attach-share-again.steps': '请选择同一个共享。计划会添加一项每次启动前执行的检查，不会重启。',
  'restore-attachment.title': '恢复共享或设备',
  'restore-attachment.steps':
    '请开启 NAS、挂载磁盘或重新插入设备。\n若客户机是容器，请随后重启，因为它会一直使用启动时获得的内容。',
} as const
