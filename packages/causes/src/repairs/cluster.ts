import type { InputOf } from '@steward/contracts'
import { form, page, plan, type RepairBuilder } from './builders.ts'

export const repairQuorum = page('what-to-do', 'cluster/quorum')
export const showClusterLinks = page('show-cluster-links', 'cluster/quorum')
export const repairNode = page('what-to-do', 'nodes/{{node}}')
export const showNodeLoad = page('show-top-guests', 'nodes/{{node}}')
export const showJournal = page('show-log', 'nodes/{{node}}/log')
export const editNetwork = page('edit-network', 'nodes/{{node}}/network')
export const updateNodes = page('update', 'updates')
export const showRepositories = page('show-repositories', 'updates/repositories')
export const useFreeRepositories = form('use-free-repositories', 'node-free-repositories', {
  node: 'node',
})
export const rebootNode = plan('reboot', 'node-power', ({ node }) => ({ node, command: 'reboot' }))

export const startService = (service: InputOf<'node-start-service'>['service']): RepairBuilder =>
  plan('start-service', 'node-start-service', ({ node }) => ({ node, service }))
