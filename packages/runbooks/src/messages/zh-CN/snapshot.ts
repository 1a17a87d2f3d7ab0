import { translationOf } from '@steward/messages'
import type { snapshot as english } from '../en/snapshot.ts'

export const snapshot = translationOf<typeof english>()({
  'snapshot.title-take': '为 {{name}} 创建快照 {{snapshot}}',
  'snapshot.title-delete': '删除 {{name}} 的快照 {{snapshot}}',
  'snapshot.title-rollback': '将 {{name}} 回滚到快照 {{snapshot}}',
  'snapshot.not-able':
    'PVE 无法为该客户机创建快照：某个磁盘是文件存储上的 raw 格式，或其存储不支持快照。请将磁盘移到支持快照的存储，或改为备份该客户机。',
  'snapshot.not-able-disks':
    'PVE 无法为 {{disks}} 创建快照：文件存储上的 raw 格式，或所在存储不支持快照。请将其移到支持快照的存储，或改为备份客户机。',
  'snapshot.name-taken': '快照 {{snapshot}} 已存在',
  'snapshot.no-memory-lxc': '容器快照不能包含内存',
  'snapshot.memory-off': '虚拟机已停止，没有内存可包含',
  'snapshot.memory-devices': '该快照不能包含内存：PVE 无法保存 {{devices}} 的状态',
  'snapshot.memory-costs': '保存内存期间虚拟机继续运行，仅在最后短暂暂停',
  'snapshot.step-take': '创建快照',
  'snapshot.step-delete': '删除快照',
  'snapshot.step-rollback': '回滚到快照',
  'snapshot.template': 'PVE 不支持为模板创建快照',
  'snapshot.too-late': '未创建：快照所属的时刻已过',
  'snapshot.not-there': 'PVE 中没有该快照',
  'snapshot.other': '在此期间已创建另一个快照 {{snapshot}}，予以保留',
  'snapshot.still-there': '快照仍然存在',
  'snapshot.undo-take': '删除该快照',
  'snapshot.undo-delete': '已删除的快照无法找回',
  'snapshot.undo-rollback': '快照之后写入的数据会丢失',
  'snapshot.there': '快照 {{snapshot}} 存在',
  'snapshot.missing': '快照 {{snapshot}} 不存在',
  'snapshot.force': '强制：即使无法删除磁盘快照，也会从配置中移除',
  'snapshot.delete-costs': '合并磁盘可能耗时较长，期间客户机会变慢',
  'snapshot.not-newest': '快照 {{snapshot}} 较新。存储 {{storages}} 只能回滚到最新的快照，请先删除较新的快照。',
  'snapshot.rollback-costs': '快照之后写入的所有数据都会丢失',
  'snapshot.once-rollback': 'PVE 未显示回滚是否完成。再次回滚可能丢失之后写入的数据。',
  'snapshot.rollback-unfinished': 'PVE 显示当前不在该快照',
})
