import { translationOf } from '@steward/messages'
import type { backup as english } from '../en/backup.ts'

export const backup = translationOf<typeof english>()({
  'check.backup': '可见的最近备份：{{day}}，位于 {{storage}}',
  'check.no-backup': '没有可见的备份',
  'backup.title': '备份 {{name}}',
  'backup.step': '创建备份',
  'backup.not-there': '{{storage}} 上没有新的备份',
  'backup.no-storage': '存储 {{storage}} 不存在或没有权限',
  'backup.no-content': '存储 {{storage}} 未启用备份内容',
  'backup.inactive': '存储 {{storage}} 在该节点上未激活',
  'backup.tight': '存储 {{storage}} 仅剩 {{free}} GiB，上次备份占用 {{last}} GiB',
  'backup.full': '存储 {{storage}} 仅剩 {{free}} GiB',
  'backup.storage': '存储 {{storage}} 已激活，可存放备份',
  'backup.refused': 'PVE 无法备份该容器：{{storages}} 不允许存放容器。请先为该存储启用“容器”。',
  'backup.room': '{{storage}} 上有该客户机的 {{count}} 个备份，最多保留 {{most}} 个。不会删除任何备份。',
  'backup.none-deleted': '{{storage}} 为每台客户机保留 {{most}} 个备份。不会删除任何备份。',
  'backup.deletes_other': '{{storage}} 为每台客户机保留 {{most}} 个备份。PVE 会删除 {{count}} 个：{{days}}',
  'backup.limit-reached': '{{storage}} 不再保留该客户机的更多备份。请重新开始，查看会删除哪个备份。',
  'backup.waits': '{{user}} 的备份正在该节点上运行。PVE 一次只执行一个，本次备份将排队等待。',
  'backup.no-stop-ha': 'HA 客户机不能使用停止模式备份，因为 HA 会重新启动它们',
  'backup.costs': '备份期间客户机和所在节点会变慢',
  'backup.same-storage': '此客户机的磁盘也在 {{storage}} 上：该存储损坏时，备份会一同丢失',
})
