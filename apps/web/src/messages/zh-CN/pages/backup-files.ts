import { translationOf } from '@steward/messages'
import type { backupFiles as english } from '../../en/pages/backup-files.ts'

export const backupFiles = translationOf<typeof english>()({
  title: '单个文件',
  lead: '客户机 {{vmid}} 于 {{time}} 的备份，位于 {{storage}}',
  toGuest: '{{name}} 的备份',
  noBackup: '未选择备份',
  noBackupWhy: '请打开 Proxmox Backup Server 上的备份并选择“单个文件”。其他存储上的备份只能整体还原。',
  path: '路径',
  top: '备份',
  name: '名称',
  modified: '修改时间',
  filter: '按名称筛选',
  empty: '空目录',
  'kind-directory': '目录',
  'kind-disk': '磁盘或分区',
  'kind-link': '符号链接',
  'kind-hard-link': '硬链接：请下载其所在目录',
  'kind-special': '特殊文件',
  download: '下载',
  downloadZip: '下载为 zip',
  note: '若 PVE 无法完整读取文件，浏览器会显示下载失败。最多可同时进行两个下载。',
  opening: '正在打开备份',
  openingVm: '读取虚拟机磁盘前，节点需先启动一个小型虚拟机，可能需要一分钟。',
  tooSlow: '节点尚未打开备份',
  tooSlowWhy: '请检查节点是否有可用内存，以及 Backup Server 是否可以连接',
})
