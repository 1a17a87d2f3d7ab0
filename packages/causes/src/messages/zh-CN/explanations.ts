import { translationOf } from '@steward/messages'
import type { explanations as english } from '../en/explanations.ts'

export const explanations = translationOf<typeof english>()({
  'fenced.title': 'HA 的看门狗重置了节点',
  'fenced.detail': '节点失去仲裁一分钟或其 HA 服务卡住时，HA 会重置该节点。',
  'fenced.remedy': '请检查当时 corosync 使用的网络。在另一块网卡和交换机上添加第二条链路可避免大多数重置。',
  'shutdown-hung.title': '请求的关机未能完成',
  'shutdown-hung.detail': '系统日志在关机过程中中断。',
  'shutdown-hung.remedy': '系统日志的最后几行会显示节点当时在等待哪个客户机或共享。',
  'journal-ends.title': '断电或死机',
  'journal-ends.detail': '系统日志突然中断，没有关机记录或致命错误。',
  'journal-ends.remedy':
    '如果其他设备也重启了，则是供电问题，可使用 UPS。否则请检查电源、内存和温度，并更新 BIOS。内核崩溃或被 HA 重置时，最后几行日志也可能丢失。',
  'line.request': '收到关机请求',
  'line.watchdog-late': 'HA 停止更新看门狗',
  'line.last': '启动前的最后一行',
  'ruled-out.all-disks-exist': '所有磁盘都存在',
  'ruled-out.storages-have-room': '存储可用且有剩余空间',
  'ruled-out.enough-memory': '节点有足够的空闲内存',
  'ruled-out.all-bridges-exist': '所有网桥都存在',
  'ruled-out.cluster-has-quorum': '集群具有仲裁',
  'ruled-out.no-extras': '没有锁、直通设备、绑定挂载或钩子脚本',
})
