import type { Context } from '../context.ts'
import { form, page, plan, valueOf } from './builders.ts'

export const freeStorageSpace = page(['Free up space', '释放空间'], 'storage/{{node}}/{{storage}}')
export const freeRootSpace = page(['Free up space', '释放空间'], 'nodes/{{node}}?show=space')
export const editStorage = form(['Edit storage', '编辑存储'], 'storage-edit', { storage: 'storage' })
export const replaceBackupKey = page(
  ['Replace key', '更换密钥'],
  'storage/{{node}}/{{storage}}/options',
  'storage-edit',
)
export const enableStorage = plan(['Enable storage', '启用存储'], 'storage-edit', (context) => ({
  storage: valueOf(context, 'storage'),
  enabled: true,
}))
export const showDisks = page(['Show disks', '查看磁盘'], 'nodes/{{node}}/disks')
export const mountStorage = plan(['Mount', '挂载'], 'storage-mount', (context) => ({
  node: context.node,
  storage: valueOf(context, 'storage'),
}))
export const addBackupStorage = form(['Add storage', '添加存储'], 'storage-add')

/** Opens the disk's row: to choose its successor in a ZFS pool, or else to move its guests away. */
export const replaceDisk = page(
  ['Replace disk', '更换磁盘'],
  'nodes/{{node}}/disks?replace={{serial}}',
  'zfs-disk-replace',
)
export const replacePoolMember = page(
  ['Replace disk', '更换磁盘'],
  'nodes/{{node}}/disks?replace={{member}}',
  'zfs-disk-replace',
)
export const makeBootable = plan(['Make bootable', '设为可引导'], 'disk-make-bootable', (context) => ({
  node: context.node,
  serial: valueOf(context, 'serial'),
}))

const poolInput = (context: Context) => ({ node: context.node, pool: valueOf(context, 'pool') })
export const scrubPool = plan(['Scrub now', '立即校验'], 'zfs-scrub', poolInput)
export const clearPoolErrors = plan(['Reset error counters', '重置错误计数'], 'zfs-clear-errors', poolInput)
export const importPool = plan(['Import pool', '导入池'], 'zfs-pool-import', poolInput)
export const restoreDamagedGuest = page(['Restore', '还原'], 'guests/{{damagedGuest}}/backups', 'guest-restore')
