import type { Context } from '../context.ts'
import { form, page, plan, valueOf } from './builders.ts'

export const freeStorageSpace = page('free-up-space', 'storage/{{node}}/{{storage}}')
export const freeRootSpace = page('free-up-space', 'nodes/{{node}}?show=space')
export const editStorage = form('edit-storage', 'storage-edit', { storage: 'storage' })
export const replaceBackupKey = page('replace-key', 'storage/{{node}}/{{storage}}/options', 'storage-edit')
export const enableStorage = plan('enable-storage', 'storage-edit', (context) => ({
  storage: valueOf(context, 'storage'),
  enabled: true,
}))
export const showDisks = page('show-disks', 'nodes/{{node}}/disks')
export const mountStorage = plan('mount', 'storage-mount', (context) => ({
  node: context.node,
  storage: valueOf(context, 'storage'),
}))
export const addBackupStorage = form('add-storage', 'storage-add')

/** Opens the disk's row: to choose its successor in a ZFS pool, or else to move its guests away. */
export const replaceDisk = page('replace-disk', 'nodes/{{node}}/disks?replace={{serial}}', 'zfs-disk-replace')
export const replacePoolMember = page('replace-disk', 'nodes/{{node}}/disks?replace={{member}}', 'zfs-disk-replace')
export const makeBootable = plan('make-bootable', 'disk-make-bootable', (context) => ({
  node: context.node,
  serial: valueOf(context, 'serial'),
}))

const poolInput = (context: Context) => ({ node: context.node, pool: valueOf(context, 'pool') })
export const scrubPool = plan('scrub-now', 'zfs-scrub', poolInput)
export const clearPoolErrors = plan('reset-error-counters', 'zfs-clear-errors', poolInput)
export const importPool = plan('import-pool', 'zfs-pool-import', poolInput)
export const restoreDamagedGuest = page('restore', 'guests/{{damagedGuest}}/backups', 'guest-restore')
