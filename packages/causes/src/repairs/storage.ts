import { form, page, plan, valueOf } from './builders.ts'

export const freeStorageSpace = page(['Free up space', '释放空间'], 'storage/{{node}}/{{storage}}')
export const freeRootSpace = page(['Free up space', '释放空间'], 'nodes/{{node}}?show=space')
export const editStorage = form(['Edit storage', '编辑存储'], 'storage-edit', { storage: 'storage' })
export const enableStorage = plan(['Enable storage', '启用存储'], 'storage-edit', (context) => ({
  storage: valueOf(context, 'storage'),
  enabled: true,
}))
export const showDisks = page(['Show disks', '查看磁盘'], 'nodes/{{node}}/disks')
export const mountStorage = plan(['Mount', '挂载'], 'storage-mount', (context) => ({
  node: context.node,
  storage: valueOf(context, 'storage'),
}))
