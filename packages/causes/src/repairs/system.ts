import { page, plan, valueOf, type RepairBuilder } from './builders.ts'

export const editHostsFile: RepairBuilder = page('edit-hosts-file', 'nodes/{{node}}/system', 'node-hosts')

/** `name` is the value that has the node. */
export const syncClock = (name: string): RepairBuilder =>
  plan('synchronise-clock', 'node-time-sync', (context) => ({ node: valueOf(context, name) }))

export const showHa: RepairBuilder = page('show-ha', 'cluster/ha')
