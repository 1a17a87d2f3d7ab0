import { translationOf } from '@steward/messages'
import type { safety as english } from '../en/safety.ts'

export const safety = translationOf<typeof english>()({
  'safety.problem': '未解决的问题：{{rule}}',
  'safety.new-problem': '变更后：{{rule}}',
  'safety.problem-hidden': '一个你无权查看的问题与该操作有关，请联系管理员。',
  'safety.unchecked': '无法检查：{{rule}}',
  'safety.nearly-full': '存储 {{storage}} 仅剩 {{free}}% 可用',
  'safety.fills-up': '加上此磁盘后，存储 {{storage}} 的使用率可达 {{filled}} %',
  'safety.space-unchecked': '无法检查存储 {{storage}} 的剩余空间',
  'safety.storage-error': '存储 {{storage}} 在 {{node}} 上不可用：{{error}}',
  'safety.pool-full':
    '存储 {{storage}} 的精简池仅剩 {{free}}% 可用，写满后其上的客户机将无法写入。至少需要 {{least}}%。',
  'safety.metadata-low': '存储 {{storage}} 的精简池元数据仅剩 {{free}}% 可用',
  'safety.metadata-full':
    '存储 {{storage}} 的精简池元数据仅剩 {{free}}% 可用，写满后精简池会变为只读。至少需要 {{least}}%。',
  'safety.reserved': '{{storage}} 上的磁盘不是精简置备：快照会立即占用 {{size}}，可用空间为 {{free}}',
  'safety.reserved-too-much': '{{storage}} 上的磁盘不是精简置备：快照需要立即占用 {{size}}，但仅剩 {{free}}',
  'safety.qcow2-pauses':
    'QEMU 在 qcow2 文件（{{disks}}）中创建或删除快照时虚拟机会暂停：通常几秒，NFS 上的大磁盘可达数分钟',
  'safety.machine-too-old': '卷链快照要求机器类型版本不低于 10.0，该虚拟机为 {{version}}。请在 PVE 中提高版本。',
  'safety.fuse': '已启用 FUSE。为创建快照而冻结容器时，FUSE 挂载可能使容器卡死。',
  'safety.zfs-destroys_other':
    '其他工具的 {{count}} 个 ZFS 快照（从 {{oldest}} 到 {{newest}}）会随 {{volid}} 一起删除。该工具在此之前新建的快照也会被删除。',
  'safety.zfs-may-destroy': '无法列出 {{storages}} 上其他工具的 ZFS 快照。如果这些磁盘有此类快照，它们也会被删除。',
  'safety.zfs-held':
    'ZFS 快照 {{snapshot}} 设有保留（hold），无法删除。复制工具可能仍需要它；否则请用“zfs release”解除。',
  'safety.growth-too-much': '此磁盘不是精简置备：需要立即多占用 {{size}}，但 {{storage}} 仅剩 {{free}}',
  'safety.zfs-may-cost': '如果其他工具为被移动的磁盘创建过 ZFS 快照，这些快照会随源磁盘一起删除',
  'safety.zfs-costs': '仅存在于被删除的 ZFS 快照中的文件将丢失',
  'safety.zfs-unlisted':
    'PVE 不会列出其他工具在 {{storages}} 上创建的 ZFS 快照。如果存在较新的此类快照，PVE 会拒绝回滚。',
  'safety.zfs-other-tools':
    'PVE 不会列出 {{storages}} 上其他工具的 ZFS 快照，而较新的此类快照会阻止回滚。删除任何内容之前，需要先在节点上运行命令来排除。',
  'safety.zfs-uncheckable':
    '无法列出 {{storages}} 上其他工具的 ZFS 快照，而较新的此类快照会阻止回滚。请自行检查，然后删除之后的保存点。',
  'safety.unfinished': '该备份仍在写入，或从未完成。请等待其完成，或选择其他备份。',
  'safety.other-key': '该备份需要加密密钥 {{key}}。请先为 {{storage}} 设置该密钥。',
  'safety.damaged': '该备份未通过校验或还原测试，还原可能失败或得到损坏的数据。',
  'safety.damaged-replaces':
    '该备份未通过校验或还原测试。PVE 会先删除现有磁盘再读取备份，两者可能都会丢失。请改为还原为新客户机。',
  'safety.boot-applies-network':
    '{{node}} 下次启动时会应用 {{names}} 待应用的网络更改，且不会回滚。请先应用或撤销这些更改。',
  'safety.boot-loses-address':
    '{{node}} 下次启动时会应用待应用的网络更改，从而移除 corosync 使用的地址。请先撤销这些更改。',
  'safety.boot-hosts-foreign':
    '{{node}} 的 /etc/hosts 将其地址设为 {{address}}，但它的网络接口都没有该地址。下次启动后，其他节点会访问该地址，迁移到该节点将失败。',
  'safety.boot-hosts':
    '{{node}} 的 /etc/hosts 中没有该节点名称对应的网络地址。除非 DNS 能解析该名称，否则下次启动时 pve-cluster 和客户机都无法启动。',
  'safety.boot-unknown': '无法检查 {{node}} 待应用的网络更改或 /etc/hosts',
  'safety.others-stopping': '{{nodes}} 已开始关机。如果再缺少 {{node}} 的一票，集群将失去仲裁。',
  'safety.vote-at-risk': '此操作可能使 {{node}} 断开连接，缺少它的一票，集群将失去仲裁',
  'safety.votes-unknown':
    '没有节点报告票数。如果仲裁依赖 {{node}}，HA 可能会重置 {{nodes}}。请等待集群响应，或先解除 HA。',
  'safety.batch-loses-quorum': '{{nodes}} 可能同时离线，届时集群将失去仲裁',
  'safety.ha-unknown': '无法检查 HA。失去仲裁约 60 秒后，有 HA 客户机的节点会自行重置。',
  'safety.ha-resets_other':
    '失去仲裁约 60 秒后，HA 会重置 {{nodes}} 及其上所有客户机：{{names}}。请先恢复缺少的投票、添加 QDevice 或解除 HA。',
  'safety.ha-resets-empty':
    '失去仲裁约 60 秒后，HA 会重置 {{nodes}} 及迁移到其上的客户机。请先恢复缺少的投票、添加 QDevice 或解除 HA。',
  'safety.ha-hangs':
    'HA 已停用，且仍认为 {{node}} 上有客户机在运行，节点会在关闭过程中卡住。请先启用 HA，再迁移或关闭这些客户机。',
  'safety.ha-kills': 'HA 已停用并冻结，无法在节点关闭前关闭或迁移 {{names}}。请先启用 HA。',
  'safety.ha-reset-costs': '重置 {{nodes}} 等同于断电',
  'safety.ceph-unknown': '无法检查 Ceph 在没有 {{node}} 时能否继续工作',
  'safety.ceph-safe': 'Ceph 允许停止 {{node}} 的每个 OSD 和监视器。写入可能会暂停数秒。',
  'safety.ceph-degraded': 'Ceph 允许停止 {{node}} 的每个 OSD 和监视器，但部分数据的副本已经不足',
  'safety.ceph-errors': '请先修复 Ceph，再停止 {{node}}。Ceph 报告：{{words}}',
  'safety.ceph-unsafe': '没有 {{node}} 时，Ceph 会停止客户机的磁盘读写。Ceph 报告：{{words}}',
  'safety.major-upgrade':
    '这会把 {{node}} 从 PVE {{from}} 升级到 PVE {{to}}。请在节点的 Shell 中按照 Proxmox 的升级指南操作，先运行其检查清单。',
  'ceph.unavailable': 'Ceph 的部分数据不可用，其上的磁盘会卡住',
  'ceph.others-stopping': '{{names}} 已开始关机。如果再缺少 {{node}}，Ceph 可能会停止客户机的磁盘。',
  'ceph.no-manager':
    '没有正在运行的 Ceph 管理器，因此 Ceph 无法判断 {{node}} 停机后磁盘是否仍然可用。请在 PVE 的“Ceph › 监视器”中启动或创建一个。',
  'ceph.copies-on-one-node':
    '{{node}} 停机期间磁盘可能会卡住，因为这些 Ceph 池可能将多个副本放在同一节点上：{{names}}。请向 Ceph 查询该节点的所有 OSD 能否同时停止。',
  'ceph.noout': '设置 Ceph 标志 noout，避免重启期间迁移数据',
  'ceph.noout-end': '清除 Ceph 标志 noout',
  'ceph.noout-not-set': 'Ceph 标志 noout 未设置',
  'ceph.noout-still-set': 'Ceph 标志 noout 仍未清除。请运行：ceph osd unset noout',
  'ceph.recovery': '等待 Ceph 恢复',
  'ceph.unread': '无法读取 Ceph 的状态',
  'ceph.osds-down': '{{node}} 的 OSD 仍未上线',
  'ceph.degraded': 'Ceph 仍在恢复',
  'ceph.noout-by-hand':
    'Steward 在此无法设置 Ceph 标志 noout：这需要 / 上的 Sys.Modify 权限和另一个 Ceph 节点的地址。请自行设置，并在之后清除。',
  'safety.zfs-newer_other':
    '{{disk}} 上有 {{count}} 个由其他工具创建的较新 ZFS 快照（最新为 {{snapshot}}），导致无法回滚',
  'safety.rollback-others': '磁盘 {{volid}} 现在由 {{guests}} 使用，回滚会一并丢弃其较新的数据。',
  'safety.network-fault': '变更后的网络：{{title}}。{{detail}}',
  'safety.hidden-dependents': '另有客户机依赖 {{name}}',
  'safety.takes-dns': '没有 {{name}}，{{count}} 个客户机将失去 DNS：{{names}}',
  'safety.takes-gateway': '没有 {{name}}，{{count}} 个客户机将失去网关：{{names}}',
  'safety.takes-nas': '没有 {{name}}，{{count}} 个客户机将失去共享：{{names}}',
  'safety.may-take-dns': '没有 {{name}}，{{count}} 个客户机可能失去 DNS：{{names}}',
  'safety.may-take-gateway': '没有 {{name}}，{{count}} 个客户机可能失去网关：{{names}}',
  'safety.may-take-nas': '没有 {{name}}，{{count}} 个客户机可能失去共享：{{names}}',
  'safety.address-reused': '{{name}}（{{vmid}}）的地址也是 {{address}}。两者同时运行前，请先修改其中一个。',
})
