import { PveError } from '@steward/pve-client'
import { readNodeJournal } from '../../pve/node-log/read-log.ts'
import type { Sessions } from '../../users/sessions/sessions.ts'
import { credentialsOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Deps = { requestAuth: RequestAuth; sessions: Sessions }

export function nodeLogHandlers({ requestAuth, sessions }: Deps): Pick<Handlers, 'readNodeLog'> {
  return {
    async readNodeLog({ params, query }, { request }) {
      const { cluster, auth } = await credentialsOf(requestAuth, request, params.cluster)
      try {
        return await readNodeJournal({ api: cluster.api(auth), node: params.node, unit: query.unit }, query)
      } catch (error) {
        // Otherwise an open log page would keep sending the expired ticket.
        if (error instanceof PveError && error.kind === 'unauthorized' && auth.kind === 'ticket')
          sessions.dropTicket(cluster.record.id, auth)
        throw error
      }
    },
  }
}
