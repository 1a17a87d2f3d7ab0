import { page, plan, valueOf, type RepairBuilder } from './builders.ts'

export const editHostsFile: RepairBuilder = page(
  ['Edit hosts file', '编辑 hosts 文件'],
  'nodes/{{node}}/system',
  'node-hosts',
)

/** `name` is the value that has the node. */
export const syncClock = (name: string): RepairBuilder =>
  plan(['Synchronise clock', '同步时钟'], 'node-time-sync', (context) => ({ node: valueOf(context, name) }))

export const showHa: RepairBuilder = page(['Show HA', '查看 HA'], 'cluster/ha')
