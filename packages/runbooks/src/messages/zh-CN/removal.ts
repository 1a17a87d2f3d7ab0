import { translationOf } from '@steward/messages'
import type { removal as english } from '../en/removal.ts'

export const removal = translationOf<typeof english>()({
  'delete.title': '删除 {{name}}',
  'delete.left-over': '删除 {{name}} 的残留，然后重试',
  'delete.older-volume': '{{volid}} 在还原之前就已存在，也会被一并删除。请改为覆盖还原此客户机。',
  'delete.not-replaced': '客户机 {{vmid}} 仍然需要：已重新投入使用，或其副本 {{other}} 已不存在',
  'delete.whole': '{{name}} 是完整的客户机，不会在此删除',
  'delete.step': '删除客户机及其磁盘',
  'delete.lost-quorum': '{{node}} 在删除过程中失去了仲裁。磁盘可能已被销毁，但配置仍然残留。请在仲裁恢复后重试。',
  'delete.no-quorum': '无法确认仲裁状态。没有仲裁时，PVE 会销毁磁盘，但残留配置。',
  'delete.off': '客户机已停止',
  'delete.runs': '客户机正在运行，请先关机。',
  'delete.protected': '已启用保护。如需删除或替换，请先取消保护。',
  'delete.task': '{{user}} 的任务 {{type}} 正在运行',
  'delete.half-made': '创建过程已中断，会先清除残留的锁（{{lock}}）。',
  'delete.shared': '已共享给 {{names}}',
  'delete.on-board': '看板 {{name}} 上显示了此客户机',
  'delete.in-schedule': '计划任务“{{action}}：{{name}}”包含此客户机',
  'delete.ha': '由 HA 管理。客户机也会从 HA、备份作业和复制中移除。',
  'delete.template':
    '这是模板。在 LVM-thin 上，删除后其链接克隆仍可使用。在其他存储上，存在链接克隆时 PVE 会拒绝删除。',
  'delete.guests-unread': '无法读取另一个客户机的配置。如果该客户机也使用这些磁盘，其数据同样会丢失',
  'delete.disk-used': '磁盘 {{volid}} 也被 {{guests}} 使用，PVE 会将其删除',
  'delete.needed_other': '{{count}} 个链接克隆依赖此模板的磁盘：{{names}}。请先删除它们，或将其磁盘移到其他存储。',
  'delete.changed': '执行计划生成后，客户机已被启动、迁移、替换或更换磁盘',
  'delete.still-there': '客户机仍然存在',
  'delete.undo': '删除的客户机只能从备份还原',
  'delete.costs': '客户机及其所有磁盘会被销毁，并从备份作业、复制和 HA 中移除',
  'delete.stops': '客户机正在运行，将先直接停止而不正常关机',
})
