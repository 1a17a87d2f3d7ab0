import type { InputOf } from '@steward/contracts'
import { form, page, plan, type RepairBuilder } from './builders.ts'

export const repairQuorum = page(['What to do', '处理方法'], 'cluster/quorum')
export const showClusterLinks = page(['Show cluster links', '查看集群链路'], 'cluster/quorum')
export const repairNode = page(['What to do', '处理方法'], 'nodes/{{node}}')
export const showNodeLoad = page(['Show top guests', '查看占用最高的客户机'], 'nodes/{{node}}')
export const showJournal = page(['Show log', '查看日志'], 'nodes/{{node}}/log')
export const editNetwork = page(['Edit network', '编辑网络'], 'nodes/{{node}}/network')
export const updateNodes = page(['Update', '更新'], 'updates')
export const showRepositories = page(['Show repositories', '查看软件源'], 'updates/repositories')
export const useFreeRepositories = form(['Use free repositories', '使用免费软件源'], 'node-free-repositories', {
  node: 'node',
})
export const rebootNode = plan(['Reboot', '重启'], 'node-power', ({ node }) => ({ node, command: 'reboot' }))

export const startService = (service: InputOf<'node-start-service'>['service']): RepairBuilder =>
  plan(['Start service', '启动服务'], 'node-start-service', ({ node }) => ({ node, service }))
