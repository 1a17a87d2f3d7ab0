import type { FastifyRequest } from 'fastify'
import type { SshAccessService } from '../../channel/service.ts'
import { readRecoveryPlan } from '../recovery-plan.ts'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { settingsCopyOf } from '../saved-settings/copy.ts'
import { maskedSettings, savedSettingsStatus } from '../saved-settings/queries.ts'
import type { SettingsSaver } from '../saved-settings/saver.ts'
import type { RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'
import { requireAllGuests } from '../../http/routes/wide-access.ts'

type Deps = {
  requestAuth: RequestAuth
  registry: ClusterRegistry
  settingsSaver: SettingsSaver
  ownData: OwnDataServices
  clock: Clock
  channel: SshAccessService
}
type Names = 'readRecoveryPlan' | 'listSavedSettings' | 'readSavedSettings' | 'saveNodeSettings'

export function savedSettingsHandlers({
  requestAuth,
  registry,
  settingsSaver,
  ownData,
  clock,
  channel,
}: Deps): Pick<Handlers, Names> {
  function administered(request: FastifyRequest, id: string): Cluster {
    requestAuth.requireSettings(request, id)
    return registry.get(id)
  }
  function withAllGuests(request: FastifyRequest, id: string): Cluster {
    const cluster = administered(request, id)
    requireAllGuests(requestAuth, request, cluster)
    return cluster
  }
  const copyOf = (cluster: Cluster, node: string) =>
    settingsCopyOf(cluster, node, ownData.externalCopies(), unixSeconds(clock))
  const statusOf = async (cluster: Cluster, node: string) => ({
    ...(await savedSettingsStatus(cluster, node)),
    copy: copyOf(cluster, node),
    sshAccess: await channel.stateOn(cluster.record.id, node),
  })
  return {
    async readRecoveryPlan({ params }, { request }) {
      const cluster = withAllGuests(request, params.cluster)
      return { ...(await readRecoveryPlan(cluster, params.node)), copy: copyOf(cluster, params.node) }
    },
    listSavedSettings: ({ params }, { request }) => statusOf(administered(request, params.cluster), params.node),
    readSavedSettings: ({ params, query }, { request }) =>
      maskedSettings(withAllGuests(request, params.cluster), params.node, query),
    async saveNodeSettings({ params }, { request }) {
      const cluster = administered(request, params.cluster)
      await settingsSaver.saveNow(cluster, params.node)
      return statusOf(cluster, params.node)
    },
  }
}
