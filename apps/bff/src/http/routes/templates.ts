import type { ImageUpdateChecker } from '../../outbound/internet/image-updates.ts'
import { measureMirror } from '../../outbound/internet/mirror-speed.ts'
import type { WebClient } from '../../runtime/web-client.ts'
import { listTemplates } from '../../clusters/lookups/templates.ts'
import { actorOf, credentialsOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; imageNews: ImageUpdateChecker; webClient: Pick<WebClient, 'speed'> }

export const templateHandlers = ({
  requestAuth,
  imageNews,
  webClient,
}: Deps): Pick<Handlers, 'listTemplates' | 'readImageNews' | 'measureMirror'> => ({
  measureMirror({ params: { cluster: id, node, mirror } }, { request }) {
    const { cluster, auth } = requestAuth.ticket(request, id)
    const api = cluster.api(auth)
    return measureMirror(mirror, {
      webClient,
      requestFromNode: (url, answerMs) => api.call('nodeQueryUrl', { node, url }, { answerMs }),
    })
  },
  async listTemplates({ params }, { request }) {
    const { cluster, auth, clusterView } = await actorOf(requestAuth, request, params.cluster)
    return listTemplates({ clusterView, api: cluster.api(auth) })
  },
  async readImageNews({ params, query }, { request }) {
    // Only users and tokens that PVE accepts may make Steward send requests to the internet.
    await credentialsOf(requestAuth, request, params.cluster)
    return imageNews.read(params.image, query)
  },
})
