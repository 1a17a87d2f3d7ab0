import type { FastifyRequest } from 'fastify'
import type { Cluster } from '../../pve/clusters/cluster.ts'
import type { ClusterRegistry } from '../../pve/clusters/registry.ts'
import { maskedSettings, savedSettingsStatus } from '../../pve/saved-settings/queries.ts'
import type { SettingsSaver } from '../../pve/saved-settings/saver.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; registry: ClusterRegistry; settingsSaver: SettingsSaver }
type Names = 'listSavedSettings' | 'readSavedSettings' | 'saveNodeSettings'

export function savedSettingsHandlers({ requestAuth, registry, settingsSaver }: Deps): Pick<Handlers, Names> {
  function administered(request: FastifyRequest, id: string): Cluster {
    requestAuth.requireSettings(request, id)
    return registry.get(id)
  }
  return {
    listSavedSettings: ({ params }, { request }) =>
      savedSettingsStatus(administered(request, params.cluster), params.node),
    readSavedSettings: ({ params, query }, { request }) =>
      maskedSettings(administered(request, params.cluster), params.node, query),
    async saveNodeSettings({ params }, { request }) {
      const cluster = administered(request, params.cluster)
      await settingsSaver.saveNow(cluster, params.node)
      return savedSettingsStatus(cluster, params.node)
    },
  }
}
